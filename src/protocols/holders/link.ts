/**
 * This node on one link, in one IP family: sends its claims, and follows those of the others. The caller ends a period
 * every `PERIOD_MS`, and ticks only while `needsTicks` is true.
 */
import { type Address, sameAddress } from '../../core/ip/index.ts'
import { routesOf } from './chain.ts'
import { encodeClaims, encodeEcho, headerOf, type Message, type ProbeSource } from './message.ts'
import { Peer, TICK_MS } from './peer.ts'

export interface HolderLinkOptions {
  readonly index: number
  /** The source of this node's messages. */
  readonly own: Address
  /** Claims of other addresses are ignored: they belong to another cluster. */
  readonly isService: (address: Address) => boolean
  /** Whether a client has begun a connection, or sent a packet of an unknown one, within the last `EVIDENCE_MS`. */
  readonly hasClients: () => boolean
  /** Without `to`, to all hosts of the link and to this one. */
  readonly send: (message: Uint8Array, to?: Address) => void
}

/**
 * For this long, an echo or a client's packet shows that this node's link works. The time is shorter than the silence
 * that ends a holder, so nothing from before an outage counts by then.
 */
export const EVIDENCE_MS = 8000

/** A holder sends its claims unasked once in this time. The other nodes expect them at this rate. */
export const PERIOD_MS = 10_000
/** A node without connections sends claims only to see whether its firewall lets them in. */
const IDLE_PERIODS = 6
/** Even an idle node has sent claims twice in this time. */
const MAX_PERIODS_WITHOUT_NEIGHBOR = 2 * IDLE_PERIODS + 1
/** Requests, and the claims that answer them, are sent at most once in so many ticks. */
const REQUEST_TICKS = 4
/** A request leaves in the next tick. Its answers have arrived when this many ticks have passed. */
export const ANSWER_TICKS = REQUEST_TICKS + 2
/** After a change the messages are repeated for so long, because a link may be just coming back. */
const BURST_TICKS = 20
const MAX_UNHEARD_ROUNDS = 20
/** Any host of the link can send claims. */
const MAX_PEERS = 1024

export class HolderLink {
  /** The other node that was heard last. */
  neighbor: Address | undefined
  readonly #options: HolderLinkOptions
  readonly #peers = new Map<bigint, Peer>()
  #held: readonly Address[] = []
  #claims = encodeClaims([])
  #ticks = 0
  #echoTick = -Infinity
  #periods = 0
  /** The period in which a broadcast of another node last arrived. */
  #neighborPeriod = -Infinity
  /** From these ticks on, the next answer and the next request may be sent. */
  #nextAnswerTick = 0
  #nextRequestTick = 0
  /** Up to these ticks, claims and requests are sent without a further reason. */
  #claimsEnd = 0
  #requestsEnd = BURST_TICKS
  /** Up to this tick, there may be holders of which this node has not heard. */
  #listeningEnd = ANSWER_TICKS
  #areClaimsDue = true
  #wasAsked = false
  #unheardRounds = 0
  #hasChanged = false
  #isOutputOpen = true

  constructor(options: HolderLinkOptions) {
    this.#options = options
  }

  /** The node receives no claims, not even its own. */
  get hearsNothing(): boolean {
    return this.#unheardRounds > MAX_UNHEARD_ROUNDS
  }

  /** The node's own broadcasts come back even if the network drops them, so only those of others prove the link. */
  get hearsNeighbor(): boolean {
    return this.#periods - this.#neighborPeriod <= MAX_PERIODS_WITHOUT_NEIGHBOR
  }

  get hasClaims(): boolean {
    return this.#held.length > 0
  }

  /** A holder may be missing from `routes`: its answer to a request or to the first probes has yet to arrive. */
  get isLearning(): boolean {
    return this.#ticks < this.#listeningEnd || this.#hasPeer(peer => peer.isJustFound)
  }

  get hasOverduePeer(): boolean {
    return this.#hasPeer(peer => peer.areClaimsOverdue)
  }

