import { type Clock, sleep } from '../../ports/index.ts'

/** Every wait of the test goes through here, so that Ctrl-C ends it. */
export class Waiter {
  readonly #clock: Clock
  readonly #interrupted: Promise<never>

  /** `interrupted` rejects when the user ends the command. */
  constructor(clock: Clock, interrupted: Promise<never>) {
    this.#clock = clock
    this.#interrupted = interrupted
  }

  finish<T>(work: Promise<T>): Promise<T> {
    return Promise.race([this.#interrupted, work])
  }

  pause(ms: number): Promise<void> {
    return this.finish(sleep(this.#clock, ms))
  }

  /** Returns the first result that is truthy, or the last one when the time is over. */
  async until<T>(look: () => T | Promise<T>, timeoutMs: number, intervalMs: number): Promise<T> {
    const endMs = this.#clock.monotonic() + timeoutMs
    for (;;) {
      const result = await this.finish(Promise.resolve(look()))
      if (result || this.#clock.monotonic() >= endMs) return result
      await this.pause(intervalMs)
    }
  }
}
