import { formatPrefix, type Prefix } from '../../../core/ip/index.ts'
import type { Logger } from '../../../ports/index.ts'
import {
  type Agreed,
  type CloseReason,
  describeClose,
  type SessionStatus,
  totalMessages,
} from '../../../protocols/bgp/index.ts'
import type { SessionCause } from '../../../speaker-api/index.ts'
import { isSame } from './changes.ts'
import { SessionMetrics } from './metrics.ts'
import { causeIn } from './notified-cause.ts'
import type { PeerContext } from './peer-context.ts'
import { BgpReporter } from './reporter.ts'
import { SessionHistory } from './session-history.ts'
import { type AddressedPeer, peerText, targetOf } from './settings.ts'
import { isSilence, SignatureWatch, signatureNote } from './signatures.ts'

/** At most so many prefixes that cannot be sent are logged by name. */
const LOGGED_PREFIXES = 10

export interface Unsent {
  readonly prefix: Prefix
  readonly why: string
}

/** What only native mode knows of a session: its counters, failed attempts, and why it last ended. */
export class SessionReport {
  readonly history: SessionHistory
  readonly metrics: SessionMetrics
  readonly #context: PeerContext
  readonly #reporter: BgpReporter
  readonly #signatures: SignatureWatch
  #peer: AddressedPeer
  #log: Logger
  #closedFor: string | undefined
  /** The last NOTIFICATION since the session was established. Routers close new connections for a while after one. */
  #notification: string | undefined
  #notifiedBy: 'router' | 'node' | undefined
  #cause: SessionCause | undefined

  constructor(peer: AddressedPeer, context: PeerContext) {
    this.history = new SessionHistory(context.clock)
    this.#context = context
    this.#reporter = new BgpReporter(context)
    this.#peer = peer
    this.#log = this.#reporter.logOf(peer)
    this.#signatures = new SignatureWatch(context.streams)
    this.metrics = new SessionMetrics(context.metrics, peer, context.sharers)
  }

  /** Why the last attempt or session ended, as text. */
  get closedFor(): string | undefined {
    return this.#closedFor
  }

  get cause(): SessionCause | undefined {
    return this.#cause
  }

