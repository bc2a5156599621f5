import { isOlder } from '../../core/kubernetes/resource-version.ts'
import type { Clock, Timer } from '../../ports/index.ts'

/**
 * A server sends missed changes as soon as it has accepted a watch, but does not mark their end. And its version also
 * grows with changes of other kinds, so the watch may never reach it.
 */
const QUIET_MS = 100

/** Whether a cache still waits for the changes that it missed while it had no watch. */
export class Backlog {
  readonly #clock: Clock
  #isPending = false
  #serverVersion = ''
  #quiet: Timer | undefined

  constructor(clock: Clock) {
    this.#clock = clock
  }

  get isPending(): boolean {
    return this.#isPending
  }

  begin(): void {
    this.#quiet?.cancel()
    this.#isPending = true
  }

  /** The version of the server just before the next watch. */
  expect(serverVersion: string): void {
    this.#serverVersion = serverVersion
  }

  /** The watch is open, and the cache has this version. */
  reached(version: string): void {
    if (!this.#isPending) return
    this.#quiet?.cancel()
    if (isOlder(version, this.#serverVersion)) this.#quiet = this.#clock.after(QUIET_MS, () => this.end())
    else this.end()
  }

  end(): void {
    this.#quiet?.cancel()
    this.#isPending = false
  }
}
