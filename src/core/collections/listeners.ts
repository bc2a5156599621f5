/** A list of callbacks for an event. */
export class Listeners<T = void> {
  readonly #listeners = new Set<(value: T) => void>()

  /** Returns a function that removes the listener. */
  add(listener: (value: T) => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  /** Listeners that are added or removed during the call are not called. */
  notify(value: T): void {
    for (const listener of [...this.#listeners]) if (this.#listeners.has(listener)) listener(value)
  }
}

/** Adds a listener for an event. Returns a function that removes it. */
export type Subscribe = (listener: () => void) => () => void

/** Collects the functions that remove listeners, so that a task can end all of its subscriptions. */
export class Subscriptions {
  readonly #removers: ((() => void) | undefined)[] = []

  /** Undefined stands for an optional source that is absent. */
  add(...removers: ((() => void) | undefined)[]): void {
    this.#removers.push(...removers)
  }

  /** True from the first `add` until `end`. */
  get isActive(): boolean {
    return this.#removers.length > 0
  }

  end(): void {
    for (const remove of this.#removers.splice(0)) remove?.()
  }
}
