import type { NodeReport, SilentNode } from '../core/announcement/index.ts'
import type { Mac } from '../core/ip/index.ts'

/** After a network fault, speakers find each other again within this time, and a reachable API server answers. */
export const SEARCH_MS = 2000

/** Changes of any part of the membership. */
export interface MemberEvents {
  /** The listener is called when members or absent speakers have changed. */
  subscribe(listener: (event: MemberEvent) => void): () => void
}

/** Which nodes have a live speaker. */
export interface Members extends MemberEvents {
  /** Names of the nodes, with this one. Undefined if membership is off and every known Node counts. */
  members(): ReadonlySet<string> | undefined
}

/**
 * Whether the speaker of another node runs. Memberlist and the heartbeats each have their own opinion in these terms,
 * and the membership combines the two. It says nothing about the node, which can forward without its speaker.
 */
export type SpeakerLiveness =
  | 'alive'
  /** It does not answer, but still has time to do so. */
  | 'suspect'
  /** It has not answered in time. */
  | 'dead'
  /** It has announced that it stops. */
  | 'left'

/** How a speaker has ceased to be a member. */
export type Departure = Extract<SpeakerLiveness, 'dead' | 'left'>

export interface FailureDetector {
  /** Combines memberlist and heartbeats. A speaker that is starting is alive, although it is not a member yet. */
  livenessOf(node: string): SpeakerLiveness
  /** Whether the check gets no answer from the node although its speaker runs. */
  isBlocked?(check: 'heartbeats' | 'ping', node: string): boolean
  /** Called, possibly several times, with each member that `livenessOf` calls suspect. */
  onOverdue?(listener: (node: string) => void): () => void
}

/** The health of all nodes. */
export interface NodeReports extends MemberEvents {
  /**
   * What each member says about its node, with this one. Members that say nothing are absent. A change causes a
   * NodeUpdate.
   */
  reports(): ReadonlyMap<string, NodeReport>
}

/** Everything about the speakers that an election depends on. Sets and maps keep their identity until they change. */
export interface ElectionInputs extends Members, NodeReports {
  /**
   * The nodes that have lost only their speaker and may still forward, each with the monotonic time of the loss. The
   * speaker has left, or it is dead while the kernel answers ping. After its return, the node stays here until its
   * first check of kube-proxy has passed.
   */
  absentSpeakers?(): ReadonlyMap<string, number>
  /** The former members that may only be pausing. The end of that doubt causes a NodeUpdate. */
  silentNodes?(): ReadonlyMap<string, SilentNode>
  /**
   * The number of speakers that this one reaches, if the majority rule is on and they are too few. A change causes a
   * NodeUpdate of this node.
   */
  minority?(): { readonly seen: number; readonly expected: number } | undefined
  /** Members in hold-down. They get addresses only if no other node can have them. Absent: none. */
  held?(): ReadonlySet<string>
  /**
   * The usable interfaces of each member, with this one. Members that do not publish them are absent. A change of
   * another member's interfaces causes a NodeUpdate.
   */
  interfaces(): ReadonlyMap<string, ReadonlySet<string>>
}

/** How a speaker that starts becomes a member. */
export interface Joining {
  /** Searches for speakers to join now, e.g. because nodes changed. */
  rejoin(): void
  /**
   * True after the first join ended or timed out. Before that, this speaker does not know the others and would win
   * every election.
   */
  readonly joined: boolean
  /** Resolves when `joined` becomes true. */
  whenJoined(): Promise<void>
  /** This speaker can announce from now on, so the others include it in their elections. */
  activate(): void
  /** Other nodes whose speaker runs, but is not active yet. */
  starting?(): ReadonlySet<string>
}

/** Whether this speaker knows of no other one, active or starting. False if membership is off. */
export function isAlone(membership: Members & Joining): boolean {
  return membership.members()?.size === 1 && !membership.starting?.().size
}

