/** Whether this node answers for one address, and what can change that. The speaker's README has all transitions. */
import type { Mac } from '../../../../core/ip/index.ts'
import type { Reason } from '../../../../core/reasons/reason.ts'
import type { ScanMode } from '../../../../ports/index.ts'
import type { Conduct } from '../../lifecycle/index.ts'

export type State = Standby | Waiting | Answering | Yielded

interface Common {
  /** Absent if the election alone explains the state. */
  readonly reason?: Reason
  /** Other nodes, of which one has the clients. */
  readonly ownerAmong?: ReadonlySet<string>
  readonly wait?: Wait
  readonly doubt?: Doubt
  readonly query?: Query
}

/** This node is not elected. */
export interface Standby extends Common {
  readonly at: 'standby'
  readonly chance: Chance
  /** When it last answered. The controller may have recorded it as the owner then. */
  readonly ownedUntilMs?: number
  /** It goes on answering on each link until it hears the new owner there. */
  readonly handover?: { readonly untilMs: number; readonly hasClients: boolean }
}

/** This node is elected, and the former owner answers until this node's agent passes its connections on. */
export interface Waiting extends Common {
  readonly at: 'waiting'
  readonly wait: Wait
}

export interface Answering extends Common, PreviousOwners {
  readonly at: 'answering'
  /**
   * `unanswered`: it has lost an election that may be outdated, and nobody else answers. `retained`: it has lost to a
   * node whose agent does not answer.
   */
  readonly because: 'elected' | 'unanswered' | 'retained'
  readonly sinceMs: number
  /** Links that have been down. Another node may answer there, so this one does not yet. */
  readonly pausedOn: readonly string[]
}

/** This node is elected on stale information, and another speaker answers. */
export interface Yielded extends Common {
  readonly at: 'yielded'
}

/** As in the responder's table: the nodes with which clients are to stay, and the MACs that replies name. */
export interface PreviousOwners {
  readonly previousOwners: readonly string[]
  readonly previousMacs: readonly Mac[]
}

/** Whether the other speakers may elect this node, if its record of the owner is outdated (`--no-fail-back`). */
export type Chance = 'none' | 'possible' | 'likely'

export interface Wait {
  /** The number of the request that the node agent has to confirm. */
  readonly request: number
  /** Gratuitous packets follow, also on the links on which this node has answered all along. */
  readonly announces?: boolean
}

/** This speaker may have missed a change. */
export interface Doubt {
  readonly sinceMs: number
  readonly dueMs: number
  readonly reopensWatches?: boolean
  /** The speaker that has claimed the address. */
  readonly rival?: string
  /** This node was cut off when the claim came, so clients use the rival already. */
  readonly hasRivalClients?: boolean
}

/** The next ARP or NDP request for the address. */
export interface Query {
  readonly mode: ScanMode
  readonly dueMs: number
  /** Routine queries take turns, with this pause after each. All others are sent together. */
  readonly pauseMs?: number
  /** It is sent only when the responder acts on this state. */
  readonly afterCommit?: true
  /** By default, all links with clients. */
  readonly links?: readonly string[]
}

export interface Won {
  readonly kind: 'won'
  readonly candidates: ReadonlySet<string>
  /** False for a candidate that is passed over, as when it is drained. */
  readonly isFit?: (node: string) => boolean
  /** The speaker has started beside active ones, which have the address until now. */
  readonly isJoining: boolean
}

export interface Lost extends Pick<Standby, 'ownerAmong' | 'chance'> {
  readonly kind: 'lost'
  readonly canServe: boolean
  /** This node would win, but a silent node that comes before it may only be pausing. */
  readonly waitsOutPause?: boolean
  readonly whyRetain?: () => Reason | undefined
}

export interface QueryResult {
  readonly kind: 'query result'
  readonly query: Query
  readonly outcome: 'answered' | 'unanswered' | 'not sent'
  /** The other speakers among the hosts that have answered. */
  readonly speakers: readonly string[]
  /** This node has asked in the subnet of the address. Elsewhere, its owner need not be on the link. */
  readonly isInSubnet: boolean
}

/** `look`: time has passed, or a fact has changed. `owner missing`: a query for another address was unanswered. */
export type Event =
  | Won
  | Lost
  | QueryResult
  | { readonly kind: 'claimed'; readonly speaker: string; readonly link: string }
  | { readonly kind: 'speaker left'; readonly speaker: string; readonly isSilent: boolean }
  | { readonly kind: 'link paused' | 'link unanswered' | 'link resumed'; readonly link: string }
  | {
      readonly kind:
        | 'new owner announced'
        | 'announce again'
        | 'speakers changed without API'
        | 'owner missing'
        | 'look'
    }

export interface Facts extends PreviousOwners {
  readonly node: string
  readonly nowMs: number
  readonly conduct: Conduct
  readonly pausedLinks: readonly string[]
  /** Requests to the node agent are numbered. */
  readonly agent: { readonly nextRequest: number; readonly confirmed: number; readonly isSilent: boolean }
  /** This node's agent keeps connections. */
  readonly keepsConnections: boolean
  /** The other nodes whose agents keep connections. Empty if this node has none; undefined without memberlist. */
  readonly nodesKeeping: ReadonlySet<string> | undefined
  readonly members: ReadonlySet<string> | undefined
  readonly isStarting: (node: string) => boolean
  readonly isIsolated: (node: string) => boolean
  /** When this node was last cut off. The others have kept the clients of what it took then. */
  readonly cutOffMs: number
  /** When a speaker last returned, and when the API server last answered after a change among the speakers. */
  readonly reunionMs: number
  readonly reachedApiMs: number
}

export type Effect =
  | 'update table'
  | 'commit'
  | 'decide again'
  | 'ask agent'
  | 'announce'
  | 'verify watches'
  | 'check all owners'
  | 'log reason'
  | 'end conflicts'

export const STANDBY: Standby = { at: 'standby', chance: 'none' }
export const NO_NODES: ReadonlySet<string> = new Set()
