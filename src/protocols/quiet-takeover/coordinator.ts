/** Takeovers for one responder (README.md). Turns what the other files decide into frames. */
import type { Mac } from '../../core/ip/index.ts'
import { type AnnouncedOn, type InterfaceIdentity, isUnicast, type NeighborProtocol } from '../ethernet/index.ts'
import type { ForwardingCheckEnd } from './forwarding-check.ts'
import { GratuitousSuppression, type Speakers } from './gratuitous-suppression.ts'
import type { TakeoverMessages } from './messages.ts'
import { AddressRelease } from './release.ts'
import { RepeatedRequests } from './repeated-requests.ts'
import { AddressTakeover, type TakeoverStep } from './takeover.ts'

export interface TakeoverOptions<K> {
  readonly protocol: NeighborProtocol<K>
  readonly messages: TakeoverMessages<K>
  readonly speakers?: Speakers
  /** The responder's table. */
  readonly addresses: ReadonlyMap<K, AnnouncedOn>
  /** Whether a frame to another speaker or its node may be sent on the interface now. The caller then sends it. */
  readonly mayRequest: (link: number) => boolean
  /** The same for a query for the new owner of one of so many addresses. */
  readonly mayQueryOwner: (link: number, handedOver: number) => boolean
  /** Undefined if the interface is gone. */
  readonly interfaceOf: (link: number) => InterfaceIdentity | undefined
  /** A failure does not matter: lost messages are repeated. */
  readonly send: (link: number, frame: Uint8Array) => void
  /** Answers an ordinary request that was kept. */
  readonly answer: (link: number, frame: Uint8Array) => void
  /** Gratuitous packets for the node's former addresses are no longer suppressed on the interface. */
  readonly suppressionEnded: (link: number, node: string, reason: ForwardingCheckEnd, nowMs: number) => void
}

export class TakeoverCoordinator<K> {
  readonly #options: TakeoverOptions<K>
  readonly #suppression: GratuitousSuppression<K>
  readonly #takeover: AddressTakeover<K>
  readonly #release = new AddressRelease<K>()
  readonly #repeated = new RepeatedRequests()

  constructor(options: TakeoverOptions<K>) {
    this.#options = options
    this.#suppression = new GratuitousSuppression(options)
    const locate = (link: number, node: string) => this.#suppression.locate(link, node)
    this.#takeover = new AddressTakeover<K>(locate, options.messages.earlyMs, options.mayRequest)
  }

  /**
   * The own addresses of all previous owners that the table names, for the next change of the table and those after it.
   */
  setPreviousOwners(nodes: ReadonlyMap<string, readonly K[]>): void {
    this.#suppression.setPreviousOwners(nodes)
    if (nodes.size === 0) this.#repeated.clear()
  }

  /** This speaker stops: from now on each address is released to the node that requests it. */
  releaseAll(): void {
    this.#release.releaseAll()
  }

  /** Whether each address has a new owner, as far as this node can know. */
  get hasReleasedAll(): boolean {
    return this.#release.hasReleased(this.#options.addresses.keys())
  }

  /** Whether there is something to `act` on, or every frame received matters. Called once a packet. */
  get isActive(): boolean {
    return this.#suppression.isActive || this.isMoving
  }

  /** Whether an address is being taken over or released. That takes seconds, while suppression lasts for minutes. */
  get isMoving(): boolean {
    return this.#takeover.isActive || this.#release.isActive
  }

  /** Addresses that another node owns now, and that are answered until it is heard. */
  get handedOver(): ReadonlyMap<K, AnnouncedOn> {
    return this.#release.handedOver
  }

  /** The address is new in the table, or is no longer answered at all. */
  forget(key: K): void {
    this.#release.forget(key)
  }

  /** The address has left the table, because another node was elected. It was answered on the `links`. */
  handOver(key: K, address: AnnouncedOn, links: readonly number[], nowMs: number): void {
    this.#release.handOver(key, address, links, nowMs)
  }

  /** Another host has said on the interface that it has an address of `handedOver`. Returns whether that is news. */
  newOwnerHeard(link: number, key: K, isGratuitous: boolean): boolean {
    return this.#release.newOwnerHeard(link, key, isGratuitous)
  }

  /**
   * Whether gratuitous packets for the address are suppressed on the interface. A new address is requested from its
   * former owner.
   */
  suppresses(link: number, key: K, address: AnnouncedOn, isNew: boolean, nowMs: number): boolean {
    const isSuppressed = this.#suppression.suppresses(link, address, nowMs)
    const [formerOwner] = address.previousOwners ?? []
    if (formerOwner === undefined) this.#takeover.finish(link, key)
    else if (isNew) this.#takeover.start(link, key, formerOwner, nowMs)
    return isSuppressed
  }

  /** Whether the node may still forward on some interface. */
  isChecking(node: string): boolean {
    return this.#suppression.isChecking(node)
  }

  /** The MAC that this node names instead of its own, as the interim owner of the address. */
  previousMac(link: number, address: AnnouncedOn | undefined): Mac | undefined {
    return address?.previousMacs?.length ? this.#suppression.previousMac(link, address) : undefined
  }

