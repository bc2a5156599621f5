import type { Minority } from '../../../core/announcement/index.ts'
import type { NetworkInterface, PeerFacts, Reannouncers } from '../../../ports/index.ts'

/** What is observed now. All times here are monotonic milliseconds. */
export interface Facts extends PeerFacts {
  readonly nowMs: number
  /** How long the thread has stood still since the last step. */
  readonly stalledMs: number
  /** The first join has ended. */
  readonly joined: boolean
  /** By the count of `--require-majority`; undefined for a majority. */
  readonly minority: Minority | undefined
  readonly links: readonly Pick<NetworkInterface, 'name' | 'carrier' | 'isSilent'>[]
  /** The node lacks the address at which the other speakers know it. */
  readonly hasLostAddress: boolean
  /** The link to the other speakers has no carrier. */
  readonly hasLostCarrier: boolean
  readonly areWatchesBehind: boolean
  /** The main thread has just waited long for a processor. */
  readonly isShortOfCpu: boolean
  /** The node has BGP peers but no session. */
  readonly hasLostRouters: boolean
  /** It fails the health check, in a cluster that has kube-proxy. */
  readonly failsCheck: boolean
  /** `--hold-down`. */
  readonly holdDownMs: number
}

export type Input =
  /** Facts may have changed, or time has passed. */
  | 'look'
  /** Caches and configuration are there, so the speaker could announce. */
  | 'ready'
  /** It has decided on all Services. */
  | 'decided'
  /** Another node may have announced addresses of this one, or the reverse. */
  | `reannounce ${Reannouncers}`
  /** An address has two owners or may have none, so one of the speakers may have missed a change. */
  | 'verify watches'
  | 'stop'

export type Effect = 'activate' | 'reopen watches' | 'test connection' | 'ask others to announce' | 'announce again'

export type Phase =
  | { readonly at: 'joining' }
  /** No speaker was active when this one joined. The deadline is set when the first one becomes active. */
  | { readonly at: 'cold start'; readonly untilMs?: number }
  | { readonly at: 'deciding' | 'running' | 'stopping' }

export type Contact =
  | { readonly at: 'connected' }
  /** It misses half of the speakers or more. They may be dead, or this node is cut off. */
  | { readonly at: 'few' | 'none' }
  | { readonly at: 'rejoining'; readonly untilMs: number }

/** The speakers that this one misses. */
export interface Losses {
  readonly missed: number
  /** When that number last changed. */
  readonly sinceMs: number
  /** How many of them were gone before the last loss. */
  readonly earlier: number
  /** More than half of the speakers that were left went at once. */
  readonly isMinority: boolean
}

export type Api = { readonly at: 'current' } | { readonly at: 'behind' | 'lost'; readonly sinceMs: number }

/** Whether the node has lacked the API server for so long that others should announce in its place. */
export interface Freshness {
  readonly isOutdated: boolean
  /** When that changes, if the facts stay as they are. */
  readonly untilMs?: number
}

export type Routers =
  | { readonly at: 'connected' | 'lost' }
  | { readonly at: 'back'; readonly sinceMs: number; readonly hasCaughtUp: boolean }

export interface HoldDown {
  /** `away`: the others have taken its addresses. `settling`: it is not held, and not yet a reason to hold others. */
  readonly at: 'off' | 'away' | 'held' | 'settling' | 'stable'
  /** The current period, or the last one. */
  readonly sinceMs: number
  readonly untilMs: number
  readonly factor: number
  /** The period began when it found other speakers again. */
  readonly wasAway?: boolean
  /** Since when it has reached no more than one other speaker. */
  readonly pairSinceMs?: number | undefined
  /** When it last lost all other speakers, only one had been left for a while. */
  readonly wasPair?: boolean
  /** Each interface of the advertisements that has been usable, and whether it is now. */
  readonly interfaces: ReadonlyMap<string, boolean>
}

/** The parts change independently: a speaker can lose the API server while it is held. */
export interface State {
  readonly phase: Phase
  /** It became active together with others, so nobody has answered for its addresses. */
  readonly isColdStart: boolean
  readonly contact: Contact
  readonly losses: Losses
  /** Links on which it only listens, and until when at the latest. */
  readonly paused: ReadonlyMap<string, number>
  /** Until when it tells the others that its link is back, unless its watches catch up before. */
  readonly returningUntilMs?: number
  readonly api: Api
  readonly freshness: Freshness
  /** When it last reopened the watches only to rule out that they have missed a change. */
  readonly verifiedMs: number
  /** Until then, a pause does not reopen the watches. */
  readonly restUntilMs: number
  readonly routers: Routers
  readonly holdDown: HoldDown
  readonly reannouncement?: { readonly dueMs: number; readonly latestMs: number; readonly isForAll: boolean }
}

export const INITIAL: State = {
  phase: { at: 'joining' },
  isColdStart: false,
  contact: { at: 'connected' },
  losses: { missed: 0, sinceMs: -Infinity, earlier: 0, isMinority: false },
  paused: new Map(),
  api: { at: 'current' },
  freshness: { isOutdated: false },
  verifiedMs: -Infinity,
  restUntilMs: -Infinity,
  routers: { at: 'connected' },
  holdDown: { at: 'off', sinceMs: -Infinity, untilMs: -Infinity, factor: 1, interfaces: new Map() },
}