  /** The NOTIFICATION that `cause` comes from. */
  get refusal(): string | undefined {
    return isNotified(this.#cause) ? this.#notification : undefined
  }

  get notifiedBy(): 'router' | 'node' | undefined {
    return this.#notifiedBy
  }

  /** The BGPPeer has changed and the session continues. */
  changed(peer: AddressedPeer): void {
    if (!isSame(targetOf(peer), targetOf(this.#peer))) this.history.changed()
    this.#peer = peer
    this.#log = this.#reporter.logOf(peer)
  }

  /** To be called from time to time: message counters change without an event. */
  lookAt(status: SessionStatus): void {
    this.metrics.show(status)
    this.#signatures.received(totalMessages(status.received))
    if (this.#peer.passive && status.state === 'active') this.#logRejectedSignatures()
  }

  established({ holdMs, families, peerAsn, longLived, wire }: Agreed, status: SessionStatus): void {
    const { local } = status
    this.#notification = undefined
    this.#cause = undefined
    this.history.established()
    this.#log.recovered({})
    this.#reporter.up(this.#peer, {
      holdTime: holdMs / 1000,
      families,
      peerASN: peerAsn,
      ...(this.#peer.longLivedStaleSeconds !== undefined && { longLived: longLived !== undefined }),
      ...(this.#peer.maxPaths !== undefined && { addPath: wire.addPath }),
      ...(local && { localAddress: peerText({ address: local.address }) }),
    })
    this.metrics.established(this.#context.clock.now())
    this.metrics.show(status)
  }

  closed(reason: CloseReason, established: boolean, status: SessionStatus): void {
    this.metrics.show(status)
    const isUnexplained = isSilence(reason) || reason.kind === 'liveness lost'
    const isMissigned = isUnexplained && this.#signatures.hasOtherKey(targetOf(this.#peer))
    const why = this.#describe(reason)
    this.#closedFor = why
    this.#cause = isMissigned ? 'badSignature' : causeOf(reason, established, this.#cause)
    if (isMissigned || reason.kind === 'error' || reason.kind === 'notification received') {
      this.#notification = why
      this.#notifiedBy = reason.kind === 'notification received' ? 'router' : 'node'
    }
    if (reason.kind === 'notification received')
      this.#log.error({ event: 'peerNotification', error: why, msg: 'peer sent notification, closing session' })
    if (established) {
      this.history.ended(reason, why)
      this.metrics.flapped()
      if (reason.kind === 'stopped') this.#reporter.stopped(this.#peer, why)
      else this.#reporter.down(this.#peer, why)
    } else if (reason.kind !== 'stopped' && reason.kind !== 'collision lost')
      this.#log.error({ op: 'connect', error: why, msg: 'failed to connect to peer' })
  }

  /** Malformed UPDATEs that did not end the session (RFC 7606). */
  malformed(faults: readonly { readonly message: string }[]): void {
    this.#log.debug(() => ({ event: 'malformedUpdate', faults: faults.map(one => one.message) }))
  }

  /** Logs prefixes that the peer should get but that cannot be sent in this session. */
  unsent(all: readonly Unsent[]): void {
    const msg = 'failed to send BGP update'
    for (const { prefix, why } of all.slice(0, LOGGED_PREFIXES))
      this.#log.error({ op: 'sendUpdate', prefix: formatPrefix(prefix), error: why, msg })
    if (all.length > LOGGED_PREFIXES)
      this.#log.error({ op: 'sendUpdate', error: `${all.length} prefixes in total`, msg })
  }

  /**
   * While we only listen, a router with another password never causes a failed attempt, so rejected signatures are
   * logged here.
   */
  #logRejectedSignatures(): void {
    const rejected = this.#signatures.take(targetOf(this.#peer))
    if (rejected === undefined) return
    this.#closedFor = rejected
    this.#log.error({ op: 'accept', error: rejected, msg: 'failed to connect to peer' })
  }

  #describe(reason: CloseReason): string {
    const text = describeClose(reason)
    const note = signatureNote(reason, targetOf(this.#peer), this.#signatures)
    if (note !== undefined) return `${text}: ${note}`
    const earlier = reason.kind === 'transport' ? this.#notification : undefined
    return earlier === undefined ? text : `${text}; before that: ${earlier}`
  }
}

/** What a NOTIFICATION has said stays the cause while the router closes, refuses or ignores later connections. */
function causeOf(
  reason: CloseReason,
  established: boolean,
  before: SessionCause | undefined,
): SessionCause | undefined {
  if (reason.kind === 'error' && reason.error.code === 'HOLD_TIMER_EXPIRED')
    return established ? undefined : 'openUnanswered'
  if (reason.kind === 'error') return REFUSED_HERE[reason.error.code]
  if (reason.kind === 'notification received') return causeIn(reason.notification)
  if (isNotified(before)) return before
  return reason.kind === 'transport' ? NOT_CONNECTED[reason.code ?? ''] : undefined
}

const REFUSED_HERE: Readonly<Record<string, SessionCause>> = {
  BAD_PEER_AS: 'badPeerAs',
  BAD_BGP_IDENTIFIER: 'badIdentifier',
  UNSUPPORTED_CAPABILITY: 'noCommonFamily',
  ROLE_MISMATCH: 'roleMismatch',
}

const NOT_CONNECTED: Readonly<Record<string, SessionCause>> = {
  ECONNREFUSED: 'connectionRefused',
  ENODEV: 'deviceMissing',
}

function isNotified(cause: SessionCause | undefined): boolean {
  return cause !== undefined && !Object.values(NOT_CONNECTED).includes(cause)
}
