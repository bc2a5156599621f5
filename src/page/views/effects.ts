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
    const { what, kind, before, after, parts } = change
    const effect = { service: serviceOf(change), kind, before, after }
    if (parts === undefined) return [{ ...effect, what: 'Address' }]
    const protocol = what === 'bgp' ? 'BGP' : 'Layer 2'
    const nodes = { before: distinct(parts.before.nodes), after: distinct(parts.after.nodes) }
    if (nodes.before.join() !== nodes.after.join()) return [{ ...effect, ...nodes, what: `${protocol} node` }]
    if (readdressed.has(effect.service)) return []
    const addresses = { before: distinct(parts.before.addresses), after: distinct(parts.after.addresses) }
    if (addresses.before.join() === addresses.after.join()) return [{ ...effect, what: `${protocol} announcement` }]
    return [{ ...effect, ...addresses, what: `${protocol} prefix` }]
  })
}

function distinct(texts: readonly string[]): string[] {
  return [...new Set(texts)].sort()
}
