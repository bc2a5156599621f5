/** Handles each frame that arrives: answers a request, counts what is ignored, and reports a claim of another host. */
import { macFromBytes } from '../../core/ip/index.ts'
import type { Link } from '../../ports/index.ts'
import { type AnnouncedOn, isUnicast } from '../ethernet/index.ts'
import type { TakeoverCoordinator } from '../quiet-takeover/index.ts'
import { COUNTERS, RECEIVED, SENT } from './counters.ts'
import type { OpenInterface } from './open-interface.ts'
import type { NeighborResponderOptions } from './options.ts'
import { ReplyQuota } from './reply-quota.ts'

interface ReceiverOptions<K, L extends Link>
  extends Pick<NeighborResponderOptions<K, L>, 'protocol' | 'counts' | 'report' | 'newOwnerHeard' | 'verbose'> {
  readonly addresses: ReadonlyMap<K, AnnouncedOn>
  readonly takeovers: TakeoverCoordinator<K>
  readonly isOwnMac: (mac: string | undefined) => boolean
}

/** Requests that are read this soon after a pause have waited in the socket. */
const BACKLOG_MS = 50

export class Receiver<K, L extends Link> {
  readonly #options: ReceiverOptions<K, L>
  readonly #quota = new ReplyQuota()
  #nowMs = 0
  #backlogEndMs = -Infinity

  constructor(options: ReceiverOptions<K, L>) {
    this.#options = options
  }

  setTime(nowMs: number): void {
    this.#nowMs = nowMs
    this.#quota.setTime(nowMs)
  }

  /** The requests that wait in the sockets are too old for an answer. Claims among them still count. */
  dropBacklog(): void {
    this.#backlogEndMs = this.#nowMs + BACKLOG_MS
  }

  receive(index: number, on: OpenInterface<L>, frame: Uint8Array, length: number): void {
    const { protocol, addresses, takeovers } = this.#options
    const { handedOver } = takeovers
    if (handedOver.size > 0) this.#listenForNewOwner(index, on, frame, length)
    let verdict = protocol.answer(frame, length, on, addresses)
    if (verdict === 'notAnnounced' && handedOver.size > 0) verdict = protocol.answer(frame, length, on, handedOver)
    if (verdict === 'answer' && this.#nowMs < this.#backlogEndMs) verdict = 'missed'
    if (verdict === 'answer' && !this.#quota.take(frame)) verdict = 'rateLimited'
    const isAnswered = verdict === 'answer'
    // Takeover requests are unicast. Without a takeover under way, broadcast requests need no second look.
    const mayConcernTakeover = takeovers.isActive || isUnicast(frame)
    if (mayConcernTakeover && takeovers.receive(index, frame, length, isAnswered)) return
    if (isAnswered) this.#answer(index, on, frame, length)
    else this.#ignore(on, frame, length, verdict)
    if (protocol.claimed(frame, length, addresses) !== undefined) this.#reportConflict(frame, length, on)
  }

  #listenForNewOwner(index: number, on: OpenInterface<L>, frame: Uint8Array, length: number): void {
    const { protocol, takeovers, isOwnMac, newOwnerHeard } = this.#options
    const address = protocol.claimed(frame, length, takeovers.handedOver)
    if (address === undefined || isOwnMac(macFromBytes(frame, 6))) return
    const hasMovedClients = takeovers.newOwnerHeard(index, address, !isUnicast(frame))
    if (hasMovedClients) newOwnerHeard?.({ address, interface: on.name })
  }

  #answer(index: number, on: OpenInterface<L>, request: Uint8Array, length: number): void {
    const { protocol, counts, addresses } = this.#options
    const slot = addresses.get(protocol.requested)?.slot // an address that was given up has none any more
    const isSent = this.#sendReply(index, on, request, length)
    if (slot === undefined) return
    counts[COUNTERS * slot + RECEIVED]!++
    if (isSent) counts[COUNTERS * slot + SENT]!++
  }

  #ignore(on: OpenInterface<L>, frame: Uint8Array, length: number, reason: string): void {
    on.ignore(reason)
    const { protocol, report, verbose } = this.#options
    if (reason === 'notMatchInterface' && verbose)
      report({ kind: 'ignored', packet: protocol.describe(frame, length, on, 'requested') })
  }

  #sendReply(index: number, on: OpenInterface<L>, request: Uint8Array, length: number): boolean {
    const { protocol, report, verbose, takeovers } = this.#options
    try {
      // A host that asks this node alone uses it already.
      const interim = isUnicast(request) ? undefined : takeovers.interimReplies(index, request, length, this.#nowMs)
      if (interim === undefined) on.link.send(protocol.reply)
      else for (const reply of interim) on.link.send(reply)
      if (verbose) report({ kind: 'answered', packet: protocol.describe(request, length, on, 'requested') })
      return true
    } catch (error) {
      const packet = protocol.describe(request, length, on, 'requested')
      report({ kind: 'replyFailed', packet, error: error as Error })
      return false
    }
  }

  /** Interfaces of this node on one segment receive each other's frames: those are no conflict. */
  #reportConflict(frame: Uint8Array, length: number, on: OpenInterface<L>): void {
    const { protocol, report, isOwnMac } = this.#options
    const packet = protocol.describe(frame, length, on, 'claimed')
    const source = macFromBytes(frame, 6)
    if (isOwnMac(packet.senderMAC) || isOwnMac(source)) return
    report({ kind: 'conflict', packet })
  }
}
