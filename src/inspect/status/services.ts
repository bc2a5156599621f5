import {
  recordsOf,
  type ServiceBGPStatusResource,
  type ServiceL2StatusResource,
  type ServiceResource,
  serviceL2Statuses,
} from '../../api/index.ts'
import { ALLOCATED_CONDITION } from '../../core/allocator/index.ts'
import { excerpt } from '../../core/excerpt.ts'
import { objectKey } from '../../core/object.ts'
import { recordOf } from '../../core/service-records.ts'
import { membersOf } from '../explain/index.ts'
import { type Cluster, lbClassOf } from '../source/index.ts'
import type { SessionRow } from './routers.ts'

export interface ServiceRow {
  /** `namespace/name`. */
  readonly id: string
  readonly addresses: readonly string[]
  readonly pool?: string
  /** Nodes that announce it by layer 2. */
  readonly layer2: readonly string[]
  /** Nodes that announce it by BGP. */
  readonly bgp: readonly string[]
  /** RFC 3339. */
  readonly createdAt?: string
  /** Why clients cannot reach it, as far as the statuses say. `problemRows` finds the cause. */
  readonly problem?: string
  /** It has no address, and the controller has not said why. Every new Service is pending for a moment. */
  readonly isPending?: true
  /** The user may not read the statuses that say which nodes announce it. */
  readonly isUnknown?: true
  /** No node announces it because its workloads have 0 replicas. That is no failure. */
  readonly isScaledToZero?: true
  /** It is announced, and a problem of this severity concerns it. Set by `statusOf`. */
  readonly severity?: 'fail' | 'warn'
}

export const NOT_ANNOUNCED = 'no node announces it'
export const NO_ROUTE = 'no router gets its route, because the BGP sessions are down'

/** The Services of type LoadBalancer that this installation handles. */
export function handledServices({ services, pods }: Cluster, lbClass: string | undefined): ServiceResource[] {
  const handled = lbClass ?? lbClassOf('controller', pods) ?? ''
  return services.filter(({ spec }) => spec?.type === 'LoadBalancer' && (spec.loadBalancerClass ?? '') === handled)
}

/** Whether the statuses were read in which speakers say what they announce. */
export function areAnnouncersKnown({ bgpStatuses, unread = [], missing = [] }: Cluster): boolean {
  return bgpStatuses !== undefined && ![...unread, ...missing].includes(serviceL2Statuses.plural)
}

/** Sorted by name. */
export function serviceRows(
  cluster: Cluster,
  sessions: readonly SessionRow[],
  lbClass: string | undefined,
): ServiceRow[] {
  const { l2Statuses, bgpStatuses } = cluster
  const { nodes: members } = membersOf(cluster)
  const isWorking = (node: string) => members?.has(node) ?? true
  const [layer2, bgp] = [announcersIn(l2Statuses, isWorking), announcersIn(bgpStatuses, isWorking)]
  const isKnown = areAnnouncersKnown(cluster)
  const unrouted = unroutedIn(bgpStatuses, sessions, isWorking)
  const rows = handledServices(cluster, lbClass).map(service => {
    const id = objectKey(service.metadata)
    const row = rowOf(id, service, { layer2: layer2.get(id) ?? [], bgp: bgp.get(id) ?? [] }, isKnown)
    const isCutOff = row.problem === undefined && row.layer2.length === 0 && unrouted.has(id)
    return isCutOff ? { ...row, problem: NO_ROUTE } : row
  })
  return rows.sort((a, b) => (a.id < b.id ? -1 : 1))
}

/** Written for speed: there may be ten thousand of them, ten times a second. */
function rowOf(
  id: string,
  service: ServiceResource,
  { layer2, bgp }: Pick<ServiceRow, 'layer2' | 'bgp'>,
  isKnown: boolean,
): ServiceRow {
  const addresses: string[] = []
  for (const { ip } of service.status?.loadBalancer?.ingress ?? []) if (ip !== undefined) addresses.push(ip)
  const row: { -readonly [F in keyof ServiceRow]: ServiceRow[F] } = { id, addresses, layer2, bgp }
  const pool = recordOf(recordsOf(service), 'pool')
  if (pool !== undefined) row.pool = excerpt(pool)
  if (service.metadata.creationTimestamp) row.createdAt = service.metadata.creationTimestamp
  if (addresses.length === 0) return { ...row, ...withoutAddress(service) }
  if (layer2.length + bgp.length > 0) return row
  if (isKnown) row.problem = NOT_ANNOUNCED
  else row.isUnknown = true
  return row
}

/** By Service: the nodes that say they announce it. A dead node cannot take its word back, so it does not count. */
function announcersIn(
  statuses: readonly (ServiceL2StatusResource | ServiceBGPStatusResource)[] = [],
  isWorking: (node: string) => boolean,
): Map<string, string[]> {
  const nodes = new Map<string, string[]>()
  for (const { status: { node, serviceNamespace: namespace, serviceName: name } = {} } of statuses) {
    if (node === undefined || namespace === undefined || name === undefined || !isWorking(node)) continue
    const key = objectKey({ namespace, name })
    const known = nodes.get(key)
    if (known === undefined) nodes.set(key, [node])
    else known.push(node)
  }
  for (const list of nodes.values()) list.sort()
  return nodes
}

/** A ServiceBGPStatus names the peers that should get the route, also while the sessions with them are down. */
function unroutedIn(
  statuses: readonly ServiceBGPStatusResource[] = [],
  sessions: readonly SessionRow[],
  isWorking: (node: string) => boolean,
): Set<string> {
  const pairsOf = (rows: readonly SessionRow[]) => new Set(rows.map(({ node, router }) => `${node} ${router}`))
  const down = pairsOf(sessions.filter(({ state }) => state === 'down'))
  if (down.size === 0) return new Set()
  for (const pair of pairsOf(sessions.filter(({ state }) => state !== 'down'))) down.delete(pair)
  const [unrouted, routed] = [new Set<string>(), new Set<string>()]
  for (const {
    status: { node = '', serviceNamespace: namespace, serviceName: name = '', peers = [] } = {},
  } of statuses) {
    if (!isWorking(node)) continue
    const isDown = peers.every(peer => down.has(`${node} ${peer}`))
    const group = isDown ? unrouted : routed
    group.add(objectKey({ namespace, name }))
  }
  for (const key of routed) unrouted.delete(key)
  return unrouted
}

function withoutAddress({ status }: ServiceResource): Pick<ServiceRow, 'problem' | 'isPending'> {
  const refusal = status?.conditions?.find(({ type, status }) => type === ALLOCATED_CONDITION && status === 'False')
  return refusal?.message
    ? { problem: refusal.message }
    : { problem: 'the controller has assigned no address yet', isPending: true }
}
