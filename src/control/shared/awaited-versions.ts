/** Tracks resource versions that the cache does not have yet, from our own writes and from lists. */
import { isOlder } from '../../core/kubernetes/resource-version.ts'
import type { Clock } from '../../ports/index.ts'

/** If the cache is still behind after this time, the server was restored to an older state. */
const PATIENCE_MS = 30_000

export class AwaitedVersions {
  readonly #clock: Clock
  readonly #awaited = new Map<string, { version: string; until: number }>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  expect(key: string, version: string | undefined): void {
    if (version !== undefined) this.#awaited.set(key, { version, until: this.#clock.monotonic() + PATIENCE_MS })
  }

  /** Whether a newer version than this one is known. */
  isStale(key: string, version: string | undefined): boolean {
    const awaited = this.#awaited.get(key)
    if (awaited === undefined) return false
    if (isOlder(version ?? '', awaited.version) && this.#clock.monotonic() < awaited.until) return true
    this.#awaited.delete(key)
    return false
  }

  forget(key: string): void {
    this.#awaited.delete(key)
  }

  clear(): void {
    this.#awaited.clear()
  }
}
