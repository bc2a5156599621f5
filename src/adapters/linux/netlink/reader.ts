/** Follows links and addresses by netlink: first a dump of everything, then notifications. */
import { endianness } from 'node:os'
import type { NetworkInterface } from '../../../ports/index.ts'
import { type InterfaceChange, InterfaceTable } from '../../../protocols/node-responder/index.ts'
import { InterfaceRefresh } from './interface-refresh.ts'
import { parseNetlink } from './message.ts'
import { type Netlink, type NetlinkSocket, RoutingNetlink } from './socket.ts'

/** How many notifications are read before requests are answered again. */
const DRAIN = 64
/**
 * Constant changes interrupt each dump. After so many attempts nearly everything is known, and notifications bring the
 * rest.
 */
const FIRST_ATTEMPTS = 10
const AGAIN_MS = 100
/** Changes of addresses are reported no more often than this, because thousands may come in a burst. */
const ADDRESSES_MS = 100
const LITTLE = endianness() === 'LE'

export class NetlinkReader {
  readonly #netlink: Netlink
  readonly #subscription: NetlinkSocket
  readonly #table = new InterfaceTable()
  #refresh: InterfaceRefresh | undefined
  /** When to read everything again; Infinity for never. */
  #refreshAt = Infinity
  #changes: InterfaceChange[] = []
  #hasLinkChange = false
  #takenAt = -Infinity

  /** Subscribes before it reads everything, so that no change is missed. @throws SystemError */
  constructor(netlink: Netlink = new RoutingNetlink()) {
    this.#netlink = netlink
    this.#subscription = netlink.subscribe()
    try {
      for (let attempt = 0; attempt < FIRST_ATTEMPTS; attempt++) if (this.#readAll()) break
    } catch (error) {
      this.close()
      throw error
    }
  }

  /** Readable when something has changed. */
  get fd(): number {
    return this.#subscription.fd
  }

  /** When to call `read` although `fd` is not readable. */
  get readAt(): number {
    return this.#refresh === undefined ? this.#refreshAt : -Infinity
  }

  current(): readonly NetworkInterface[] {
    return this.#table.list()
  }

  /** Reads a part of what is waiting, so that requests are answered in between. */
  read(nowMs: number): void {
    const isDrained = this.#readNotifications(nowMs)
    if (this.#refresh !== undefined) this.#continue(nowMs)
    // Waiting notifications are older than the lost ones. They must be read before a dump begins, or they would seem
    // newer than it.
    else if (isDrained && nowMs >= this.#refreshAt) this.#begin()
  }

  /** When to call `takeChanges`: at once after a change of a link. */
  get changesAt(): number {
    if (this.#changes.length === 0) return Infinity
    return this.#hasLinkChange ? -Infinity : this.#takenAt + ADDRESSES_MS
  }

  /** Changes since the last call; the first time, everything. */
  takeChanges(nowMs: number): readonly InterfaceChange[] {
    const changes = this.#changes
    this.#changes = []
    this.#hasLinkChange = false
    this.#takenAt = nowMs
    return changes
  }

  close(): void {
    this.#refresh?.close()
    this.#subscription.close()
  }

  /** Returns whether nothing is waiting any more. */
  #readNotifications(nowMs: number): boolean {
    for (let count = 0; count < DRAIN; count++) {
      const datagram = this.#subscription.receive()
      if (datagram === 'none') return true
      if (datagram === 'lost') this.#end(nowMs)
      else this.#take(datagram)
    }
    return false
  }

  #take(datagram: Uint8Array): void {
    for (const message of parseNetlink(datagram, LITTLE)) {
      if (message.kind === 'done' || message.kind === 'interrupted' || message.kind === 'error') continue
      this.#refresh?.notice(message)
      this.#learn(message)
    }
  }

  #learn(change: InterfaceChange): void {
    if (!this.#table.apply(change)) return
    this.#changes.push(change)
    this.#hasLinkChange ||= change.kind === 'link' || change.kind === 'link gone'
  }

  /** False if something changed meanwhile. */
  #readAll(): boolean {
    this.#begin()
    while (this.#refresh !== undefined) this.#continue(0)
    return this.#refreshAt === Infinity
  }

  #begin(): void {
    this.#refreshAt = Infinity
    this.#refresh = new InterfaceRefresh(this.#netlink, change => this.#learn(change))
  }

  #continue(nowMs: number): void {
    const state = this.#refresh!.step()
    if (state === 'more') return
    if (state === 'complete') this.#refresh!.sweep(this.#table)
    this.#end(state === 'complete' ? Infinity : nowMs + AGAIN_MS)
  }

  #end(againAt: number): void {
    this.#refresh?.close()
    this.#refresh = undefined
    this.#refreshAt = againAt
  }
}
