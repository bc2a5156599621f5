/**
 * A speaker that is cut off takes every address for its own. If it announced them as soon as its link is back, it would
 * take all clients from the real owners for a moment, even if its node cannot forward. So it first looks for the other
 * speakers.
 */
import { Listeners } from '../../../core/listeners.ts'
import type { Clock, Interfaces, Membership, Timer } from '../../../ports/index.ts'

/** Speakers find each other again in less than this. */
export const SEARCH_MS = 2000

export interface ReturningLinksOptions {
  readonly interfaces: Interfaces
  readonly membership: Pick<Membership, 'isCutOff' | 'subscribe'>
  readonly clock: Clock
}

export class ReturningLinks {
  readonly #options: ReturningLinksOptions
  readonly #listeners = new Listeners()
  /** Each has a timer from the moment when its carrier is back. */
  readonly #paused = new Map<string, Timer | undefined>()

  constructor(options: ReturningLinksOptions) {
    this.#options = options
  }

  /** Interfaces on which nothing is announced for now. */
  get paused(): ReadonlySet<string> {
    return new Set(this.#paused.keys())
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
      for (const timer of this.#paused.values()) timer?.cancel()
    }
  }

  #update(): void {
    const { interfaces, membership, clock } = this.#options
    const links = membership.isCutOff() ? interfaces.current() : []
    for (const name of this.#paused.keys()) if (!links.some(link => link.name === name)) this.#resume(name)
    for (const { name, carrier } of links) {
      if (!carrier) this.#pause(name)
      else if (this.#paused.has(name) && this.#paused.get(name) === undefined)
        this.#paused.set(
          name,
          clock.after(SEARCH_MS, () => this.#resume(name)),
        )
    }
  }

  #pause(name: string): void {
    const isNew = !this.#paused.has(name)
    this.#paused.get(name)?.cancel()
    this.#paused.set(name, undefined)
    if (isNew) this.#listeners.notify()
  }

  #resume(name: string): void {
    this.#paused.get(name)?.cancel()
    this.#paused.delete(name)
    this.#listeners.notify()
  }
}
