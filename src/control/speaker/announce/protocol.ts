import type { Admitted, Announcement, ClusterState, NotAnnounced } from '../../../core/announcement/index.ts'
import type { Config } from '../../../core/config/index.ts'
import type { Reason } from '../../../core/reasons/reason.ts'
import type { ClientsView, Layer2Role } from '../../../speaker-api/index.ts'

/** A way to announce addresses to the network: BGP or layer 2. */
export interface AnnounceProtocol {
  readonly name: 'bgp' | 'layer2'
  /** Called before the state of the cluster is read, to publish what other speakers need to know. */
  prepare?(config: Config): void
  /** Decisions for one state of the cluster. */
  planner(state: ClusterState): AnnouncePlanner
  /** Takes effect with the next commit. */
  setBalancer(service: string, announcement: Announcement): void
  /** Called after the commit that followed `setBalancer`, for work that clients need not wait for. */
  reportBalancer?(service: string): void
  deleteBalancer(service: string): void
  /** The Service is gone, or has no address to announce. */
  forget?(service: string): void
  /** Layer 2 only: what this node does for the addresses of the Service, and why. */
  roleOf?(service: string): Role
  /** Layer 2 only: where the clients are. Undefined if this node does not answer for the Service. */
  clientsOf?(service: string): ClientsView | undefined
  /** Called before a commit if no decision is older than the last `prepare`. */
  finish?(state: ClusterState): void
  /** Applies the changes. If it rejects, the next commit tries again. */
  commit(): Promise<void>
  /** The listener is called when every Service must be processed again, e.g. because interfaces changed. */
  subscribe(listener: () => void): () => void
  /** The listener gets Services that must be decided again. It gets none if only `commit` has work to do. */
  onOutdated?(listener: (services: readonly string[]) => void): () => void
  /** Withdraws everything and resolves when it is withdrawn. */
  stop(): Promise<void>
}

export interface AnnouncePlanner {
  /** How this node announces the Service, or why it does not. */
  shouldAnnounce(admitted: Admitted): Announcement | NotAnnounced
}

export interface Role {
  readonly name: Layer2Role
  /** Absent if the election alone explains it. */
  readonly reason?: Reason
}