  /**
   * What replaces the protocol's reply to a broadcast, if this node is the interim owner. A network that filters forged
   * addresses drops the reply with the previous owner's MAC, so a host that asks again also gets this node's.
   */
  interimReplies(link: number, request: Uint8Array, length: number, nowMs: number): Uint8Array[] | undefined {
    if (!this.isActive) return undefined
    const { protocol, messages, addresses, interfaceOf } = this.#options
    const address = addresses.get(protocol.requested) ?? this.handedOver.get(protocol.requested)!
    const mac = this.previousMac(link, address)
    if (mac === undefined) return undefined
    const { ip, senderIP, senderMAC } = protocol.describe(request, length, interfaceOf(link)!, 'requested')
    if (senderMAC === mac) return undefined
    this.#suppression.hasten(link, address)
    const reply = messages.onBehalfOf(mac, protocol.reply)
    const isRepeated = this.#repeated.isRepeated(`${link} ${senderMAC} ${senderIP} ${ip}`, nowMs)
    return isRepeated ? [reply, messages.fallback(protocol.reply)] : [reply]
  }

  /** Ends suppression on the interface. Returns whether gratuitous ARP was suppressed there. */
  endSuppression(link: number): boolean {
    return this.#suppression.end(link)
  }

  /** The address is no longer answered on the interface. */
  remove(link: number, key: K): void {
    this.#takeover.remove(link, key)
  }

  removeInterface(link: number): void {
    this.#takeover.removeInterface(link)
    this.#suppression.removeInterface(link)
  }

  /**
   * Reads a frame that the protocol would answer if `isAnswered`. Answers whether this node is done with it: it is a
   * takeover request or its refusal, the address is not taken over yet, or it was released.
   */
  receive(link: number, frame: Uint8Array, length: number, isAnswered: boolean): boolean {
    if (!isAnswered) return this.#readReply(link, frame, length)
    const { messages } = this.#options
    const { requested } = this.#options.protocol
    const isKept =
      this.#takeover.isActive &&
      this.#takeover.keep(link, requested, frame.subarray(0, length), messages.fingerprint(frame, length))
    return isKept || this.#isReleased(link, requested, frame, length, messages)
  }

  #isReleased(link: number, key: K, frame: Uint8Array, length: number, messages: TakeoverMessages<K>): boolean {
    if (!this.#release.mayRelease(key)) return false
    const request = messages.readRequest(frame, length)
    const asksForOwner = request?.isEarly && !isUnicast(frame)
    if (asksForOwner && this.handedOver.has(key)) return true
    if (request !== undefined && !request.isEarly) {
      if (!this.#options.mayRequest(link)) return true // the new owner retries
      const release = this.#release.release(link, key, request.id)
      this.#send(link, from => messages.release(key, request.from, release, from))
      return true
    }
    if (this.#release.isReleased(link, key)) return true
    if (request === undefined) this.#release.answered(link, key, messages.fingerprint(frame, length))
    return false
  }

  /** The frame may be the reply to a request of this node. Returns true for a refusal, which is no conflict. */
  #readReply(link: number, frame: Uint8Array, length: number): boolean {
    if (!this.#suppression.isActive) return false
    const { protocol, messages } = this.#options
    const release = messages.readRelease(frame, length)
    if (release !== undefined) this.#takeover.released(link, release.key, release.from, release)
    const reply = release === undefined ? protocol.readReply(frame, length) : undefined
    if (reply === undefined) return false
    this.#suppression.heard(link, reply.target, reply.mac)
    return this.#takeover.refused(link, reply.target, reply.mac)
  }

  /** Does what is due, at most `limit` steps of takeovers. */
  act(nowMs: number, limit: number): void {
    for (const step of this.#suppression.take(nowMs))
      if (step.kind === 'request') this.#sendCheck(step.link, step.target, step.mac)
      else this.#options.suppressionEnded(step.link, step.node, step.reason, nowMs)
    for (const step of this.#takeover.take(nowMs, limit)) this.#takeOver(step)
    this.#queryNewOwners(nowMs, limit)
  }

  nextAt(): number | undefined {
    const check = this.#suppression.nextAt()
    const request = this.#takeover.nextAt()
    return check === undefined || request === undefined ? (check ?? request) : Math.min(check, request)
  }

  #queryNewOwners(nowMs: number, limit: number): void {
    const { messages, mayQueryOwner } = this.#options
    const maySend = (link: number) => mayQueryOwner(link, this.handedOver.size)
    for (const { link, key } of this.#release.takeQueries(nowMs, limit, maySend))
      this.#send(link, from => messages.ownerQuery(key, from))
  }

  #sendCheck(link: number, target: K, to: Mac | undefined): void {
    this.#send(link, from => this.#options.protocol.request(target, from, to))
  }

  #takeOver(step: TakeoverStep<K>): void {
    const { messages, answer } = this.#options
    if (step.kind === 'request') {
      this.#send(step.link, from => messages.request(step.key, step.to, step, from))
      return
    }
    for (const frame of step.requests) answer(step.link, frame)
  }

  #send(link: number, frame: (from: InterfaceIdentity) => Uint8Array): void {
    const from = this.#options.interfaceOf(link)
    if (from !== undefined) this.#options.send(link, frame(from))
  }
}
