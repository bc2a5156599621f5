import type {
  Admitted,
  AnnouncedAs,
  Announcement,
  ClusterState,
  NotAnnounced,
} from '../../../core/announcement/index.ts'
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
  /** Layer 2 only: what this node does for one address of the Service, and why. */
  roleOf?(service: string, election: ElectionOutcome, announced: AnnouncedAs): Role
  /** Layer 2 only: where the clients are. Undefined if this node does not answer for the Service. */
  clientsOf?(service: string): ClientsView | undefined
  /** Called before a commit if no decision is older than the last `prepare`. */
  finish?(state: ClusterState): void
  /** Applies the changes. If it rejects, the next commit tries again. */
  commit(): Promise<void>
  /** The listener is called when every Service must be processed again, e.g. because interfaces changed. */
  subscribe(listener: () => void): () => void
  /** The listener is called when `commit` has work to do, although no decision has changed. */
  onCommitDue?(listener: () => void): () => void
  /** Withdraws everything and resolves when it is withdrawn. */
  stop(): Promise<void>
}

export interface AnnouncePlanner {
  /** How this node announces the Service, or why it does not. */
  shouldAnnounce(admitted: Admitted): Announcement | NotAnnounced
}

/** The result of the election for this node. */
export interface ElectionOutcome {
  readonly announces: boolean
  /** Never empty. */
  readonly reasons: () => readonly Reason[]
}

export interface Role {
  readonly name: Layer2Role
  /** A function, because the election's reasons need the order of all candidates, which takes long to compute. */
  readonly reason: () => Reason
}
