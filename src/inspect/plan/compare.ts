/** Compares two plans: which Services gain, lose or change an address or an announcement. */
import { objectKey } from '../../core/kubernetes/object.ts'
import type { Reason } from '../../core/reasons/reason.ts'
import { MAX_LISTED_NODES, type PlannedAnnouncement } from './announcements.ts'
import type { PlannedService } from './plan.ts'
import type { Steps } from './steps.ts'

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
  /** What the texts of announcements are made of. Absent for `addresses`. */
  readonly parts?: { readonly before: Parts; readonly after: Parts }
}

interface Parts {
  /** BGP: prefixes. */
  readonly addresses: readonly string[]
  /** Each with ` prepend N` and ` drained` if they apply. */
  readonly nodes: readonly string[]
}

type Compared = Pick<PlannedService, 'namespace' | 'name' | 'addresses' | 'announcements'>

/** `short`: of a prefix with many nodes, only the first that differ are listed. */
export type Detail = 'full' | 'short'

/** Sorted by namespace and name. Unchanged Services are left out. */
export function* comparePlans(
  before: readonly Compared[],
  after: readonly Compared[],
  detail: Detail = 'full',
): Steps<PlannedChange[]> {
  const [old, now] = [byKey(before), byKey(after)]
  const changes: PlannedChange[] = []
  for (const key of [...new Set([...old.keys(), ...now.keys()])].sort()) {
    changes.push(...changesOf(old.get(key), now.get(key), detail))
    yield
  }
  return changes
}

/** The keys of the Services that a reader of the changes need not look at. */
export function unchangedServices(
  before: readonly PlannedService[],
  after: readonly PlannedService[],
  changes: readonly PlannedChange[],
): Set<string> {
  const [earlier, changed] = [byKey(before), byKey(changes)]
  const isUnchanged = (service: PlannedService) => {
    const old = earlier.get(objectKey(service))
    return old?.pool === service.pool && !changed.has(objectKey(service)) && newReasons(old, service).length === 0
  }
  return new Set(after.filter(isUnchanged).map(objectKey))
}

/** The reasons of a kind that the Service did not have before. */
export function newReasons(before: PlannedService, after: PlannedService): Reason[] {
  return after.reasons.filter(({ code }) => !before.reasons.some(reason => reason.code === code))
}

export function byKey<T extends Pick<PlannedService, 'namespace' | 'name'>>(services: readonly T[]): Map<string, T> {
  return new Map(services.map(service => [objectKey(service), service]))
}

function changesOf(before: Compared | undefined, after: Compared | undefined, detail: Detail): PlannedChange[] {
  const { namespace, name } = (after ?? before)!
  const changeOf = (what: PlannedChange['what'], had: string[], has: string[]): PlannedChange[] => {
    if (had.sort().join() === has.sort().join()) return []
    const kind = had.length === 0 ? 'gains' : has.length === 0 ? 'loses' : 'moves'
    return [{ namespace, name, what, kind, before: had, after: has }]
  }
  const announced = (['layer2', 'bgp'] as const).flatMap(protocol => {
    const [old, now] = [placesOf(before, protocol), placesOf(after, protocol)]
    if (isIdentical(old, now)) return []
    const [had, has] = [listed(old, now, detail), listed(now, old, detail)]
    const parts = { before: partsOf(had), after: partsOf(has) }
    return changeOf(protocol, textsOf(had), textsOf(has)).map(change => ({ ...change, parts }))
  })
  return [...changeOf('addresses', [...(before?.addresses ?? [])], [...(after?.addresses ?? [])]), ...announced]
}

/** The nodes that announce an address or a prefix in the same way. */
interface Place {
  readonly address: string
  /** Follows the name of each node, as ` drained`. */
  readonly suffix: string
  readonly nodes: readonly string[]
}

/** By address and suffix. */
type Places = ReadonlyMap<string, Place>

function placesOf(service: Compared | undefined, protocol: PlannedAnnouncement['protocol']): Places {
  const places = new Map<string, Place>()
  for (const announcement of service?.announcements ?? []) {
    if (announcement.protocol !== protocol) continue
    const { address, suffix, nodes } = placeOf(announcement)
    const key = address + suffix
    places.set(key, { address, suffix, nodes: nodes.concat(places.get(key)?.nodes ?? []) })
  }
  return places
}

function placeOf(announcement: PlannedAnnouncement): Place {
  const { nodes } = announcement
  // A drained node that keeps its layer 2 address changes nothing for clients.
  if (announcement.protocol === 'layer2') return { address: announcement.address, suffix: '', nodes }
  const { prefix, prepend, drained } = announcement
  return { address: prefix, suffix: `${prepend ? ` prepend ${prepend}` : ''}${drained ? ' drained' : ''}`, nodes }
}

function isIdentical(a: Places, b: Places): boolean {
  return a.size === b.size && [...a].every(([key, { nodes }]) => nodes.join() === b.get(key)?.nodes.join())
}

function listed(places: Places, others: Places, detail: Detail): Place[] {
  if (detail === 'full') return [...places.values()]
  return [...places].map(([key, place]) => ({ ...place, nodes: shortened(place.nodes, others.get(key)?.nodes) }))
}

function textsOf(places: readonly Place[]): string[] {
  return places.flatMap(({ address, suffix, nodes }) => nodes.map(node => `${address}@${node}${suffix}`))
}

function partsOf(places: readonly Place[]): Parts {
  return {
    addresses: places.map(({ address }) => address),
    nodes: places.flatMap(({ suffix, nodes }) => nodes.map(node => node + suffix)),
  }
}

function shortened(nodes: readonly string[], others: readonly string[] = []): readonly string[] {
  if (nodes.length <= MAX_LISTED_NODES) return nodes
  const unchanged = new Set(others)
  const changed = nodes.filter(node => !unchanged.has(node)).slice(0, MAX_LISTED_NODES / 2)
  return [...changed, `(${nodes.length - changed.length} other nodes)`]
}
