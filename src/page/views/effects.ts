/** The changes of a plan as a person would tell them. */
import type { PlannedChange } from '../../inspect/plan/index.ts'

export interface Effect {
  readonly service: string
  readonly what: string
  readonly kind: PlannedChange['kind']
  readonly before: readonly string[]
  readonly after: readonly string[]
}

/** A node that goes on announcing a Service under its new address is no change of its own. */
export function effectsOf(changes: readonly PlannedChange[]): Effect[] {
  const serviceOf = ({ namespace, name }: PlannedChange) => `${namespace}/${name}`
  const readdressed = new Set(changes.filter(({ what }) => what === 'addresses').map(serviceOf))
  return changes.flatMap((change): Effect[] => {
    const { what, kind, before, after } = change
    const effect = { service: serviceOf(change), kind, before, after }
    if (what === 'addresses') return [{ ...effect, what: 'Address' }]
    const protocol = what === 'bgp' ? 'BGP' : 'Layer 2'
    const nodes = { before: partsOf(before, NODE), after: partsOf(after, NODE) }
    if (nodes.before.join() !== nodes.after.join()) return [{ ...effect, ...nodes, what: `${protocol} node` }]
    if (readdressed.has(effect.service)) return []
    const isSameAddresses = partsOf(before, ADDRESS).join() === partsOf(after, ADDRESS).join()
    if (isSameAddresses) return [{ ...effect, what: `${protocol} announcement` }]
    return [{ ...effect, before: partsOf(before, ADDRESS), after: partsOf(after, ADDRESS), what: `${protocol} prefix` }]
  })
}

/** The places in `ADDRESS@NODE`. */
const ADDRESS = 0
const NODE = 1

function partsOf(announcements: readonly string[], place: number): string[] {
  return [...new Set(announcements.map(text => text.split('@')[place]!))].sort()
}
