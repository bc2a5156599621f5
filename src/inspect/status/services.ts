import {
  parseService,
  recordsOf,
  type ServiceBGPStatusResource,
  type ServiceL2StatusResource,
  type ServiceResource,
  serviceL2Statuses,
} from '../../api/index.ts'
import { ALLOCATED_CONDITION } from '../../core/allocator/index.ts'
import { groupBy } from '../../core/collections/group-by.ts'
import { memoized } from '../../core/collections/memoized.ts'
import { FAMILY_NAMES, type Family } from '../../core/ip/index.ts'
import { objectKey } from '../../core/kubernetes/object.ts'
import { recordOf } from '../../core/kubernetes/service-records.ts'
import { excerpt } from '../../core/text/excerpt.ts'
import { membersOf, runningUnready } from '../explain/index.ts'
import { type Answers, type Cluster, lbClassOf } from '../source/index.ts'
import type { SessionRow } from './routers.ts'
import { familyOfText, type NoRoute, SentRoutes } from './routes.ts'

export interface ServiceRow {
  /** `namespace/name`. */
  readonly id: string
  readonly addresses: readonly string[]
  readonly pool?: string
  /** Nodes that announce the Service by layer 2. */
  readonly layer2: readonly string[]
  /** Nodes that send a router the Service's route. */
  readonly bgp: readonly string[]
  /** The nodes of `bgp` for each family, if the families differ. */
  readonly bgpByFamily?: Readonly<Record<Family, readonly string[]>>
  /** Set with `problem` if nodes have a route to one of its addresses, and no router is sent it. */
  readonly noRoute?: NoRoute
  /** RFC 3339. */
  readonly createdAt?: string
  /** Why clients cannot reach the Service, as far as the statuses say. `problemRows` finds the cause. */
  readonly problem?: string
  /** The Service has no address, and the controller has not said why. Every new Service is pending for a moment. */
  readonly isPending?: true
  /** The user may not read the statuses that say which nodes announce it. */
  readonly isUnknown?: true
  /** No node announces the Service because its workloads have 0 replicas. That is no failure. */
  readonly isScaledToZero?: true
  /** The Service is announced, and a problem of this severity concerns it. Set by `statusOf`. */
  readonly severity?: 'fail' | 'warn'
}

export const NOT_ANNOUNCED = 'no ready node announces it'

/** The console makes a status ten times a second, and few Services change in that time. */
export const parsedService = memoized((resource: ServiceResource) => parseService(resource))

/** The Services of type LoadBalancer that this installation handles. */
export function handledServices({ services, pods }: Cluster, lbClass: string | undefined): ServiceResource[] {
  const handled = lbClass ?? lbClassOf('controller', pods) ?? ''
  return services.filter(({ spec }) => spec?.type === 'LoadBalancer' && (spec.loadBalancerClass ?? '') === handled)
}

/** Whether the statuses were read in which speakers say what they announce. */
export function areAnnouncersKnown({ bgpStatuses, unread = [], missing = [] }: Cluster): boolean {
  return bgpStatuses !== undefined && ![...unread, ...missing].includes(serviceL2Statuses.plural)
}

/** The Services, sorted by name. */
export function serviceRows(
  { cluster, answers }: { readonly cluster: Cluster; readonly answers?: Answers },
  sessions: readonly SessionRow[],
  lbClass: string | undefined,
): ServiceRow[] {
  const { l2Statuses, bgpStatuses } = cluster
  const members = membersOf(cluster)
  const isWorking = (node: string) => members.nodes?.has(node) ?? true
  const layer2 = byService(l2Statuses, node => isWorking(node) && !members.stale.has(node))
  const bgp = byService(bgpStatuses, isWorking)
  // A speaker that is not ready may be unable to delete its status, so that counts only until another node has one.
  const unready = runningUnready(cluster, answers?.views ?? [])
  const unreadyLayer2 = byService(l2Statuses, node => unready.includes(node))
  const isKnown = areAnnouncersKnown(cluster)
  const routes = new SentRoutes(cluster, sessions)
  const rows = handledServices(cluster, lbClass).map(service => {
    const id = objectKey(service.metadata)
    const statuses = bgp.get(id)
    const owners = nodesOf(layer2.get(id) ?? unreadyLayer2.get(id))
    const row = rowOf(id, service, { layer2: owners, bgp: nodesOf(statuses) }, isKnown)
    return statuses === undefined ? row : withSentRoutes(row, statuses, routes)
  })
  return rows.sort((a, b) => (a.id < b.id ? -1 : 1))
}

/** Written for speed: there may be ten thousand Services, ten times a second. */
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

type NodeStatus = ServiceL2StatusResource | ServiceBGPStatusResource

/** A dead node cannot delete its statuses, so they do not count. */
function byService<S extends NodeStatus>(
  statuses: readonly S[] = [],
  isWorking: (node: string) => boolean,
): ReadonlyMap<string, readonly S[]> {
  return groupBy(
    statuses.filter(({ status }) => status?.node !== undefined && isWorking(status.node)),
    ({ status }) => objectKey({ namespace: status?.serviceNamespace, name: status?.serviceName ?? '' }),
  )
}

function nodesOf(statuses: readonly NodeStatus[] = []): string[] {
  return statuses.map(({ status }) => status!.node!).sort()
}

/** Leaves out the nodes that send no router a route. An address that is then announced by none is a problem. */
function withSentRoutes(
  row: ServiceRow,
  statuses: readonly ServiceBGPStatusResource[],
  routes: SentRoutes,
): ServiceRow {
  const families = [...new Set(row.addresses.map(familyOfText))]
  if (families.every(family => statuses.every(status => routes.isSent(status, family)))) return row

  const bgpByFamily: Record<Family, string[]> = { ipv4: [], ipv6: [] }
  for (const family of families) bgpByFamily[family] = nodesOf(statuses.filter(status => routes.isSent(status, family)))
  const bgp = [...new Set([...bgpByFamily.ipv4, ...bgpByFamily.ipv6])].sort()
  const familiesDiffer = families.some(family => bgpByFamily[family].length < bgp.length)
  const sent = { ...row, bgp, ...(familiesDiffer && { bgpByFamily }) }

  const unrouted = families.find(family => bgpByFamily[family].length === 0)
  if (unrouted === undefined || row.layer2.length > 0) return sent
  const noRoute = routes.whyNotSent(statuses, unrouted)
  const route = familiesDiffer ? `${FAMILY_NAMES[unrouted]} route` : 'route'
  return { ...sent, noRoute, problem: `no router gets its ${route}, because ${noRoute.cause}` }
}

function withoutAddress({ status }: ServiceResource): Pick<ServiceRow, 'problem' | 'isPending'> {
  const refusal = status?.conditions?.find(({ type, status }) => type === ALLOCATED_CONDITION && status === 'False')
  return refusal?.message
    ? { problem: refusal.message }
    : { problem: 'the controller has assigned no address yet', isPending: true }
}
