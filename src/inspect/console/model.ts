/** What the console shows of a cluster: tables of small rows, which the page receives as they change. */
import { controllerTrouble } from '../explain/index.ts'
import { reasonsOf } from './installation.ts'
import { type NodeRow, nodeRows } from './nodes.ts'
import { type PoolRow, poolRows, type QuarantinedRow } from './pools.ts'
import { type RouterRow, type RouterSessions, routerRows, type SessionRow, sessionRows, silentIn } from './routers.ts'
import { type ClusterWithStatuses, type ServiceRow, serviceRows } from './services.ts'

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
  readonly quarantined: QuarantinedRow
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

export interface Observed extends ClusterWithStatuses {
  readonly server: string
  readonly namespace: string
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
    quarantined: [],
  }
}
