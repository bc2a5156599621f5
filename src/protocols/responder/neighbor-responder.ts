/**
 * Answers ARP or NDP requests for the announced addresses, on all interfaces of a node, and sends gratuitous packets.
 * It has no loop, clock or socket: the caller brings interfaces, frames and the time.
 */
import { isQueueFull, type Link, type NetworkInterface, type ScanMode } from '../../ports/index.ts'
import { type AnnouncedOn, type InterfaceIdentity, matches } from '../ethernet/index.ts'
import { type ForwardingCheckEnd, TakeoverCoordinator } from '../quiet-takeover/index.ts'
import { COUNTERS, GRATUITOUS } from './counters.ts'
import type { Due } from './gratuitous-schedule.ts'
import { OpenInterface } from './open-interface.ts'
import type { NeighborResponderOptions, Probe } from './options.ts'
import { Outbox } from './outbox.ts'
import { Receiver } from './receiver.ts'
import type { Failure, Ignored } from './responder-events.ts'

/** A scan repeats a request that had to wait within this time. */
const SCAN_RETRY_MS = 100

export class NeighborResponder<K, L extends Link> {
  /** Takes addresses over from other speakers, and releases them to others. */
  readonly takeovers: TakeoverCoordinator<K>
  readonly #options: NeighborResponderOptions<K, L>
  readonly #open = new Map<number, OpenInterface<L>>()
  readonly #outbox: Outbox<K>
  readonly #addresses = new Map<K, AnnouncedOn>()
  readonly #receiver: Receiver<K, L>
  readonly #probes: Probe[] = []
  #interfaces: readonly NetworkInterface[] = []
  #failed = false
  /** When a request of a scan last had to wait for the limit of frames. */
  #scanWaitedMs = -Infinity
  /** At the last call of `setTime`. */
  #nowMs = 0

