/** Keeps FRR's configuration equal to the settings and routes of the speaker. */

import { Listeners } from '../../../core/collections/listeners.ts'
import { type Clock, type FrrReloader, type FrrResult, type Logger, sleep, type Timer } from '../../../ports/index.ts'
import { type Block, textOf } from './block.ts'
import { updateBetween, withdraws } from './changes.ts'
import type { FrrSettings } from './config.ts'
import { maskOutput } from './mask.ts'
import { type FrrRefusal, readRefusal } from './refusal.ts'

/** Changes that come together go out together. */
const GATHER_MS = 10
const LOOK_MS = 25
/** A reloader without an answer for so long counts as dead. */
const ANSWER_MS = 60_000
const NO_RELOADER_MS = 5000
const [FIRST_RETRY_MS, LAST_RETRY_MS] = [1000, 600_000]
/** How often to read results that this writer did not cause. The reloader also runs when FRR has restarted. */
const WATCH_MS = 5000

export interface WriterOptions {
  readonly reloader: FrrReloader
  readonly clock: Clock
  readonly log: Logger
  /** The shortest time between reloads. Changes of routes alone need none, and withdrawals do not wait. */
  readonly debounceMs: number
  /** The whole configuration with the current routes. */
  readonly render: (settings: FrrSettings) => readonly Block[]
}

/** The configuration that FRR has. */
interface Current {
  readonly blocks: readonly Block[]
  readonly text: string
  /** Absent if the reloader takes no updates. */
  readonly config?: string
}

export class FrrWriter {
  readonly #options: WriterOptions
  readonly #refusals = new Listeners<FrrRefusal | undefined>()
  /** The desired settings, then those to fall back to. The first is in use. */
  #settings: readonly FrrSettings[] = []
  #desired: FrrSettings | undefined
  #good: FrrSettings | undefined
  #current: Current | undefined
  #refusal: string | undefined
  #reloadedAt = Number.NEGATIVE_INFINITY
  #retryMs = FIRST_RETRY_MS
  /** When the desired settings are tried again, if others are in use. */
  #retryAt = 0
  /** Attempts in a row without an answer of the reloader. */
  #unanswered = 0
  #timer: Timer | undefined
  #dueAt = Number.POSITIVE_INFINITY
  #watch: Timer | undefined
  #mark: string | undefined
  #busy = false
  #stopped = false

  constructor(options: WriterOptions) {
    this.#options = options
  }

  /** Why FRR does not have the desired settings. Undefined if it has them, or will soon. */
  get refusal(): string | undefined {
    return this.#refusal
  }

  /** Calls the listener when `refusal` has changed. */
  onRefusal(listener: (refusal: FrrRefusal | undefined) => void): () => void {
    return this.#refusals.add(listener)
  }

  follow(settings: FrrSettings): void {
    this.#desired = settings
    this.#retryMs = FIRST_RETRY_MS
    this.#startOver()
    this.#watch ??= this.#options.clock.after(WATCH_MS, () => void this.#look())
    this.routesChanged()
  }

  routesChanged(): void {
    if (this.#desired !== undefined) this.#arm(GATHER_MS)
  }

  stop(): void {
    this.#stopped = true
    this.#timer?.cancel()
    this.#watch?.cancel()
  }

  /** Tries the desired settings first, then the last good extras with the rest: usually the extras are at fault. */
  #startOver(): void {
    const desired = this.#desired!
    const good = this.#good
    const extras = good?.extras ?? ''
    const others = [...(extras === desired.extras ? [] : [{ ...desired, extras }]), ...(good ? [good] : [])]
    this.#settings = [desired, ...others.filter(other => other !== desired)]
  }

  /** Keeps the earlier time if a run is already due. */
  #arm(ms: number): void {
    const dueAt = this.#options.clock.monotonic() + ms
    if (this.#stopped || dueAt >= this.#dueAt) return
    this.#timer?.cancel()
    this.#dueAt = dueAt
    if (!this.#busy) this.#timer = this.#options.clock.after(ms, () => void this.#run())
  }

  async #run(): Promise<void> {
    this.#busy = true
    this.#dueAt = Number.POSITIVE_INFINITY
    const againMs = await this.#apply()
    this.#busy = false
    const dueAt = this.#dueAt
    this.#dueAt = Number.POSITIVE_INFINITY
    const { clock } = this.#options
    const waitMs = Math.min(againMs ?? Number.POSITIVE_INFINITY, dueAt - clock.monotonic())
    if (waitMs < Number.POSITIVE_INFINITY) this.#arm(Math.max(0, waitMs))
  }

