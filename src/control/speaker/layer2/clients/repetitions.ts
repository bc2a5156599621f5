/**
 * A client that misses all gratuitous packets of a takeover stays with the former node until its cache expires, which
 * takes hours on some routers. So the owner repeats them. This file decides when it is sure enough to do that.
 */
import type { Clock, Watches } from '../../../../ports/index.ts'
import type { Lifecycle } from '../../lifecycle/index.ts'
import { DURATIONS, SERIES_MS } from './durations.ts'
import type { Moving } from './state.ts'

export interface RepetitionOptions {
  readonly lifecycle: Pick<Lifecycle, 'conduct'>
  readonly watches: Pick<Watches, 'roundTrip'>
  readonly clock: Clock
}

/** Repeats the gratuitous packets of the Services that match. */
type Repeat = (matches: (move: Moving) => boolean) => void

export class RepetitionPolicy {
  readonly #options: RepetitionOptions
  readonly #repeat: Repeat
  /** By node: when its speaker ceased to be a member. */
  readonly #losses = new Map<string, { readonly lostMs: number; readonly hasDied: boolean }>()
  #doubtedMs = -Infinity
  /** When this node itself last stood still, or was cut off. */
  #failedMs = -Infinity
  #isVerifying = false

  constructor(options: RepetitionOptions, repeat: Repeat) {
    this.#options = options
    this.#repeat = repeat
  }

  memberJoined(node: string): void {
    this.#losses.delete(node)
  }

  memberLost(node: string, hasDied: boolean): void {
    this.#losses.set(node, { lostMs: this.#options.clock.monotonic(), hasDied })
  }

  /** `resumedMs` is the end of this thread's last pause. A repetition that may not be sent yet stays due. */
  tick(moves: readonly Moving[], resumedMs: number): void {
    const { lifecycle, clock } = this.#options
    const { certainty, isCutOff } = lifecycle.conduct
    const nowMs = clock.monotonic()
    for (const [node, { lostMs }] of this.#losses) if (nowMs - lostMs > DURATIONS.series) this.#losses.delete(node)
    const hasPaused = nowMs - resumedMs < DURATIONS.tick / 2
    if (hasPaused || certainty !== 'sure') this.#doubtedMs = nowMs
    if (hasPaused || isCutOff) this.#failedMs = nowMs
    if (hasPaused || certainty === 'changing') return

    const isSure = nowMs - this.#doubtedMs >= DURATIONS.doubt
    const isSurvivor = this.#hasSurvivedOneLoss()
    if (!isCutOff && this.#isAfterDeath(nowMs, 0)) {
      // If the other node lives unheard, it repeats too. Each then has the last word for the addresses that it has
      // taken over, so that the later repetitions move no client.
      const isForAll = isSure || this.#isAfterDeath(nowMs, DURATIONS.tick)
      this.#repeat(({ why }) => isForAll || why !== 'doubt')
    } else if (isSure || isSurvivor) {
      const needsNoProof = ({ why }: Moving) => isSurvivor && why === 'takeover'
      this.#repeat(move => needsNoProof(move) && isDue(move, nowMs))
      if (isSure && moves.some(move => !needsNoProof(move) && isDue(move, nowMs))) void this.#verifyAndRepeat(nowMs)
    }
  }

  /** Whether upstream may be announcing its addresses now, and for `remainingMs` more. */
  #isAfterDeath(nowMs: number, remainingMs: number): boolean {
    const agesMs = [...this.#losses.values()].filter(({ hasDied }) => hasDied).map(({ lostMs }) => nowMs - lostMs)
    return agesMs.some(ms => ms >= DURATIONS.handover && ms + remainingMs <= DURATIONS.afterDeath)
  }

  /**
   * One speaker is gone, and this node has kept its link. It may be the last of two, or the API server may have been on
   * that node, so nobody can confirm that it is the owner.
   */
  #hasSurvivedOneLoss(): boolean {
    const [loss] = this.#losses.values()
    return this.#losses.size === 1 && loss!.lostMs > this.#failedMs
  }

  /** A broken watch cannot be told from one without changes, so a request to the API server must succeed first. */
  async #verifyAndRepeat(startMs: number): Promise<void> {
    const { lifecycle, watches, clock } = this.#options
    if (this.#isVerifying) return
    this.#isVerifying = true
    const isAnswered = await watches.roundTrip()
    this.#isVerifying = false
    const nowMs = clock.monotonic()
    if (!isAnswered || nowMs - startMs > DURATIONS.tick || lifecycle.conduct.certainty !== 'sure') return
    this.#repeat(move => isDue(move, nowMs))
  }
}

function isDue({ sinceMs, repeatedMs }: Moving, nowMs: number): boolean {
  return SERIES_MS.some(ms => repeatedMs < sinceMs + ms && sinceMs + ms <= nowMs)
}
