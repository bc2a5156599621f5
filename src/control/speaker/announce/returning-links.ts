/**
 * A speaker that is cut off takes every address for its own, and may miss changes of the cluster. If it announced as
 * soon as its link is back, it would take clients from the real owners and reset their connections. So it first finds
 * the other speakers and catches up with the API server. Meanwhile clients stay with the nodes that they know.
 */
import { Listeners } from '../../../core/listeners.ts'
import {
  type Clock,
  type Connectivity,
  type Interfaces,
  type Joining,
  type NetworkInterface,
  SEARCH_MS,
  type Watches,
} from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'

const POLL_MS = 20
const NEVER = Number.POSITIVE_INFINITY

export interface ReturningLinksOptions {
  readonly interfaces: Interfaces
  readonly membership: Connectivity & Pick<Joining, 'joined'>
  readonly watches: Watches
  readonly clock: Clock
}

export class ReturningLinks {
  readonly #options: ReturningLinksOptions
  readonly #listeners = new Listeners()
  readonly #poll: Alarm
  /** When the pause of each link ends at the latest: the others or the API server may be gone for good. */
  #deadlines: ReadonlyMap<string, number> = new Map()
  #isCutOff = false

  constructor(options: ReturningLinksOptions) {
    this.#options = options
    this.#poll = new Alarm(options.clock, () => this.#update())
  }

  /** Interfaces on which nothing is announced for now. */
  get paused(): ReadonlySet<string> {
    return new Set(this.#deadlines.keys())
  }

  /** Follows interfaces and membership, and calls the listener when `paused` has changed. */
  subscribe(listener: () => void): () => void {
    const { interfaces, membership } = this.#options
    const subscriptions = [
      this.#listeners.add(listener),
      interfaces.subscribe(() => this.#update()),
      membership.subscribe(() => this.#update()),
    ]
    return () => {
      for (const unsubscribe of subscriptions) unsubscribe()
      this.#poll.set(undefined)
    }
  }

  #update(): void {
    const { interfaces, membership, watches, clock } = this.#options
    const wasCutOff = this.#isCutOff
    // A starting speaker hears the heartbeats of others before it has joined them.
    this.#isCutOff = membership.joined && membership.isCutOff()
    const hasRejoined = wasCutOff && !this.#isCutOff
    if (hasRejoined || interfaces.current().some(link => this.#hasReturned(link))) watches.reconnect()

    const before = [...this.paused].join()
    const isCurrent = !this.#isCutOff && membership.isSettled() && !watches.isBehind()
    const links = isCurrent ? [] : interfaces.current()
    const deadlines = links.map(link => [link.name, this.#deadlineOf(link, hasRejoined)] as const)
    this.#deadlines = new Map(deadlines.filter(([, deadline]) => deadline > clock.monotonic()))

    const next = Math.min(...this.#deadlines.values())
    this.#poll.set(next === NEVER ? undefined : Math.min(next, clock.monotonic() + POLL_MS))
    if ([...this.paused].join() !== before) this.#listeners.notify()
  }

  /** In the past for a link that is not paused. */
  #deadlineOf(link: NetworkInterface, hasRejoined: boolean): number {
    if (this.#isCutOff && !link.carrier) return NEVER
    const deadline = this.#deadlines.get(link.name)
    if (deadline === undefined) return Number.NEGATIVE_INFINITY
    return hasRejoined || this.#hasReturned(link) ? this.#options.clock.monotonic() + SEARCH_MS : deadline
  }

  /** Carrier is not enough: spanning tree may still block the switch port. */
  #hasReturned({ name, carrier, isSilent }: NetworkInterface): boolean {
    return this.#deadlines.get(name) === NEVER && carrier && !isSilent
  }
}