  /** Returns the milliseconds until the next attempt, if there has to be one. */
  async #apply(): Promise<number | undefined> {
    const { reloader, clock, log, render } = this.#options
    if (this.#settings[0] !== this.#desired && clock.monotonic() >= this.#retryAt) this.#startOver()
    const settings = this.#settings[0]!
    const blocks = render(settings)
    const text = textOf(blocks)
    const before = this.#current
    if (text === before?.text) {
      log.debug({ op: 'reload', action: 'ignore config', reason: 'same config' })
      return this.#applied(settings)
    }
    const commands = before?.config === undefined ? undefined : updateBetween(before.blocks, blocks)
    const waitMs = this.#reloadedAt + this.#options.debounceMs - clock.monotonic()
    if (commands === undefined && waitMs > 0 && !(before && withdraws(before.blocks, blocks))) return waitMs
    const from = before?.config
    let cause = 'writeConfig'
    try {
      const config = await reloader.write(text, commands && from !== undefined ? { from, commands } : undefined)
      cause = 'reload'
      const last = await reloader.lastResult()
      await reloader.wake()
      const result = await this.#resultAfter(last?.mark, config)
      if (commands === undefined && result.outcome === 'applied') this.#reloadedAt = clock.monotonic()
      return this.#settle(settings, { blocks, text, ...(result.config && { config }) }, result)
    } catch (error) {
      if (!this.#stopped) log.error({ op: 'reload', cause, error, msg: 'cannot pass the configuration to FRR' })
      this.#current = undefined
      // The reloader's container may start after this one.
      const why = `the reloader of FRR does not answer: ${(error as Error).message}`
      if (++this.#unanswered > 2) this.#refuse({ why, peers: [], quotesExtras: false })
      return NO_RELOADER_MS
    }
  }

  /** Rejects if there is none in time. */
  async #resultAfter(mark: string | undefined, config: string): Promise<FrrResult> {
    const { reloader, clock } = this.#options
    const end = clock.monotonic() + ANSWER_MS
    while (clock.monotonic() < end && !this.#stopped) {
      const result = await reloader.lastResult()
      if (result !== undefined && result.mark !== mark && (result.config ?? config) === config) return result
      await sleep(clock, LOOK_MS)
    }
    throw new Error(`no result after ${ANSWER_MS / 1000} seconds`)
  }

  #settle(settings: FrrSettings, next: Current, result: FrrResult): number | undefined {
    this.#mark = result.mark
    this.#unanswered = 0
    this.#options.log.recovered({ op: 'reload' }, 'the reloader of FRR answers again')
    if (result.outcome === 'applied') {
      this.#options.log.info({ op: 'reload-validate', success: 'reloaded config' })
      this.#current = next
      return this.#applied(settings)
    }
    this.#logFailure(result)
    if (result.outcome === 'failed') this.#current = undefined
    const refusal = readRefusal(result.output, settings)
    if (settings === this.#desired) {
      this.#refuse(refusal)
      this.#delay(result)
    }
    this.#settings = [...withoutQuoted(settings, refusal), ...this.#settings.slice(1)]
    if (this.#settings.length > 0) return 0
    this.#startOver()
    return Math.max(0, this.#retryAt - this.#options.clock.monotonic())
  }

  #applied(settings: FrrSettings): number | undefined {
    this.#good = settings
    if (settings !== this.#desired) return Math.max(0, this.#retryAt - this.#options.clock.monotonic())
    this.#retryMs = FIRST_RETRY_MS
    this.#options.log.recovered({ op: 'reload-validate' })
    this.#refuse(undefined)
    return undefined
  }

  /**
   * The desired settings are tried again even if others work: FRR may only have been starting. Each failed reload
   * leaves part of them in force until the next reload, so after a second failure the attempts become rare.
   */
  #delay({ outcome }: FrrResult): number {
    const ms = this.#retryMs
    this.#retryMs = outcome === 'failed' ? LAST_RETRY_MS : Math.min(2 * ms, LAST_RETRY_MS)
    this.#retryAt = this.#options.clock.monotonic() + ms
    return ms
  }

  #refuse(refusal: FrrRefusal | undefined): void {
    if (refusal?.why === this.#refusal) return
    this.#refusal = refusal?.why
    this.#refusals.notify(refusal)
  }

  #logFailure(result: FrrResult): void {
    this.#options.log.error({
      op: 'reload-validate',
      error: 'reload failure',
      cause: 'frr reload failed',
      status: 'failure',
      output: maskOutput(result.output),
      // Upstream's troubleshooting guide tells users to search for "reload error".
      msg: 'reload error: FRR has not applied the configuration',
    })
  }

  /** FRR has started again, or has another configuration now than it had. */
  #notice(result: FrrResult): void {
    this.#mark = result.mark
    if (result.outcome === 'applied' && this.#refusal === undefined) return
    if (result.outcome !== 'applied') this.#logFailure(result)
    this.#current = undefined
    this.#startOver()
    this.#arm(result.outcome === 'applied' ? GATHER_MS : this.#delay(result))
  }

  /** Reads results that this writer did not request. */
  async #look(): Promise<void> {
    const { reloader, clock, log } = this.#options
    try {
      const result = await reloader.lastResult()
      if (result !== undefined && !this.#busy && result.mark !== this.#mark) this.#notice(result)
    } catch (error) {
      log.error({ op: 'reload-validate', cause: 'readFile', error })
    }
    if (!this.#stopped) this.#watch = clock.after(WATCH_MS, () => void this.#look())
  }
}

/** The settings without the peers that FRR quoted when it refused them. None if it quoted none. */
function withoutQuoted(settings: FrrSettings, { peers }: FrrRefusal): FrrSettings[] {
  return peers.length === 0 ? [] : [{ ...settings, peers: settings.peers.filter(peer => !peers.includes(peer)) }]
}
