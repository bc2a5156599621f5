/**
 * The former owner's side of every hand-over. It answers for an address until it hears that the new owner does, so that
 * the address is answered at every moment. The new owner says so by a gratuitous packet, by a reply, or by a takeover
 * request. That holds both when this speaker stops and when another node is elected.
 */
import type { AnnouncedOn } from '../ethernet/index.ts'
import type { Release } from './messages.ts'

/** One address on one interface. */
interface State {
  /** Fingerprint of the last ordinary request that was answered; 0 for none. */
  lastAnswered: number
  release?: Release
  /** The new owner has sent a gratuitous packet. */
  isAnnounced?: boolean
}

export interface OwnerQuery<K> {
  readonly link: number
  readonly key: K
  readonly dueMs: number
}

/** A frame may be lost, and a new owner that has just woken from a pause drops the first query. */
const QUERIES_MS = [0, 500]

export class AddressRelease<K> {
  /** Addresses that another node owns now. The main thread decides for how long they are answered. */
  readonly handedOver = new Map<K, AnnouncedOn>()
  /** By address and interface. */
  readonly #states = new Map<K, Map<number, State>>()
  /** The new owner may have announced the address before this node gave it up. So this node asks for it. */
  readonly #rounds = QUERIES_MS.map(afterMs => ({ afterMs, unsent: new Set<OwnerQuery<K>>() }))
  #isStopping = false

  /** This speaker stops: from now on each address is released to the node that requests it. */
  releaseAll(): void {
    this.#isStopping = true
  }

  get isActive(): boolean {
    return this.#isStopping || this.handedOver.size > 0
  }

  mayRelease(key: K): boolean {
    return this.#isStopping || this.handedOver.has(key)
  }

  /**
   * Whether each of the addresses was released on at least one interface. Not every interface leads to its new owner.
   */
  hasReleased(keys: Iterable<K>): boolean {
    for (const key of keys)
      if (![...(this.#states.get(key)?.values() ?? [])].some(({ release }) => release !== undefined)) return false
    return true
  }

  isReleased(link: number, key: K): boolean {
    return this.#states.get(key)?.get(link)?.release !== undefined
  }

  /** An ordinary request is answered. This matters only if the address may be released soon. */
  answered(link: number, key: K, fingerprint: number): void {
    if (this.mayRelease(key)) this.#state(link, key).lastAnswered = fingerprint
  }

  /**
   * Ends the answers on the interface. `id` is that of the takeover request, if there is one. The result is the same
   * each time, because the new owner repeats its request if the message is lost.
   */
  release(link: number, key: K, id = 0): Release {
    const state = this.#state(link, key)
    state.release ??= { id, last: state.lastAnswered }
    return state.release
  }

  /** Another node owns the address now. This one has answered for it on the `links`. */
  handOver(key: K, address: AnnouncedOn, links: readonly number[], nowMs: number): void {
    this.handedOver.set(key, address)
    for (const { afterMs, unsent } of this.#rounds)
      for (const link of links) unsent.add({ link, key, dueMs: nowMs + afterMs })
  }

  /** Another host has said that it has the address. Returns true for its first gratuitous packet. */
  newOwnerHeard(link: number, key: K, isGratuitous: boolean): boolean {
    const state = this.#state(link, key)
    const isNews = isGratuitous && !state.isAnnounced
    state.isAnnounced ||= isGratuitous
    this.release(link, key)
    return isNews
  }

  /** This node owns the address again, or no longer answers for it at all. */
  forget(key: K): void {
    this.#states.delete(key)
    this.handedOver.delete(key)
  }

  /** At most `limit` of the queries that are due, for as long as `maySend` allows them. */
  takeQueries(nowMs: number, limit: number, maySend: (link: number) => boolean): OwnerQuery<K>[] {
    const taken: OwnerQuery<K>[] = []
    for (const { unsent } of this.#rounds)
      for (const query of unsent) {
        const isNeeded = this.handedOver.has(query.key) && !this.isReleased(query.link, query.key)
        if (isNeeded && (query.dueMs > nowMs || taken.length === limit || !maySend(query.link))) break
        unsent.delete(query)
        if (isNeeded) taken.push(query)
      }
    return taken
  }

  #state(link: number, key: K): State {
    return this.#states.getOrInsertComputed(key, () => new Map()).getOrInsert(link, { lastAnswered: 0 })
  }
}
