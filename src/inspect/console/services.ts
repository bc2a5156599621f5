import {
  type ServiceBGPStatusResource,
  type ServiceL2StatusResource,
  type ServiceResource,
  serviceL2Statuses,
} from '../../api/index.ts'
import { ALLOCATED_CONDITION } from '../../core/allocator/index.ts'
import { excerpt } from '../../core/excerpt.ts'
import { objectKey } from '../../core/object.ts'
import { POOL_ANNOTATION } from '../../core/service.ts'
import { membersOf } from '../explain/index.ts'
import { type Cluster, lbClassOf } from '../source/index.ts'

export interface ServiceRow {
  /** `namespace/name`. */
  readonly id: string
  readonly addresses: readonly string[]
  readonly pool?: string
  /** Nodes that announce it by layer 2. */
  readonly layer2: readonly string[]
  /** Nodes that announce it by BGP. */
  readonly bgp: readonly string[]
  /** Why clients cannot reach it, as far as its status says. */
  readonly problem?: string
  /** It has no address, and the controller has not said why. Every new Service is pending for a moment. */
  readonly isPending?: true
  /** The user may not read the statuses that say which nodes announce it. */
  readonly isUnknown?: true
}

/** The Services of type LoadBalancer that this installation handles, sorted by name. */
export function serviceRows(cluster: Cluster, lbClass: string | undefined): ServiceRow[] {
  const { l2Statuses, bgpStatuses, unread = [], missing = [] } = cluster
  const handled = lbClass ?? lbClassOf('controller', cluster.pods) ?? ''
  const { nodes: members } = membersOf(cluster)
  const isWorking = (node: string) => members?.has(node) ?? true
  const [layer2, bgp] = [announcersIn(l2Statuses, isWorking), announcersIn(bgpStatuses, isWorking)]
  const isKnown = bgpStatuses !== undefined && ![...unread, ...missing].includes(serviceL2Statuses.plural)
  const rows: ServiceRow[] = []
  for (const service of cluster.services) {
    const { type, loadBalancerClass = '' } = service.spec ?? {}
    if (type !== 'LoadBalancer' || loadBalancerClass !== handled) continue
    const id = objectKey(service.metadata)
    const announcers = { layer2: layer2.get(id) ?? [], bgp: bgp.get(id) ?? [] }
    rows.push(rowOf(id, service, announcers, isKnown))
  }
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
  const pool = service.metadata.annotations?.[POOL_ANNOTATION]
  if (pool !== undefined) row.pool = excerpt(pool)
  if (addresses.length === 0) return { ...row, ...withoutAddress(service) }
  if (layer2.length + bgp.length > 0) return row
  if (isKnown) row.problem = 'no node announces it'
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
    else nodes.set(key, [...known, node].sort())
  }
  return nodes
}

function withoutAddress({ status }: ServiceResource): Pick<ServiceRow, 'problem' | 'isPending'> {
  const refusal = status?.conditions?.find(({ type, status }) => type === ALLOCATED_CONDITION && status === 'False')
  return refusal?.message
    ? { problem: refusal.message }
    : { problem: 'the controller has assigned no address yet', isPending: true }
}