/** What the membership observes. `control/speaker/lifecycle` decides what follows from it. */
export interface PeerFacts {
  /** `few`: this speaker misses at least as many speakers as it reaches, itself included. `none`: all of them. */
  readonly reach: 'most' | 'few' | 'none'
  /** Every speaker that this one misses is missed by another one too, and by memberlist. A change causes no event. */
  readonly hasFoundAll: boolean
  /**
   * This speaker misses others, and no heartbeats can confirm that. Either all others have stopped or are forgotten, or
   * heartbeats do not arrive and memberlist alone drops the nodes, one by one. `reach` may then still be `most`.
   */
  readonly hasUnconfirmedLoss: boolean
  /** How many other speakers it reaches, and how many it misses. */
  readonly reached: number
  readonly missed: number
  /** It hears other speakers, and each of them says that it does not hear this one. A change causes no event. */
  readonly isUnheard: boolean
  /** When it last told the others that it is not dead, as they had thought. Monotonic. A change causes no event. */
  readonly refutedMs: number
  /** It reaches exactly one other speaker. */
  readonly isPair: boolean
  readonly isAnotherActive: boolean
  readonly isAnotherStarting: boolean
  /** A speaker that this one reaches has been stable for its whole hold-down period. */
  readonly isAnotherStable: boolean
  /** It reaches other speakers, and each of them says that it is `returning`. */
  readonly areAllReturning: boolean
  /** More than half of the other speakers that it reaches have the API server. A change causes no event. */
  readonly doMostHaveApi: boolean
  /** The interfaces of this node that advertisements name and that can carry packets. */
  readonly usableInterfaces: readonly string[]
}

export interface Connectivity extends MemberEvents {
  peers(): PeerFacts
}

/** What a speaker tells the others about its state. */
export interface Standing {
  /** It leaves addresses to other nodes for now, if one of them can announce them. */
  readonly held: boolean
  /** It has been stable for the whole hold-down period: nodes that join later are held. */
  readonly stable: boolean
  /** It has lost the API server or its address. */
  readonly isolated: boolean
  /** Its link has just returned, and it has not caught up with the API server. */
  readonly returning?: boolean
}

export interface StandingPublisher {
  setStanding?(standing: Standing): void
}

/** Tells the other speakers about the interfaces of this node. */
export interface LinkPublisher {
  /**
   * Publishes the usable interfaces among those that advertisements name. The other speakers learn a change at once.
   */
  publish(interfaces: readonly string[]): void
  /** Publishes the MACs with which this node answers, the important ones first. */
  identify?(macs: readonly Mac[]): void
}

/** Tells the other speakers whether this node forwards. */
export interface HealthPublisher {
  /** Publishes this node's report, together with its interfaces and subnets. */
  report(report: NodeReport): void
  /** The addresses of pools that this node has on its interfaces. They become part of its report. */
  publishAddresses?(addresses: readonly string[]): void
  /** Whether the node agent keeps connections. That becomes part of the report too. */
  publishKeeping?(keepsConnections: boolean): void
  /** An agent that does not answer keeps no connections, whatever it has said last. */
  publishAgentSilence?(isSilent: boolean): void
}

/** Tells speakers from other hosts on a link. */
export interface SpeakerLookup {
  /**
   * The node whose speaker answers with the MAC, also for a while after the speaker failed. Undefined for other hosts.
   */
  speakerOf?(mac: Mac): string | undefined
  /** The MACs with which the node's speaker answers. Upstream's speakers publish none. */
  macsOf?(node: string): readonly Mac[]
}

/** Which speakers have lost the API server. */
export interface ApiIsolation {
  /** Other members that have lost the API server. */
  isolated?(): ReadonlySet<string>
}

export type Reannouncers = 'this speaker' | 'all speakers'

/** Corrects the neighbours' caches after two nodes have announced one address. */
export interface Reannouncement {
  /** The listener is called when a running speaker is found again, or another one requests an announcement. */
  onReunion?(listener: (who: Reannouncers) => void): () => void
  /** Asks the other speakers to announce their addresses again. */
  requestReannouncement?(): void
}

/** All parts, for implementations and for wiring. Each user names only the parts that it needs. */
export interface Membership
  extends ElectionInputs,
    Joining,
    Connectivity,
    LinkPublisher,
    HealthPublisher,
    SpeakerLookup,
    FailureDetector,
    ApiIsolation,
    StandingPublisher,
    Reannouncement {}

export interface MemberEvent {
  readonly kind: 'NodeJoin' | 'NodeLeave' | 'NodeUpdate'
  readonly node: string
  readonly address: string
}