  constructor(options: NeighborResponderOptions<K, L>) {
    this.#options = options
    const { protocol, refreshMs, framesPerSecond = 0, limitsGratuitous = true, random, speakers } = options
    this.#outbox = new Outbox({
      frames: protocol.frames,
      refreshMs,
      framesPerSecond,
      limitsGratuitous,
      addresses: () => this.#addresses.size,
      random,
    })
    this.takeovers = new TakeoverCoordinator({
      protocol,
      messages: options.takeoverMessages,
      ...(speakers && { speakers }),
      addresses: this.#addresses,
      mayRequest: link => this.#outbox.mayRequest(link, this.#nowMs),
      mayQueryOwner: (link, handedOver) => this.#outbox.mayQueryOwner(link, handedOver, this.#nowMs),
      interfaceOf: link => this.#open.get(link),
      send: (link, frame) => this.#trySend(link, frame),
      answer: (link, frame) => this.receive(link, frame, frame.length),
      suppressionEnded: (link, node, reason, nowMs) => this.#announceAfter(link, node, reason, nowMs),
    })
    this.#receiver = new Receiver({
      ...options,
      addresses: this.#addresses,
      takeovers: this.takeovers,
      isOwnMac: mac => this.#interfaces.some(link => link.mac === mac),
    })
  }

  /** True if an interface could not be opened or an address not watched: call `retry` later. */
  get failed(): boolean {
    return this.#failed
  }

  /** What is open, by index of the interface. */
  get links(): ReadonlyMap<number, L> {
    return new Map([...this.#open].map(([index, { link }]) => [index, link]))
  }

  get addresses(): ReadonlyMap<K, AnnouncedOn> {
    return this.#addresses
  }

  setInterfaces(interfaces: readonly NetworkInterface[], nowMs: number): void {
    this.#interfaces = interfaces
    this.retry(nowMs)
  }

  /** Opens and closes interfaces as they became eligible or ineligible. One that fails does not affect the others. */
  retry(nowMs: number): void {
    const failed = this.#failed
    this.#failed = false
    const eligible = this.#interfaces.filter(
      link => this.#options.protocol.ineligible(link, this.#options.excluded) === undefined,
    )
    const indices = new Set(eligible.map(({ index }) => index))
    for (const index of this.#open.keys()) if (!indices.has(index)) this.#closeInterface(index)
    for (const link of eligible) {
      const on = this.#open.get(link.index)
      if (on === undefined) this.#openInterface(link, nowMs)
      else this.#updateInterface(on, link, failed, nowMs)
    }
  }

  /**
   * `set`: addresses that are new or answered on other interfaces than before. `removed`: those no longer announced.
   */
  change(set: Iterable<readonly [key: K, address: AnnouncedOn]>, removed: Iterable<K>, nowMs: number): void {
    for (const key of removed) this.#giveUp(key)
    for (const [key, address] of set) {
      const before = this.#addresses.get(key)
      const isNew = before === undefined
      if (isNew) this.takeovers.forget(key)
      this.#addresses.set(key, address)
      for (const [index, on] of this.#open) {
        // Gratuitous packets that named another MAC do not count as sent.
        if (this.takeovers.previousMac(index, before) !== undefined) this.#outbox.remove(index, key)
        this.#apply(index, on, key, address, nowMs, isNew)
      }
    }
  }

  /** Removes the address from the table, and answers for it until the node that has won it is heard. */
  handOver(key: K, nowMs: number): void {
    const address = this.#addresses.get(key)
    if (address === undefined) return
    this.#addresses.delete(key)
    const links = [...this.#open].flatMap(([index, { name }]) => (matches(address, name) ? index : []))
    for (const index of links) {
      this.#outbox.remove(index, key)
      this.takeovers.remove(index, key)
    }
    this.takeovers.handOver(key, address, links, nowMs)
  }

  /** This thread has stood still, and other nodes may have taken its clients. So it drops what it has missed. */
  dropBacklog(): void {
    this.#receiver.dropBacklog()
    this.#outbox.dropRepetitions(this.#nowMs)
  }

  /**
   * Sends gratuitous packets for the address again, also if they are suppressed: other hosts may have believed another
   * one. Those of an interim owner name the previous owner.
   */
  reannounce(key: K, nowMs: number): void {
    const address = this.#addresses.get(key)
    for (const [index, { name }] of this.#open) {
      if (address === undefined || !matches(address, name)) continue
      this.#outbox.restart(index, nowMs, key)
      this.#outbox.add(index, key, nowMs)
    }
  }

  /** See `GratuitousRepetitions`. */
  repeat(keys: readonly K[], nowMs: number): void {
    for (const index of this.#open.keys()) this.#outbox.repeat(index, keys, nowMs)
  }

  /** Sends a request of a scan for so many `addresses`, if the limit of frames allows it. */
  request(link: number, key: K, addresses: number, asks: ScanMode['asks']): 'sent' | 'limited' | 'closed' {
    const on = this.#open.get(link)
    if (on === undefined) return 'closed'
    if (!this.#outbox.mayScan(link, addresses, this.#nowMs, this.takeovers.isActive)) {
      this.#scanWaitedMs = this.#nowMs
      return 'limited'
    }
    const { protocol, takeoverMessages } = this.#options
    this.#trySend(link, asks === 'owners' ? takeoverMessages.ownerQuery(key, on) : protocol.request(key, on))
    return 'sent'
  }

  /** Probes leave in order, as the limit of frames allows. */
  sendProbe(probe: Probe): void {
    this.#probes.push(probe)
  }

  /** One frame that arrived on the interface. */
  receive(index: number, frame: Uint8Array, length: number): void {
    const on = this.#open.get(index)
    if (on !== undefined) this.#receiver.receive(index, on, frame, length)
  }

  /** What was not answered since the last call, for each interface with such frames. */
  takeIgnored(): Ignored[] {
    return [...this.#open.values()].flatMap(on => on.takeIgnored() ?? [])
  }

  /** Call it before `receive` if the last `announce` was long ago. */
  setTime(nowMs: number): void {
    this.#nowMs = nowMs
    this.#receiver.setTime(nowMs)
  }

  /** Sends what is due, at most `limit` gratuitous packets, so that requests are answered in between. */
  announce(nowMs: number, limit: number): void {
    this.setTime(nowMs)
    if (this.takeovers.isActive) this.takeovers.act(nowMs, limit)
    for (let count = 0; count < limit; count++) {
      this.#sendNextProbe()
      const due = this.#outbox.take(nowMs, this.#isQuerying)
      if (due === undefined) return
      const on = this.#open.get(due.link)
      const address = this.#addresses.get(due.key)
      if (on?.hasCarrier && address !== undefined) this.#sendGratuitous(on, due, address)
    }
  }

  /** When `announce` has something to do next, undefined for never. */
  nextAt(): number | undefined {
    const gratuitous = this.#outbox.nextAt(this.#isQuerying)
    const takeover = this.takeovers.nextAt()
    return gratuitous === undefined || takeover === undefined
      ? (gratuitous ?? takeover)
      : Math.min(gratuitous, takeover)
  }

  /** Whether `announce` needs regular calls, because `nextAt` does not know all that may become due. */
  get needsPolling(): boolean {
    return this.takeovers.isMoving || this.#probes.length > 0
  }

  /** Whether it has queries for other hosts. Gratuitous packets then leave room. */
  get #isQuerying(): boolean {
    return this.takeovers.isActive || this.#nowMs - this.#scanWaitedMs < SCAN_RETRY_MS
  }

  close(): void {
    for (const index of this.#open.keys()) this.#closeInterface(index)
  }

  #openInterface(link: NetworkInterface, nowMs: number): void {
    try {
      const on = new OpenInterface(link, this.#options.open(link))
      this.#open.set(link.index, on)
      this.#options.report({ kind: 'created', interface: link.name })
      this.#applyAll(link.index, on, nowMs)
    } catch (error) {
      this.#failed = true
      this.#options.report({ kind: 'createFailed', interface: link.name, error: error as Error })
    }
  }

  #closeInterface(index: number): void {
    const on = this.#open.get(index)!
    on.link.close()
    this.#open.delete(index)
    this.#outbox.removeInterface(index)
    this.takeovers.removeInterface(index)
    this.#options.report({ kind: 'deleted', interface: on.name })
  }

  #updateInterface(on: OpenInterface<L>, link: NetworkInterface, failed: boolean, nowMs: number): void {
    const { isRenamed, isToBeLearned } = on.update(link)
    const wasSuppressed = isToBeLearned && this.takeovers.endSuppression(link.index)
    if (isRenamed || failed || wasSuppressed) this.#applyAll(link.index, on, nowMs)
    if (isToBeLearned) this.#outbox.restart(link.index, nowMs)
  }

  #applyAll(index: number, on: OpenInterface<L>, nowMs: number): void {
    for (const [key, address] of this.#addresses) this.#apply(index, on, key, address, nowMs)
  }

  /** Makes one interface follow one row of the table. */
  #apply(index: number, on: OpenInterface<L>, key: K, address: AnnouncedOn, nowMs: number, isNew = false): void {
    if (matches(address, on.name)) {
      this.#watch('watch', on, key)
      const isSuppressed = this.takeovers.suppresses(index, key, address, isNew, nowMs)
      if (!isSuppressed) this.#outbox.add(index, key, nowMs)
    } else this.#remove(index, on, key)
  }

  #giveUp(key: K): void {
    this.#addresses.delete(key)
    this.takeovers.forget(key)
    for (const [index, on] of this.#open) this.#remove(index, on, key)
  }

  #remove(index: number, on: OpenInterface<L>, key: K): void {
    this.#watch('unwatch', on, key)
    this.#outbox.remove(index, key)
    this.takeovers.remove(index, key)
  }

  #watch(what: 'watch' | 'unwatch', on: OpenInterface<L>, key: K): void {
    try {
      this.#options[what]?.(on.link, key)
    } catch (error) {
      this.#failed = true
      this.#reportFailure(`${what}Failed`, on, key, error)
    }
  }

  #sendGratuitous(on: OpenInterface<L>, due: Due<K>, address: AnnouncedOn): void {
    const { protocol, takeoverMessages, counts } = this.#options
    try {
      const packet = protocol.gratuitous(due.frame, due.key, on)
      const mac = this.takeovers.previousMac(due.link, address)
      on.link.send(mac === undefined ? packet : takeoverMessages.onBehalfOf(mac, packet))
      counts[COUNTERS * address.slot + GRATUITOUS]!++
      this.#outbox.count(due.link, this.#nowMs)
      on.refusesGratuitous = false
    } catch (error) {
      if (isQueueFull(error) && this.#outbox.putBack(due, this.#nowMs)) return
      if (!on.refusesGratuitous) this.#reportFailure('gratuitousFailed', on, due.key, error)
      on.refusesGratuitous = true
    }
  }

  /** Announces the addresses that the node owned before. */
  #announceAfter(link: number, node: string, reason: ForwardingCheckEnd, nowMs: number): void {
    const on = this.#open.get(link)
    if (on === undefined) return
    const addresses = [...this.#addresses].filter(
      ([, address]) => address.previousOwners?.includes(node) && matches(address, on.name),
    )
    for (const [key, address] of addresses) {
      this.#outbox.remove(link, key) // earlier packets may have named that node
      this.#apply(link, on, key, address, nowMs)
    }
    const count = { addresses: addresses.length }
    this.#options.report({ kind: 'suppressionEnded', interface: on.name, node, reason, ...count })
  }

  #sendNextProbe(): void {
    const probe = this.#probes[0]
    if (probe === undefined) return
    const isOpen = this.#open.has(probe.link)
    if (isOpen && !this.#outbox.mayProbe(probe.link, this.#nowMs, this.#isQuerying)) return
    this.#probes.shift()
    this.#trySend(probe.link, probe.frame)
    probe.done(isOpen)
  }

  #trySend(link: number, frame: Uint8Array): void {
    try {
      this.#open.get(link)?.link.send(frame)
    } catch {
      // The same as a frame that is lost in transit.
    }
  }

  #reportFailure(kind: Failure['kind'], { name }: InterfaceIdentity, key: K, error: unknown): void {
    this.#options.report({ kind, interface: name, ip: this.#options.protocol.text(key), error: error as Error })
  }
}
