/**
 * Another node of a link: what it claims, and whether packets can be passed to it. Time is counted in ticks, so that
 * a pause of this process is not taken for the other's silence.
 */
import type { Address } from '../../core/ip/index.ts'

export const TICK_MS = 250

/** Claims come each second. */
const SILENT_TICKS = 5
/**
 * A silent holder keeps its connections for 10 s, counted from a second after its last claim. Upstream gives up a node
 * after 5 to 7 s, and with 100 nodes after about 10 s. A shorter wait would hardly help the clients of a dead node,
 * because TCP repeats a segment after about 6 s, and then after 13 s.
 */
const MAX_SILENT_TICKS = 44
/** So many probes fail, while claims arrive, before the cause is taken to be a filter. */
const MAX_UNANSWERED = 11
/** Finds a filter that was added or removed. */
const RECHECK_TICKS = 240
/** An address ends when it is missing in so many rounds of claims. A round may have many messages, and lose some. */
const MAX_MISSED_ROUNDS = 4

export class Peer {
  readonly address: Address
  /** Counts the changes of `claims` and `state`. */
  version = 0
  /** The round in which each address was last claimed. */
  readonly #claims = new Map<bigint, number>()
  #round = 0
  #hasClaimed = false
  #hasEchoed = false
  #isFiltered = false
  #silentTicks = 0
  #ticksSinceClaim = 0
  #ticksSinceProbe = RECHECK_TICKS
  #unanswered = 0

  constructor(address: Address) {
    this.address = address
  }

  get claims(): bigint[] {
    return [...this.#claims.keys()]
  }

  /** `filtered`: its claims arrive, but no echo. `dead`: neither does. */
  get state(): 'new' | 'reachable' | 'filtered' | 'dead' {
    if (this.#silentTicks > MAX_SILENT_TICKS) return 'dead'
    if (this.#isFiltered) return 'filtered'
    return this.#hasEchoed ? 'reachable' : 'new'
  }

  /** Its process is stopped or replaced, or the whole node has failed. */
  get areClaimsOverdue(): boolean {
    return this.#ticksSinceClaim > SILENT_TICKS
  }

  /** Its process has been silent for longer than a pause of its node may last. */
  get haveClaimsEnded(): boolean {
    return this.#ticksSinceClaim > MAX_SILENT_TICKS
  }

  get isGone(): boolean {
    return this.#claims.size === 0 || this.state === 'dead'
  }

  claimed(addresses: readonly bigint[]): void {
    const before = this.#claims.size
    for (const address of addresses) this.#claims.set(address, this.#round)
    if (this.#claims.size > before) this.version++
    // Probes that were lost together with the claims say nothing about a filter.
    if (this.#silentTicks > SILENT_TICKS && this.state === 'reachable') this.#unanswered = Math.min(this.#unanswered, 1)
    if (this.#unanswered > MAX_UNANSWERED && !this.#isFiltered) {
      this.#isFiltered = true
      this.version++
    }
    this.#hasClaimed = true
    this.#ticksSinceClaim = 0
    this.#silentTicks = 0
  }

  /** The node's kernel answers, so it keeps its claims while its process is stopped or replaced. */
  echoed(): void {
    if (this.state !== 'reachable') this.version++
    this.#hasEchoed = true
    this.#isFiltered = false
    this.#unanswered = 0
    this.#silentTicks = 0
  }

  /** Returns whether to send a probe now. */
  tick(): boolean {
    if (this.#hasClaimed) this.#endRound()
    if (this.#silentTicks++ === MAX_SILENT_TICKS) this.version++
    this.#ticksSinceClaim++
    this.#ticksSinceProbe++
    const isInDoubt = this.state !== 'filtered' && (this.#unanswered > 0 || this.#silentTicks >= SILENT_TICKS)
    if (!isInDoubt && this.#ticksSinceProbe < RECHECK_TICKS) return false
    this.#ticksSinceProbe = 0
    this.#unanswered++
    return true
  }

  #endRound(): void {
    const before = this.#claims.size
    for (const [address, round] of this.#claims)
      if (this.#round - round >= MAX_MISSED_ROUNDS) this.#claims.delete(address)
    if (this.#claims.size < before) this.version++
    this.#hasClaimed = false
    this.#round++
  }
}
