/**
 * Another node of a link: what it claims, and whether packets can be passed to it. Its silence counts only from the
 * moment at which this node expects an answer, and in ticks, so that a pause of this process does not count.
 */
import type { Address } from '../../core/ip/index.ts'
import type { ProbeSource } from './message.ts'

export const TICK_MS = 250

/** A request for claims is answered within a second. */
const SILENT_TICKS = 5
/**
 * A silent holder keeps its connections for 10 s. Upstream gives up a node after 5 to 7 s, and with 100 nodes after
 * about 10 s. A shorter wait would hardly help the clients of a dead node, because TCP repeats a segment after about
 * 6 s, and then after 13 s.
 */
const MAX_SILENT_TICKS = 42
/**
 * A node that may be cut off itself counts a silence only up to here. When its link works again, the holder thus has
 * 2 s to answer.
 */
const MAX_UNPROVEN_TICKS = MAX_SILENT_TICKS - 8
/** So many probes with a foreign source are lost, while the others return, before the cause is taken to be a filter. */
const MAX_LOST_PROBES = 11
/** A new holder answers the first probes within this many ticks, if it ever does. */
const FIRST_PROBE_TICKS = 3
/** Finds a filter that was added or removed. */
const FILTER_CHECK_PERIODS = 6
/** The periods of two nodes are not aligned, so a single one may end without a claim. */
const MAX_PERIODS_WITHOUT_CLAIM = 1
/** An address ends when it is missing in so many rounds of claims. A round may have many messages, and lose some. */
const MAX_MISSED_ROUNDS = 4

export class Peer {
  readonly address: Address
  /** Counts the changes of `claims` and `state`. */
  version = 0
  /** The round in which each address was last claimed. */
  readonly #claims = new Map<bigint, number>()
  #round = 0
  #ticks = 0
  #hasClaimed = false
  /** What the probes with a foreign source have shown. */
  #path: 'new' | 'reachable' | 'filtered' = 'new'
  #awaitsClaim = false
  #awaitsEcho = false
  #silentTicks = 0
  #ticksWithoutClaim = 0
  #periodsSinceClaim = 0
  #periodsSinceFilterCheck = FILTER_CHECK_PERIODS
  #lostProbes = 0

  constructor(address: Address) {
    this.address = address
  }

  get claims(): bigint[] {
    return [...this.#claims.keys()]
  }

  /** `filtered`: only the probes with this node's own source return. `dead`: none does. */
  get state(): 'new' | 'reachable' | 'filtered' | 'dead' {
    return this.#silentTicks > MAX_SILENT_TICKS ? 'dead' : this.#path
  }

  get isJustFound(): boolean {
    return this.#path === 'new' && this.#ticks < FIRST_PROBE_TICKS
  }

  get awaitsClaim(): boolean {
    return this.#awaitsClaim
  }

  /** It answers neither requests nor probes. */
  get isSilent(): boolean {
    return this.#silentTicks > SILENT_TICKS
  }

  /** Its process is stopped or replaced, or the whole node has failed. */
  get areClaimsOverdue(): boolean {
    return this.#ticksWithoutClaim > SILENT_TICKS
  }

  /** Its process has been silent for longer than a pause of its node may last. */
  get haveClaimsEnded(): boolean {
    return this.#ticksWithoutClaim > MAX_SILENT_TICKS
  }

  get isGone(): boolean {
    return this.#claims.size === 0 || this.state === 'dead'
  }

  get needsTicks(): boolean {
    return this.#hasClaimed || this.#awaitsClaim || this.#awaitsEcho || this.#isFilterCheckDue
  }

  get #isFilterCheckDue(): boolean {
    return this.#periodsSinceFilterCheck >= FILTER_CHECK_PERIODS
  }

  /** The node may have failed, so it has to show that it lives. */
  expectClaim(): void {
    this.#awaitsClaim = true
  }

  claimed(addresses: readonly bigint[]): void {
    const before = this.#claims.size
    for (const address of addresses) this.#claims.set(address, this.#round)
    if (this.#claims.size > before) this.version++
    // A node that sends claims may still receive nothing. But if its outage has just ended, it gets time to answer.
    if (!this.#awaitsEcho) this.#silentTicks = 0
    else if (this.areClaimsOverdue) this.#silentTicks = Math.min(this.#silentTicks, MAX_UNPROVEN_TICKS)
    this.#hasClaimed = true
    this.#awaitsClaim = false
    this.#ticksWithoutClaim = 0
    this.#periodsSinceClaim = 0
  }

  /**
   * The node's kernel answers, so it keeps its claims while its process is stopped or replaced. Returns whether to send
   * it a probe with a foreign source now.
   */
  echoed(source: ProbeSource): boolean {
    this.#awaitsEcho = false
    this.#silentTicks = 0
    if (source === 'foreign') {
      this.#lostProbes = 0
      this.#endFilterCheck('reachable')
    }
    if (!this.#isFilterCheckDue) return false
    if (++this.#lostProbes > MAX_LOST_PROBES) this.#endFilterCheck('filtered')
    return true
  }

  /** One of the periods has ended in which each holder sends its claims unasked. */
  endPeriod(): void {
    this.#periodsSinceFilterCheck++
    if (++this.#periodsSinceClaim > MAX_PERIODS_WITHOUT_CLAIM) this.expectClaim()
  }

  /** `isLinkProven`: this node's own link is known to work. Returns whether to send a probe now. */
  tick(isLinkProven: boolean): boolean {
    this.#ticks++
    if (this.#hasClaimed) this.#endRound()
    const count = (ticks: number) => (isLinkProven ? ticks + 1 : Math.min(ticks + 1, MAX_UNPROVEN_TICKS))
    if (this.#awaitsClaim) this.#ticksWithoutClaim = count(this.#ticksWithoutClaim)
    if (this.#awaitsClaim || this.#awaitsEcho) this.#silentTicks = count(this.#silentTicks)
    if (this.state === 'dead') this.version++
    this.#awaitsEcho ||= this.#silentTicks >= SILENT_TICKS || this.#isFilterCheckDue
    return this.#awaitsEcho
  }

  #endFilterCheck(result: 'reachable' | 'filtered'): void {
    if (this.#path !== result) this.version++
    this.#path = result
    this.#periodsSinceFilterCheck = 0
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
