import { type DirectEvidence, type SpeakerStatus, STARTING } from '../../ports/index.ts'
import { changesUnheard, evidenceOf } from './evidence.ts'
import type { Heartbeat } from './packet.ts'
import {
  afterPacket,
  afterSilence,
  changesEvidence,
  expectedFromNow,
  isGone,
  limitsOf,
  nextCheckMs,
  overdueAtMs,
  type Peer,
  requestMs,
  timingFor,
} from './peer.ts'
import { changesIndex, indexPeers, type PeerIndex } from './peer-index.ts'
import { ringChecksum } from './ring.ts'
import { Schedule } from './schedule.ts'
import { blockedMs, DEFAULT_TIMING, decayed, longestGap, roundOf, type Timing } from './timing.ts'

export interface PeerTableOptions {
  readonly node: string
  /** Random, 64 bits, not 0. */
  readonly boot: bigint
  /** Whether packets carry an HMAC. If not, only those from discovered addresses are accepted. */
  readonly authenticated: boolean
  readonly timing?: Timing
  /** Most peers kept, apart from discovered ones. */
  readonly maxPeers?: number
}

export type Effect =
  | { readonly kind: 'send'; readonly to: string; readonly packet: Heartbeat }
  | { readonly kind: 'refused'; readonly code: RefusalCode; readonly node: string; readonly from: string }

/** OWN_NAME: another speaker uses this node's name. */
export type RefusalCode = 'OWN_NAME' | 'UNKNOWN_SOURCE' | 'REPLAYED' | 'TOO_MANY_PEERS'

/** All peers and their state. The driver passes in packets and ticks, and performs the returned effects. */
export class PeerTable {
  readonly #options: Required<PeerTableOptions>
  readonly #peers = new Map<string, Peer>()
  /** The peers that a tick looks at: all but the live ones from which nothing is expected. */
  readonly #watched = new Map<string, Peer>()
  readonly #schedule: Schedule
  #discovered: ReadonlySet<string> = new Set()
  /** Undefined until it is computed again. */
  #cachedIndex: PeerIndex | undefined
  #sequence = 0
  #status = STARTING
  #changes = 0
  /** Something has changed that every speaker must check or learn. */
  #needsAlert = true
  #nextRequestMs = Number.POSITIVE_INFINITY
  /** When to report newly missing nodes to every peer: at most once in half an interval. */
  #reportDueMs = Number.POSITIVE_INFINITY
  #reportedMs = Number.NEGATIVE_INFINITY
  /** When the next peer would reach a limit of silence. */
  #checkMs = Number.POSITIVE_INFINITY
  /** The longest recent time that this node was blocked, and when. */
  #blocked = { ms: 0, atMs: 0 }

  constructor(options: PeerTableOptions, nowMs: number) {
    this.#options = { timing: DEFAULT_TIMING, maxPeers: 1024, ...options }
    this.#schedule = new Schedule(this.#options.timing, Number(BigInt.asUintN(32, options.boot)), nowMs)
  }

