/** Where the clients of one Service send their packets, as far as this node knows, and what can change that. */
import type { ClusterState } from '../../../../core/announcement/index.ts'
import type { Mac } from '../../../../core/ip/index.ts'
import type { Reason } from '../../../../core/reasons/reason.ts'

export type Clients = { readonly at: 'here' } | Moving | WithOwner | Staying

/** Clients are to move to this node. It sends gratuitous packets, and repeats them for two minutes. */
export interface Moving {
  readonly at: 'moving'
  /** `takeover`: they used another node. `rival`: another speaker has claimed the address. `doubt`: one may have. */
  readonly why: 'takeover' | 'rival' | 'doubt'
  readonly sinceMs: number
  readonly repeatedMs: number
}

/** This node does not answer for the Service. */
export interface WithOwner {
  readonly at: 'elsewhere'
  readonly why: 'election'
  /** False if no node has been able to announce the Service, so that no client has to move. */
  readonly hadOwner: boolean
  /** The speakers that were absent already when this node lost the election. Their nodes do not have the clients. */
  readonly absentSpeakers?: ClusterState['absentSpeakers']
}

/** This node suppresses its gratuitous packets, even if it answers. A move would reset the clients' connections. */
export interface Staying {
  readonly at: 'elsewhere'
  readonly why: 'absent speaker' | 'hang' | 'deletion' | 'other host'
  /** Names of nodes, the last owner first, or the MAC of another host. */
  readonly with: readonly string[]
  readonly untilMs: number
  /** For an absent speaker: the MACs that replies name instead of this node's. */
  readonly macs?: readonly Mac[]
  /** For a deletion: the Service's addresses at that time. */
  readonly addresses?: string
}

export const HERE: Clients = { at: 'here' }

export function isStaying(clients: Clients): clients is Staying {
  return clients.at === 'elsewhere' && clients.why !== 'election'
}

/** The nodes that come before this one in the election, and still forward without their speakers. */
export interface AbsentOwners extends Pick<Staying, 'with' | 'untilMs' | 'macs'> {
  /** Those whose speaker has only just stopped, each with the time of that. */
  readonly justStopped: readonly (readonly [node: string, stoppedMs: number])[]
}

/** Why clients may no longer stay. `node` is set if the reason concerns one of several nodes. */
export type End = Reason<string> & { readonly node?: string }

/** A successor is the node that would own the Service without this one, and is as fit for the traffic. */
export type Event =
  | { readonly kind: 'won'; readonly absentOwners?: AbsentOwners; readonly isJoining: boolean }
  | { readonly kind: 'lost'; readonly hasOwner: boolean; readonly absentSpeakers: WithOwner['absentSpeakers'] }
  | { readonly kind: 'node deleted'; readonly successor: string; readonly addresses: string }
  | { readonly kind: 'woke'; readonly successor: string; readonly wokeMs: number }
  | { readonly kind: 'successor elected'; readonly successor: string | undefined; readonly addresses: string }
  | { readonly kind: 'owner failed'; readonly end: Required<Pick<End, 'node'>> & End }
  | { readonly kind: 'members changed'; readonly node: string; readonly hasDied: boolean }
  | { readonly kind: 'speaker claimed'; readonly speaker: string; readonly isFirst: boolean }
  | { readonly kind: 'host claimed'; readonly mac: Mac }
  | { readonly kind: 'announced' | 'withdrawn' | 'announce again' | 'repeated' | 'tick' }

export interface Facts {
  readonly nowMs: number
  /** This node answers for the Service, and goes on doing so. */
  readonly answers: boolean
  /** This node has just woken from a hang. */
  readonly isWaking: boolean
  /** Why this speaker may have missed a change. */
  readonly staleness: Reason | undefined
  /** Another speaker has lost the API server. */
  readonly isAnotherIsolated: () => boolean
  /** How long clients may stay with a successor. */
  readonly successorLimitMs: number
}
