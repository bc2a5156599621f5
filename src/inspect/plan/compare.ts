/** Compares two plans: which Services gain, lose or change an address or an announcement. */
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

function byKey(services: readonly Compared[]): Map<string, Compared> {
  return new Map(services.map(service => [`${service.namespace}/${service.name}`, service]))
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
    return changeOf(protocol, textsOf(old, now, detail), textsOf(now, old, detail))
  })
  return [...changeOf('addresses', [...(before?.addresses ?? [])], [...(after?.addresses ?? [])]), ...announced]
}

/** The nodes of each text such as `192.0.2.1/32@ drained`, where the name of a node goes after the `@`. */
type Places = ReadonlyMap<string, readonly string[]>

function placesOf(service: Compared | undefined, protocol: PlannedAnnouncement['protocol']): Places {
  const places = new Map<string, readonly string[]>()
  for (const one of service?.announcements ?? [])
    if (one.protocol === protocol) places.set(patternOf(one), one.nodes.concat(places.get(patternOf(one)) ?? []))
  return places
}

function patternOf(announcement: PlannedAnnouncement): string {
  // A drained node that keeps its layer 2 address changes nothing for clients.
  if (announcement.protocol === 'layer2') return `${announcement.address}@`
  const { prefix, prepend, drained } = announcement
  return `${prefix}@${prepend ? ` prepend ${prepend}` : ''}${drained ? ' drained' : ''}`
}

function isIdentical(a: Places, b: Places): boolean {
  return a.size === b.size && [...a].every(([pattern, nodes]) => nodes.join() === b.get(pattern)?.join())
}

function textsOf(places: Places, others: Places, detail: Detail): string[] {
  return [...places].flatMap(([pattern, nodes]) => {
    const listed = detail === 'full' ? nodes : shortened(nodes, others.get(pattern))
    return listed.map(node => pattern.replace('@', () => `@${node}`))
  })
}

function shortened(nodes: readonly string[], others: readonly string[] = []): readonly string[] {
  if (nodes.length <= MAX_LISTED_NODES) return nodes
  const unchanged = new Set(others)
  const listed = nodes.filter(node => !unchanged.has(node)).slice(0, MAX_LISTED_NODES / 2)
  return [...listed, `(${nodes.length - listed.length} other nodes)`]
}
