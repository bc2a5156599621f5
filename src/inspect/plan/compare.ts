/** Compares two plans: which Services gain, lose or change an address or an announcement. */
import type { PlannedAnnouncement, PlannedService } from './plan.ts'

export interface PlannedChange {
  readonly namespace: string
  readonly name: string
  /** `addresses`, or the protocol whose announcing nodes change. */
  readonly what: 'addresses' | 'layer2' | 'bgp'
  /** `gains`: had none before. `loses`: has none afterwards. `moves`: has others. */
  readonly kind: 'gains' | 'loses' | 'moves'
  /** Addresses, or `address@node` (BGP: `prefix@node`, then ` prepend N` and ` drained` if they apply), sorted. */
  readonly before: readonly string[]
  readonly after: readonly string[]
}

type Compared = Pick<PlannedService, 'namespace' | 'name' | 'addresses' | 'announcements'>

/** Sorted by namespace and name. Unchanged Services are left out. */
export function comparePlans(before: readonly Compared[], after: readonly Compared[]): PlannedChange[] {
  const [old, now] = [byKey(before), byKey(after)]
  return [...new Set([...old.keys(), ...now.keys()])].sort().flatMap(key => changesOf(old.get(key), now.get(key)))
}

function byKey(services: readonly Compared[]): Map<string, Compared> {
  return new Map(services.map(service => [`${service.namespace}/${service.name}`, service]))
}

function changesOf(before: Compared | undefined, after: Compared | undefined): PlannedChange[] {
  const { namespace, name } = (after ?? before)!
  return (['addresses', 'layer2', 'bgp'] as const).flatMap(what => {
    const [had, has] = [valuesOf(before, what), valuesOf(after, what)]
    if (had.join() === has.join()) return []
    const kind = had.length === 0 ? 'gains' : has.length === 0 ? 'loses' : 'moves'
    return [{ namespace, name, what, kind, before: had, after: has }]
  })
}

function valuesOf(service: Compared | undefined, what: PlannedChange['what']): string[] {
  if (service === undefined) return []
  if (what === 'addresses') return [...service.addresses].sort()
  return service.announcements
    .filter(({ protocol }) => protocol === what)
    .map(placeOf)
    .sort()
}

function placeOf(announcement: PlannedAnnouncement): string {
  const { node } = announcement
  // A drained node that keeps its layer 2 address changes nothing for clients.
  if (announcement.protocol === 'layer2') return `${announcement.address}@${node}`
  const { prefix, prepend, drained } = announcement
  return `${prefix}@${node}${prepend ? ` prepend ${prepend}` : ''}${drained ? ' drained' : ''}`
}
