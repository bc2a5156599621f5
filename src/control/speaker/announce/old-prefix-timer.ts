import type { Config } from '../../../core/config/index.ts'
import { nextEnd, withoutEndedPrefixes } from '../../../core/link-prefix/index.ts'
import type { Clock, Task } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'
import type { SyncResult } from '../../shared/sync.ts'

/**
 * Takes old prefixes out of a speaker's configuration when they end, even if the controller or the API is unreachable.
 */
export class OldPrefixTimer implements Task {
  readonly name = 'old prefixes'
  readonly #clock: Clock
  readonly #apply: (config: Config) => SyncResult
  readonly #alarm: Alarm
  #config: Config | undefined

  constructor(clock: Clock, apply: (config: Config) => SyncResult) {
    this.#clock = clock
    this.#apply = apply
    this.#alarm = new Alarm(clock, () => this.setConfig(this.#config!))
  }

  start(): void {}

  async stop(): Promise<void> {
    this.#alarm.set(undefined)
  }

  setConfig(config: Config): SyncResult {
    const nowMs = this.#clock.now()
    this.#config = withoutEndedPrefixes(config, nowMs)
    const endMs = nextEnd(this.#config)
    this.#alarm.set(endMs === undefined ? undefined : this.#clock.monotonic() + endMs - nowMs)
    return this.#apply(this.#config)
  }
}
