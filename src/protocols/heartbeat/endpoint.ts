import { SourceLimit } from '../../core/collections/source-limit.ts'
import type { DirectEvidence, Hmac, SpeakerStatus } from '../../ports/index.ts'
import { Codec } from './codec.ts'
import { KernelChecks } from './kernel-checks.ts'
import { type Heartbeat, HeartbeatError, type HeartbeatErrorCode } from './packet.ts'
import { type Effect, PeerTable, type RefusalCode } from './peer-table.ts'
import { PingBaseline } from './ping-baseline.ts'
import { DEFAULT_DETECTION_MS, FAST_FAILOVER_TIMING, timingOf } from './timing.ts'

/** Why a packet was refused. */
export type RefusedPacket = HeartbeatErrorCode | RefusalCode | 'RATE_LIMITED'

export interface EndpointOptions {
  readonly node: string
  /** Random 64 bits, not 0. */
  readonly boot: bigint
  /**
   * The first key signs; the others are accepted too, for key changes. Without keys only packets from discovered
   * addresses are accepted.
   */
  readonly hmacs: readonly Hmac[]
  /** Default false. */
  readonly fastFailover?: boolean
  /** Without effect beside `fastFailover`. */
  readonly detectionMs?: number | undefined
  readonly send: (data: Uint8Array, to: string) => void
  /** Sends an ICMP echo request. */
  readonly sendEcho?: (to: string) => void
  readonly refused?: (code: RefusedPacket, from: string, detail: string) => void
}

/**
 * Each known address may send twice as much as a peer with fast failover does in the mesh. All unknown addresses share
 * one such limit. Further packets are dropped before their HMAC is checked.
 */
const LIMIT = { perSecond: 200, burst: 200, most: 4096 }
const UNKNOWN = ''

/** One speaker's heartbeats: bytes in, bytes out. The driver owns the socket and calls `tick` when it is due. */
export class Endpoint {
  readonly #options: EndpointOptions
  readonly #peers: PeerTable
  readonly #kernels: KernelChecks
  readonly #pings: PingBaseline
  /** The changes of the peers that `#kernels` knows. */
  #checkedChanges = 0
  readonly #limit = new SourceLimit(LIMIT)
  #codec: Codec

  constructor(options: EndpointOptions, nowMs: number) {
    this.#options = options
    this.#codec = new Codec(options.hmacs)
    const { node, boot, hmacs, fastFailover, detectionMs = DEFAULT_DETECTION_MS, sendEcho = () => {} } = options
    const timing = fastFailover ? FAST_FAILOVER_TIMING : timingOf(detectionMs)
    this.#kernels = new KernelChecks(timing, sendEcho)
    this.#pings = new PingBaseline(sendEcho)
    this.#peers = new PeerTable({ node, boot, authenticated: hmacs.length > 0, timing }, nowMs)
  }

  evidence(): ReadonlyMap<string, DirectEvidence> {
    const evidence = this.#peers.evidence()
    for (const [node, one] of evidence) Object.assign(one, { answersPing: this.#pings.answers(node) })
    for (const peer of this.#peers.silent()) {
      const one = evidence.get(peer.node)!
      if (this.#kernels.answers(peer.node)) evidence.set(peer.node, { ...one, kernelAnswers: true })
      else if (!one.answersPing && !this.#kernels.wasUnobserved(peer))
        evidence.set(peer.node, { ...one, kernelAnswers: 'unknown' })
    }
    return evidence
  }

  /** Increases with each change of the evidence. */
  get changes(): number {
    return this.#peers.changes + this.#kernels.changes + this.#pings.changes
  }

  /** When `tick` is due, monotonic milliseconds. */
  get nextMs(): number {
    return Math.min(this.#peers.nextMs, this.#kernels.nextMs)
  }

  get expectsEchoReplies(): boolean {
    return this.#kernels.nextMs < Number.POSITIVE_INFINITY || this.#pings.expectsReplies
  }

  /** Applies from the next packet on. */
  set hmacs(hmacs: readonly Hmac[]) {
    this.#codec = new Codec(hmacs)
  }

  receive(data: Uint8Array, from: string, nowMs: number): void {
    const source = this.#peers.knows(from) ? from : UNKNOWN
    if (!this.#limit.pass(source, nowMs)) {
      this.#options.refused?.('RATE_LIMITED', from, 'more packets than a peer sends')
      return
    }
    const packet = this.#decode(data, from)
    if (packet !== undefined) this.#perform(this.#peers.receive(packet, from, nowMs))
  }

  tick(nowMs: number): void {
    this.#kernels.noteDelay(nowMs - this.#peers.nextMs, nowMs)
    this.#perform(this.#peers.tick(nowMs))
    this.#pings.tick(this.#peers.all, nowMs)
    if (this.#checkedChanges === this.#peers.changes && nowMs < this.#kernels.nextMs) return
    this.#checkedChanges = this.#peers.changes
    this.#kernels.tick(this.#peers.silent(), nowMs)
  }

  /** A reply may wait until just before the next `tick`. */
  receiveEchoReply(from: string): void {
    this.#kernels.receiveReply(from, this.#peers.all.size)
    this.#pings.receiveReply(from)
  }

  /** Sets the addresses of the other speakers' nodes. New ones get a packet at once. */
  discover(addresses: ReadonlySet<string>): void {
    this.#perform(this.#peers.discover(addresses))
  }

  /** Sends a packet to every peer at once. */
  sendToAll(): void {
    this.#perform(this.#peers.sendToAll())
  }

  /** Sends the new status to every peer at once. */
  setStatus(status: SpeakerStatus): void {
    this.#perform(this.#peers.setStatus(status))
  }

  /** Tells every peer that this speaker stops. Call it more than once, because UDP loses packets. */
  leave(): void {
    this.#perform(this.#peers.leave())
  }

  #decode(data: Uint8Array, from: string): Heartbeat | undefined {
    try {
      return this.#codec.decode(data)
    } catch (error) {
      if (!(error instanceof HeartbeatError)) throw error
      this.#options.refused?.(error.code, from, error.message)
      return undefined
    }
  }

  #perform(effects: readonly Effect[]): void {
    for (const effect of effects)
      if (effect.kind === 'send') this.#options.send(this.#codec.encode(effect.packet), effect.to)
      else this.#options.refused?.(effect.code, effect.from, `node ${effect.node}`)
  }
}