  get needsTicks(): boolean {
    if (this.#areClaimsDue || this.#isTestingFirewall) return true
    const lastTick = Math.max(this.#claimsEnd, this.#requestsEnd, this.#nextAnswerTick, this.#nextRequestTick)
    return this.#ticks < lastTick || this.#hasPeer(peer => peer.needsTicks)
  }

  /** The node's own claims have not come back yet. */
  get #isTestingFirewall(): boolean {
    return this.#unheardRounds > 0 && !this.hearsNothing
  }

  /** Whether the node's firewall lets passed packets out. If not, clients are better off with a reset. */
  get isOutputOpen(): boolean {
    return this.#isOutputOpen
  }

  set isOutputOpen(isOpen: boolean) {
    this.#hasChanged ||= isOpen !== this.#isOutputOpen
    this.#isOutputOpen = isOpen
  }

  peers(state: Peer['state']): Peer[] {
    return [...this.#peers.values()].filter(peer => peer.state === state)
  }

  routes(): ReturnType<typeof routesOf> {
    return routesOf(this.#options.index, this.#options.own, this.#isOutputOpen ? this.peers('reachable') : [])
  }

  /** Whether `routes` may have changed since the last call. */
  takeChange(): boolean {
    const hasChanged = this.#hasChanged
    this.#hasChanged = false
    return hasChanged
  }

  /** The addresses to which this node has connections. */
  hold(addresses: readonly Address[]): void {
    if (addresses.length === this.#held.length && addresses.every((one, at) => sameAddress(one, this.#held[at]!)))
      return
    // Idle nodes send little, so an earlier silence says nothing about the others.
    if (!this.hasClaims) this.#unheardRounds = 0
    const before = new Set(this.#held.map(({ value }) => value))
    const added = addresses.filter(({ value }) => !before.has(value))
    this.#held = addresses
    this.#claims = encodeClaims(addresses)
    this.#claimsEnd = this.#ticks + BURST_TICKS
    // The address may move at any moment, so the others learn of it now. The whole list follows in the next tick.
    if (added.length > 0) for (const message of encodeClaims(added)) this.#options.send(message)
  }

  /** Clients depend on the holders now, so each has to show that it lives. */
  checkHolders(): void {
    for (const peer of this.#peers.values()) peer.expectClaim()
  }

  /** A node has failed or returned, or this one has. So the nodes may have missed or given up each other's claims. */
  exchangeClaims(): void {
    this.checkHolders()
    this.#requestsEnd = this.#ticks + BURST_TICKS
    if (this.hasClaims) this.#claimsEnd = this.#ticks + BURST_TICKS
  }

  /** This node has not heard the link for a while. It asks for all claims at once, and listens for the answers. */
  listenAfterReturn(): void {
    this.exchangeClaims()
    this.#nextRequestTick = this.#ticks
    this.#listeningEnd = this.#ticks + ANSWER_TICKS
  }

  /** Takes over a holder from the previous process. Its own process may be restarting too, and send no claims. */
  restore(holder: Address, address: Address): void {
    this.#update(this.#peers.get(holder.value) ?? this.#add(holder), peer => {
      peer.claimed([address.value])
      peer.echoed('foreign')
      peer.expectClaim()
    })
  }

  /** Passes nothing to the holder until it sends claims again. */
  remove(holder: Address): void {
    if (this.#peers.delete(holder.value)) this.#hasChanged = true
  }

  receive(message: Message, from: Address): void {
    const { own, isService } = this.#options
    this.#unheardRounds = 0
    if (sameAddress(from, own)) return
    this.neighbor = from
    if (message.type !== 'echo') this.#neighborPeriod = this.#periods
    const known = this.#peers.get(from.value)
    if (message.type === 'request') {
      this.#wasAsked = true
      this.#areClaimsDue ||= this.hasClaims
      return
    }
    if (known?.isSilent) this.exchangeClaims()
    if (message.type === 'echo') {
      this.#echoTick = this.#ticks
      if (known !== undefined) this.#update(known, peer => peer.echoed(message.source) && this.#probe(from, 'foreign'))
      return
    }
    const claims = message.addresses.filter(isService).map(({ value }) => value)
    if (known === undefined && (claims.length === 0 || this.#peers.size >= MAX_PEERS)) return
    this.#update(known ?? this.#add(from), peer => peer.claimed(claims))
    if (known === undefined) this.#probe(from, 'own')
  }

  tick(): void {
    const isLinkProven = this.#checkLink()
    for (const peer of this.#peers.values()) {
      this.#update(peer, () => peer.tick(isLinkProven) && this.#probe(peer.address, 'own'))
      if (peer.isGone) this.#peers.delete(peer.address.value)
    }
    const ticks = this.#ticks++
    const isClaimWanted = this.#areClaimsDue || this.#isTestingFirewall
    if (ticks < this.#claimsEnd || (isClaimWanted && ticks >= this.#nextAnswerTick)) {
      this.#areClaimsDue = false
      this.#nextAnswerTick = ticks + REQUEST_TICKS
      this.#sendClaims()
    }
    const isRequestWanted = ticks < this.#requestsEnd || this.#hasPeer(peer => peer.awaitsClaim)
    if (isRequestWanted && ticks >= this.#nextRequestTick) {
      this.#nextRequestTick = ticks + REQUEST_TICKS
      this.#options.send(headerOf('request'))
    }
  }

  endPeriod(): void {
    for (const peer of this.#peers.values()) peer.endPeriod()
    // An idle node answers a request only now. The other node may be starting, and waits to hear a neighbor.
    const isDue = this.#wasAsked || this.hasClaims || this.hearsNothing
    if (++this.#periods % IDLE_PERIODS === 0 || isDue) this.#sendClaims()
  }

  #sendClaims(): void {
    this.#wasAsked = false
    this.#unheardRounds++
    for (const message of this.#claims) this.#options.send(message)
  }

  #hasPeer(matches: (peer: Peer) => boolean): boolean {
    for (const peer of this.#peers.values()) if (matches(peer)) return true
    return false
  }

  /**
   * A node that is cut off finds all others silent. If it gave them up, it would reset their connections at its return.
   * So it needs an echo from some other node, or clients, which are all that the survivor of two nodes has.
   */
  #checkLink(): boolean {
    const sinceEchoMs = (this.#ticks - this.#echoTick) * TICK_MS
    const isAnySilent = this.#hasPeer(peer => peer.isSilent)
    if (isAnySilent && sinceEchoMs >= EVIDENCE_MS / 2 && this.neighbor !== undefined) this.#probe(this.neighbor, 'own')
    return sinceEchoMs < EVIDENCE_MS || (isAnySilent && this.#options.hasClients())
  }

  #probe(to: Address, source: ProbeSource): void {
    const { own, send } = this.#options
    send(encodeEcho(own, source), to)
  }

  #add(address: Address): Peer {
    const peer = new Peer(address)
    this.#peers.set(address.value, peer)
    this.#areClaimsDue ||= this.hasClaims
    return peer
  }

  #update(peer: Peer, change: (peer: Peer) => void): void {
    const { version } = peer
    change(peer)
    this.#hasChanged ||= peer.version !== version
  }
}
