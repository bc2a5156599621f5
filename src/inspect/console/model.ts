/** What the console shows of a cluster: tables of small rows, which the page receives as they change. */
import type { ServiceBGPStatusResource, ServiceL2StatusResource } from '../../api/index.ts'
import { type Cluster, controllerTrouble } from '../explain/index.ts'
import { reasonsOf } from './installation.ts'
import { nodeRows } from './nodes.ts'
import { type PoolRow, poolRows, type RestingRow } from './pools.ts'
import { type RouterSessions, routerRows, sessionRows, silentIn } from './routers.ts'
import { serviceRows } from './services.ts'

/** Every row has an `id`, unique in its table. */
export interface Rows {
  /** One row. */
  readonly cluster: ClusterRow
  readonly nodes: NodeRow
  readonly routers: RouterRow
  readonly sessions: SessionRow
  readonly services: ServiceRow
  readonly pools: PoolRow
  /** Addresses in quarantine. */
  readonly resting: RestingRow
}

export type Model = { readonly [T in keyof Rows]: readonly Rows[T][] }

export interface ClusterRow {
  readonly id: 'cluster'
  /** The address of the API server. */
  readonly server: string
  /** The namespace of MetalLB. */
  readonly namespace: string
  /** What concerns every Service: the controller, the configuration, missing rights. */
  readonly problems: readonly string[]
  /** Kinds that the user may not list. */
  readonly unread: readonly string[]
  /** Nodes whose speaker did not tell its BGP sessions, and why. */
  readonly silent: readonly string[]
  /** Absent while the API server answers. */
  readonly lost?: string
}

export interface NodeRow {
  readonly id: string
  readonly address: string
  /** Why it cannot announce. */
  readonly problem?: string
  readonly cordoned: boolean
  /** By its label. Whether a cordon drains too is a flag of its speaker. */
  readonly drained: boolean
  /** The number of Services that it announces by each protocol. */
  readonly layer2: number
  readonly bgp: number
}

/** A BGPPeer. */
export interface RouterRow {
  readonly id: string
  readonly address: string
  readonly asn: string
}

export interface SessionRow {
  readonly id: string
  readonly node: string
  /** The name of the BGPPeer. */
  readonly router: string
  readonly address: string
  readonly state: 'up' | 'down' | 'unknown'
  /** As `metallbctl show bgp` prints it. */
  readonly word: string
  readonly sent: number
  readonly wanted: number
  /** When it came up or was closed last, in milliseconds since 1970. */
  readonly since?: number
  /** Why it was closed last, or why there is none. */
  readonly why?: string
}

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
}

export interface Observed {
  readonly server: string
  readonly namespace: string
  readonly cluster: Cluster
  /** Absent if they cannot be read. */
  readonly l2Statuses?: readonly ServiceL2StatusResource[]
  readonly bgpStatuses?: readonly ServiceBGPStatusResource[]
  readonly sessions: readonly RouterSessions[]
  /** Why the API server does not answer. */
  readonly lost?: string
}

/** `lbClass`: the flag of the controller, where its Pod does not show it. */
export function modelOf(observed: Observed, lbClass: string): Model {
  const { server, namespace, cluster, sessions, lost } = observed
  const services = serviceRows(observed, lbClass)
  const controller = controllerTrouble(cluster)
  return {
    cluster: [
      {
        id: 'cluster',
        server,
        namespace,
        problems: reasonsOf(cluster, controller),
        unread: cluster.unread ?? [],
        silent: silentIn(sessions),
        ...(lost !== undefined && { lost }),
      },
    ],
    nodes: nodeRows(cluster, services),
    routers: routerRows(cluster),
    sessions: sessionRows(sessions),
    services,
    pools: poolRows(cluster),
    resting: [],
  }
}
