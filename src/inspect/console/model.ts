/** What the console shows of a cluster: tables of small rows, which the page receives as they change. */
import type { AnnouncementOptions } from '../../core/announcement/index.ts'
import type { Cluster } from '../source/index.ts'
import {
  type NodeRow,
  type PoolRow,
  type RouterRow,
  type RouterSessions,
  rowsOf,
  type ServiceRow,
  type SessionRow,
  silentIn,
} from '../status/index.ts'
import { reasonsOf } from './installation.ts'
import type { QuarantinedRow } from './quarantine.ts'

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

export interface Observed {
  readonly server: string
  readonly namespace: string
  readonly cluster: Cluster
  readonly sessions: readonly RouterSessions[]
}

/** `flags`: those that the user gave in place of the flags in the Pods. */
export function modelOf(observed: Observed, flags: Partial<AnnouncementOptions> = {}): Model {
  const { server, namespace, cluster, sessions } = observed
  return {
    cluster: [
      {
        id: 'cluster',
        server,
        namespace,
        problems: reasonsOf(cluster),
        unread: cluster.unread ?? [],
        silent: silentIn(sessions),
        ...(cluster.unreachable !== undefined && { lost: cluster.unreachable }),
      },
    ],
    ...rowsOf(observed, flags),
    quarantined: [],
  }
}