  evidence(): Map<string, DirectEvidence> {
    return evidenceOf(this.#peers, this.#options.node)
  }

  /** By node. */
  get all(): ReadonlyMap<string, Peer> {
    return this.#peers
  }

  /** The suspect and the dead peers, as long as their address is still theirs. */
  silent(): Peer[] {
    const silent = [...this.#watched.values()].filter(({ state }) => state === 'suspect' || state === 'dead')
    return silent.filter(({ node }) => !this.#index.replaced.has(node))
  }

  /** Increases with each change of the evidence. */
  get changes(): number {
    return this.#changes
  }

  /** When `tick` is due, monotonic milliseconds. */
  get nextMs(): number {
    return Math.min(this.#schedule.nextMs, this.#checkMs, this.#nextRequestMs, this.#reportDueMs)
  }

  /** Whether the address was discovered or is that of a peer. */
  knows(address: string): boolean {
    return this.#index.boots.has(address)
  }

  /** Sets the addresses of the other speakers' nodes. New ones get a packet at once. */
  discover(addresses: ReadonlySet<string>): Effect[] {
    const fresh = [...addresses].filter(address => !this.#discovered.has(address))
    this.#discovered = addresses
    this.#cachedIndex = undefined
    return fresh.map(address => this.#send(address, { receiverBoot: 0n }))
  }

  /** Sends the new status to every peer at once. */
  setStatus(status: SpeakerStatus): Effect[] {
    this.#status = status
    this.#needsAlert = true
    return this.sendToAll()
  }

  leave(): Effect[] {
    return this.sendToAll({ leaving: true })
  }

  sendToAll(flags: Partial<Heartbeat> = {}): Effect[] {
    return [...this.#index.boots.keys()].map(to => this.#send(to, flags))
  }

  receive(packet: Heartbeat, from: string, nowMs: number): Effect[] {
    const { node, boot } = this.#options
    if (packet.node === node) return packet.boot === boot ? [] : [refused('OWN_NAME', packet, from)]
    if (!this.#options.authenticated && !this.#discovered.has(from)) return [refused('UNKNOWN_SOURCE', packet, from)]
    const before = this.#peers.get(packet.node)
    // A packet with an unknown boot number must echo this speaker's number. A recorded packet cannot.
    if (packet.boot !== before?.boot && packet.receiverBoot !== boot)
      return packet.leaving ? [] : [this.#send(from, { receiverBoot: packet.boot, respond: true })]
    if (before === undefined && this.#isFull(from)) return [refused('TOO_MANY_PEERS', packet, from)]
    const after = afterPacket(before, packet, from, nowMs)
    if (after === undefined) return [refused('REPLAYED', packet, from)]
    this.#replace(before, after)
    this.#chooseRingOrMesh(packet, nowMs)
    return packet.respond ? [this.#send(from, { receiverBoot: packet.boot })] : []
  }

  tick(nowMs: number): Effect[] {
    this.#excludeBlockedTime(nowMs)
    this.#checkMs = this.#checkSilence(nowMs)
    if (this.#needsAlert) this.#useMesh(nowMs)
    const effects = this.#sendDue(nowMs)
    return nowMs < this.#nextRequestMs ? effects : [...effects, ...this.#requestAnswers(nowMs)]
  }

  /**
   * If speakers disagree about the ring, some node may be watched by nobody. So a different checksum starts the mesh.
   */
  #chooseRingOrMesh({ ring, sequence, alert, missing, toSuccessor, intervalMs }: Heartbeat, nowMs: number): void {
    this.#needsAlert ||= ring !== ringChecksum(this.#index.ring, sequence)
    if (this.#needsAlert || alert) {
      this.#useMesh(nowMs)
      for (const node of missing) this.#checkReported(node, nowMs)
    } else if (toSuccessor) {
      this.#schedule.heardPredecessor(this.#index, intervalMs, nowMs)
      this.#checkMs = Math.min(this.#checkMs, nowMs) // a tick now cancels the wake-up for this packet's deadline
    }
  }

  /** Expects packets from all peers, because a node may have failed together with its successor. */
  #useMesh(nowMs: number): void {
    const count = Math.max(this.#peers.size, this.#discovered.size)
    if (this.#needsAlert) this.#schedule.alert(count, nowMs)
    else this.#schedule.useMesh(count, nowMs)
    this.#needsAlert = false
    if (this.#watched.size === this.#peers.size) return
    const { roundMs } = roundOf(count, this.#options.timing)
    for (const peer of this.#peers.values())
      if (!this.#watched.has(peer.node)) this.#store(expectedFromNow(peer, 'alerted', roundMs, nowMs))
  }

  /**
   * A node that another speaker misses is probed at once, unless this speaker has been waiting for its packets anyway.
   */
  #checkReported(node: string, nowMs: number): void {
    const peer = this.#peers.get(node)
    if (peer?.expected !== 'alerted' || peer.state !== 'alive') return
    this.#store(expectedFromNow(peer, 'reported', peer.intervalMs, nowMs))
    this.#checkMs = Math.min(this.#checkMs, nowMs)
  }

  /** A late tick means that this node was blocked. That time does not count as silence of the peers. */
  #excludeBlockedTime(nowMs: number): void {
    const blocked = blockedMs(nowMs - this.nextMs, this.#options.timing)
    if (blocked === 0) return
    this.#blocked = { ms: longestGap(this.#blockedMs(nowMs), blocked), atMs: nowMs }
    for (const peer of this.#watched.values())
      this.#store({ ...peer, heardMs: Math.min(nowMs, peer.heardMs + blocked) })
  }

  #blockedMs(nowMs: number): number {
    return decayed(this.#blocked.ms, nowMs - this.#blocked.atMs)
  }

  /** Updates each peer's state. Returns when the next peer would reach a limit. */
  #checkSilence(nowMs: number): number {
    let checkMs = Number.POSITIVE_INFINITY
    for (const peer of this.#watched.values()) {
      if (isGone(peer)) {
        this.#forget(peer, nowMs)
        continue
      }
      const timing = timingFor(peer, this.#options.timing)
      const soonestMs = peer.heardMs + timing.suspectAfterMs
      if (peer.expected === 'mesh' && peer.state === 'alive' && nowMs < soonestMs) {
        checkMs = Math.min(checkMs, soonestMs) // no limit is shorter
        continue
      }
      const limits = limitsOf(peer, this.#blockedMs(nowMs), nowMs, timing)
      let after = afterSilence(peer, nowMs, limits)
      if (nowMs >= overdueAtMs(after, limits, timing)) after = { ...after, isOverdue: true }
      if (after !== peer) this.#changed(peer, after, nowMs)
      checkMs = Math.min(checkMs, Math.max(nowMs + 1, nextCheckMs(after, limits)), overdueAtMs(after, limits, timing))
    }
    return checkMs
  }

  #changed(before: Peer, after: Peer, nowMs: number): void {
    if (after.state === 'suspect' && before.state === 'alive') this.#nextRequestMs = nowMs
    // The alert starts the mesh, in which every speaker notices the silence itself. Reporting the node as missing would
    // make them declare it dead too early.
    if (after.isOverdue && !before.isOverdue) this.#needsAlert = true
    if (after.isMissing && !before.isMissing)
      this.#reportDueMs = Math.max(nowMs, this.#reportedMs + this.#options.timing.intervalMs / 2)
    this.#replace(before, after)
  }

  #forget({ node, address, heardMs }: Peer, nowMs: number): void {
    if (nowMs - heardMs < this.#options.timing.forgetAfterMs) return
    if (this.#discovered.has(address) && !this.#index.replaced.has(node)) return
    this.#peers.delete(node)
    this.#watched.delete(node)
    this.#cachedIndex = undefined
    this.#changes++
  }

  /** Asks suspects for an answer, again and again. */
  #requestAnswers(nowMs: number): Effect[] {
    const { timing } = this.#options
    const suspects = this.#suspects()
    this.#nextRequestMs = nowMs + Math.min(...suspects.map(peer => requestMs(peer, timing))) // never, without suspects
    return suspects.map(({ address, boot }) => this.#send(address, { receiverBoot: boot, respond: true }))
  }

  #suspects(): Peer[] {
    return [...this.#watched.values()].filter(({ state }) => state === 'suspect')
  }

  #replace(before: Peer | undefined, after: Peer): void {
    this.#store(after)
    if (changesEvidence(before, after)) this.#changes++
    if (!changesIndex(before, after)) return
    this.#cachedIndex = undefined
    this.#needsAlert = true
  }

  #store(peer: Peer): void {
    const before = this.#peers.get(peer.node)
    if (before !== undefined && changesUnheard(before, peer, this.#peers)) this.#changes++
    this.#peers.set(peer.node, peer)
    if (peer.expected === 'nothing' && !isGone(peer)) this.#watched.delete(peer.node)
    else this.#watched.set(peer.node, peer)
  }

  get #index(): PeerIndex {
    this.#cachedIndex ??= indexPeers(this.#options.node, [...this.#peers.values()], this.#discovered)
    return this.#cachedIndex
  }

  #sendDue(nowMs: number): Effect[] {
    if (nowMs >= this.#reportDueMs) {
      this.#reportDueMs = Number.POSITIVE_INFINITY
      this.#reportedMs = nowMs
      return this.sendToAll()
    }
    if (nowMs < this.#schedule.nextMs) return []
    const due = this.#schedule.take(this.#index, nowMs)
    if (this.#schedule.isRing) return due.map(to => this.#send(to))
    const asked = new Set(this.#suspects().map(({ address }) => address)) // `#requestAnswers` sends to these
    return due.filter(to => !asked.has(to)).map(to => this.#send(to))
  }

  #send(to: string, flags?: Partial<Heartbeat>): Effect {
    const index = this.#index
    const packet: Heartbeat = {
      node: this.#options.node,
      boot: this.#options.boot,
      receiverBoot: index.boots.get(to) ?? 0n,
      sequence: ++this.#sequence,
      joining: this.#status.joining,
      held: this.#status.held === true,
      interfaces: this.#status.interfaces,
      report: this.#status.report,
      leaving: false,
      respond: false,
      intervalMs: this.#schedule.intervalFor(to, index),
      missing: index.missing,
      ring: ringChecksum(index.ring, this.#sequence),
      alert: this.#schedule.isAlerting,
      toSuccessor: this.#schedule.isRing && to === index.successorAddress,
    }
    return { kind: 'send', to, packet: flags === undefined ? packet : { ...packet, ...flags } }
  }

  #isFull(from: string): boolean {
    return this.#peers.size >= this.#options.maxPeers && !this.#discovered.has(from)
  }
}

function refused(code: RefusalCode, { node }: Heartbeat, from: string): Effect {
  return { kind: 'refused', code, node, from }
}
