/** The states, events and effects of a DHCP client: RFC 2131 figure 5. Times are monotonic milliseconds. */
import type { Binding, LeaseProblem } from '../../core/dhcp/index.ts'
import type { Address, Mac } from '../../core/ip/index.ts'
import type { Random } from '../../ports/index.ts'
import type { Destination } from './frame.ts'
import type { Message } from './message.ts'

/** An address, and the server that it comes from. */
export type Offer = Pick<Binding, 'address' | 'server' | 'serverMac'>

interface Timed {
  /** When the event `timeout` is due. */
  readonly timeoutAt: number
}

interface Acquiring extends Timed {
  /** Answers that led to no lease. The pause before the next attempt grows with them. */
  readonly failures: number
}

interface Exchange {
  readonly xid: number
  /** When its first message was sent. */
  readonly startedAt: number
  /** As in its last message. */
  readonly secs: number
}

export type Idle = { readonly at: 'idle' }
/** Waits before the next DHCPDISCOVER. */
export type Init = Acquiring & { readonly at: 'init' }
export type Selecting = Acquiring &
  Exchange & {
    readonly at: 'selecting'
    /** Earlier discovers in a row that got no answer. */
    readonly unanswered: number
    /** Why the last offer was not taken. */
    readonly refused?: LeaseProblem
  }
export type Requesting = Acquiring & {
  readonly at: 'requesting'
  readonly xid: number
  readonly secs: number
  readonly offer: Offer
  readonly sentAt: number
  readonly requests: number
}
/** Asks by ARP whether another host has the address. */
export type Checking = Acquiring & { readonly at: 'checking'; readonly binding: Binding; readonly probes: number }
export type Bound = Timed & { readonly at: 'bound'; readonly binding: Binding }
/** RENEWING and, after T2, REBINDING. */
export type Renewing = Timed &
  Exchange & {
    readonly at: 'renewing'
    readonly binding: Binding
    /** Of the last DHCPREQUEST. */
    readonly sentAt: number
    /** The last message. A rebinding is a renewal after T2, and a selection answers an offer. */
    readonly last: 'renewal' | 'rebinding' | 'discover' | 'selection'
  }

export type State = Idle | Init | Selecting | Requesting | Checking | Bound | Renewing

export const IDLE: Idle = { at: 'idle' }

export type Event =
  /** Get a new lease. */
  | { readonly kind: 'start' }
  /** Go on with a lease that another node or an earlier process got. */
  | { readonly kind: 'adopt'; readonly binding: Binding }
  | { readonly kind: 'timeout' }
  /** The last message or probe has left, after waiting for its turn. No timeout is due before that. */
  | { readonly kind: 'sent'; readonly waitedMs: number }
  | { readonly kind: 'message'; readonly message: Message; readonly source: Mac }
  /** Another host has sent ARP from the address. */
  | { readonly kind: 'claimed'; readonly address: Address; readonly by: Mac }
  | { readonly kind: 'release' }

export type Effect =
  /** Without `to` it is a broadcast. */
  | { readonly kind: 'send'; readonly message: Message; readonly to?: Destination }
  | { readonly kind: 'probe'; readonly address: Address }
  | { readonly kind: 'acquired' | 'renewed'; readonly binding: Binding }
  | { readonly kind: 'lost'; readonly binding: Binding; readonly problem: LeaseProblem }
  /** There is no lease yet, and the client goes on trying. */
  | { readonly kind: 'failed'; readonly problem: LeaseProblem }

export type Step = readonly [State, readonly Effect[]]

export interface Context {
  readonly now: number
  readonly random: Pick<Random, 'next'>
  readonly client: { readonly clientId: string; readonly hostName: string; readonly mac: Mac }
  /** Why an address must not be taken. */
  objection(address: Address): LeaseProblem | undefined
  /** The address to suggest to the server. `refused`: why its last offer was not taken. */
  suggestion(refused: LeaseProblem['reason'] | undefined): Address | undefined
}

export function newXid({ random }: Context): number {
  return Math.floor(random.next() * 2 ** 32)
}

type Details = Pick<Message, 'secs' | 'requestedAddress' | 'server'>

/** A message that the server answers. Its answer must be a broadcast: no interface has the address, or even the MAC. */
export function sendRequest(type: 'discover' | 'request', xid: number, details: Details, { client }: Context): Effect {
  return { kind: 'send', message: { type, xid, broadcast: true, ...client, ...details } }
}
