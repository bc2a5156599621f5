/**
 * Another node of a link: what it claims, and whether packets can be passed to it. Time is counted in ticks, so that
 * a pause of this process is not taken for the other's silence.
 */
import type { Address } from '../../core/ip/index.ts'

export const TICK_MS = 250

/** Claims come each second. */
const SILENT_TICKS = 5
/** With `SILENT_TICKS` this is 4 s, so that a node that was cut off for 2 s keeps its connections. */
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
    if (this.#unanswered > MAX_UNANSWERED) return this.#silentTicks > MAX_UNANSWERED ? 'dead' : 'filtered'
    return this.#hasEchoed ? 'reachable' : 'new'
  }

  /** Its process is stopped or replaced, or the whole node has failed. */
  get areClaimsOverdue(): boolean {
    return this.#ticksSinceClaim > SILENT_TICKS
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
    this.#hasClaimed = true
    this.#ticksSinceClaim = 0
    this.#silentTicks = 0
  }

  /** The node's kernel answers, so it keeps its claims while its process is stopped or replaced. */
  echoed(): void {
    if (this.state !== 'reachable') this.version++
    this.#hasEchoed = true
    this.#unanswered = 0
    this.#silentTicks = 0
  }

  /** Returns whether to send a probe now. */
  tick(): boolean {
    if (this.#hasClaimed) this.#endRound()
    this.#silentTicks++
    this.#ticksSinceClaim++
    this.#ticksSinceProbe++
    const isInDoubt = this.state !== 'filtered' && (this.#unanswered > 0 || this.#silentTicks >= SILENT_TICKS)
    if (!isInDoubt && this.#ticksSinceProbe < RECHECK_TICKS) return false
    this.#ticksSinceProbe = 0
    if (this.#unanswered++ === MAX_UNANSWERED) this.version++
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
