import { type Address, formatAddress, parseAddress } from '../../../core/ip/index.ts'
import { afterRunningFor, type Clock, type Logger, type Random, type Timer } from '../../../ports/index.ts'

export interface JoinerOptions {
  readonly own: Address
  /** Whether joins take only milliseconds, as between speakers of this project. */
  readonly fast: boolean
  /** Timeout of a join, unless `fast` is set. */
  readonly timeoutMs: number
  /** Addresses of members. */
  readonly present: () => ReadonlySet<string>
  /** Exchanges the full state with the node at this address. Rejects if that fails. */
  readonly join: (address: Address, withinMs: number) => Promise<void>
  /** Called when another speaker is known, when there is none, or after the time limit. */
  readonly joined: () => void
  /** Called with the number of failed joins in a round. */
  readonly failed: (count: number) => void
  readonly clock: Clock
  readonly random: Random
  readonly log: Logger
}

/** The start of the speaker waits this long for the first discovery. */
const DISCOVERY_MS = 5000
/**
 * Speakers that start together refuse connections until each of them listens. So a speaker that reaches no other one
 * tries again every `againMs`, and assumes that it is alone only after `afterMs`. A speaker that does not answer may
 * still run, but a node that refuses the connection has none. So `refusedRounds` rounds in a row that every node
 * refuses end the wait sooner.
 */
const ALONE = { afterMs: 2000, againMs: 200, refusedRounds: 3 }
const REFUSED = /ECONNREFUSED|connection refused/
/** Time between rounds of joins. */
const REJOIN_MS = { fast: 1000, usual: 5000 }
/** Timeout of a fast join. It is short, so that a healed partition is noticed soon. */
const FAST_JOIN_MS = 1500
/** A join transfers all members. With a fixed limit a busy speaker would never join a large cluster. */
const MS_PER_SPEAKER = 10
/** Number of joins at the same time. */
const PARALLEL_JOINS = 8
/** For an unreachable speaker another member is queried in each of the first ten rounds, then in every tenth. */
const SYNC_ROUNDS = 10

interface Failure {
  readonly address: string
  readonly why: string
}

/** Joins every speaker that is not a member, again and again, so that the cluster recovers from partitions. */
export class Joiner {
  readonly #options: JoinerOptions
  /** Addresses of the other speakers; undefined before the first discovery. */
  #addresses: ReadonlySet<string> | undefined
  #busy = false
  #again = false
  #isOvertaking = false
  #isSyncing = false
  /** Members changed since the round began. */
  #hasChanged = false
  /** Addresses that could not be joined, and for how many rounds in a row. */
  #unreached = { addresses: '', rounds: 0 }
  /** Rounds in a row in which every node refused the connection. */
  #refusedRounds = 0
  #timer: Timer | undefined
  /** Ends the wait for the first join. */
  #limit: Timer
  #joined = false
  #stopped = false

  constructor(options: JoinerOptions) {
    this.#options = options
    this.#limit = options.clock.after(DISCOVERY_MS, () => this.#endWait())
  }

  stop(): void {
    this.#stopped = true
    for (const timer of [this.#timer, this.#limit]) timer?.cancel()
  }

  /** Whether a speaker should be at the address. */
  expects(address: string): boolean {
    return this.#addresses?.has(address) ?? false
  }

  get expectedOthers(): number {
    const own = this.expects(formatAddress(this.#options.own)) ? 1 : 0
    return (this.#addresses?.size ?? 0) - own
  }

  discover(addresses: ReadonlySet<string>): void {
    const before = this.#addresses
    this.#addresses = addresses
    if (before === undefined && !this.#joined) {
      this.#limit.cancel()
      const waitMs = Math.max(ALONE.afterMs, this.#transferMs)
      this.#limit = afterRunningFor(this.#options.clock, waitMs, () => this.#endWait())
    }
    const fresh = [...addresses].some(address => !before?.has(address))
    if (fresh) this.#refusedRounds = 0
    if (before === undefined || fresh) void this.#round()
  }

  /** Call it after each change of the members: a speaker may be missing now. */
  membersChanged(): void {
    this.#hasChanged = true
    if (!this.#busy && this.#timer === undefined && !this.#stopped && this.#addresses !== undefined)
      this.#roundAfter(this.#pauseMs)
  }

  /** `isHeard`: heartbeats of a missing speaker arrive, so a join would succeed now. */
  rejoin(isHeard = false): void {
    if (isHeard && this.#busy && this.#joined) void this.#overtake()
    const msg = this.#busy ? 'previous discovery in progress - doing nothing' : 'triggering discovery'
    this.#options.log.debug({ op: 'memberDiscovery', msg })
    void this.#round()
  }

  /** The joins of the current round may have begun during an outage, and then hang until their timeout. */
  async #overtake(): Promise<void> {
    if (this.#isOvertaking) return
    this.#isOvertaking = true
    await this.#joinAll(this.#missing())
    this.#isOvertaking = false
  }

  /** Runs one round of joins. Only one runs at a time. */
  async #round(): Promise<void> {
    if (this.#addresses === undefined || this.#stopped) return
    if (this.#busy) {
      this.#again = true
      return
    }
    this.#busy = true
    this.#hasChanged = false
    this.#timer?.cancel()
    this.#timer = undefined
    const targets = this.#missing()
    const failures = await this.#joinAll(targets)
    void this.#syncWithAnotherMember(targets) // that member may have failed too, which must not delay the next round
    this.#busy = false
    if (this.#stopped) return
    if (failures.length > 0) this.#options.failed(failures.length)
    this.#report(targets.length, failures)
    if (targets.length === 0 || this.#options.present().size > 1) this.#endWait()
    else this.#countRefusals(targets, failures)
    const again = this.#again
    this.#again = false
    // While every speaker is a member, no timer runs.
    if (again || this.#hasChanged || targets.length > 0 || !this.#joined) this.#roundAfter(again ? 0 : this.#pauseMs)
  }

  #countRefusals(targets: readonly Address[], failures: readonly Failure[]): void {
    const refused = failures.filter(({ why }) => REFUSED.test(why))
    this.#refusedRounds = refused.length === targets.length ? this.#refusedRounds + 1 : 0
    if (this.#refusedRounds >= ALONE.refusedRounds) this.#endWait()
  }

  #roundAfter(ms: number): void {
    this.#timer = this.#options.clock.after(ms, () => void this.#round())
  }

  get #transferMs(): number {
    return MS_PER_SPEAKER * (this.#addresses?.size ?? 0)
  }

  get #joinMs(): number {
    return this.#options.fast ? Math.max(FAST_JOIN_MS, this.#transferMs) : this.#options.timeoutMs
  }

  get #pauseMs(): number {
    if (!this.#joined) return ALONE.againMs
    return this.#options.fast ? REJOIN_MS.fast : REJOIN_MS.usual
  }

  #endWait(): void {
    this.#limit.cancel()
    if (this.#joined) return
    this.#joined = true
    this.#options.joined()
  }

  #missing(): Address[] {
    const own = formatAddress(this.#options.own)
    const present = this.#options.present()
    const missing = [...(this.#addresses ?? [])].filter(address => address !== own && !present.has(address))
    return missing.map(parseAddress).filter(address => address !== undefined)
  }

  async #joinAll(targets: readonly Address[]): Promise<Failure[]> {
    const { present, join } = this.#options
    const failures: Failure[] = []
    const waiting = [...targets]
    const worker = async () => {
      for (let target = waiting.shift(); target !== undefined && !this.#stopped; target = waiting.shift()) {
        const text = formatAddress(target)
        if (present().has(text)) continue // learned from the state of another speaker
        const failed = (error: Error) =>
          void failures.push({ address: text, why: String(error.cause ?? error.message) })
        await join(target, this.#joinMs).catch(failed)
      }
    }
    await Promise.all(Array.from({ length: PARALLEL_JOINS }, worker))
    return failures
  }

  /**
   * Exchanges state with another member if a speaker cannot be reached. If only the path to that speaker is broken,
   * other members know it. Gossip may have missed this node, and the next regular push/pull is up to 30 s away.
   */
  async #syncWithAnotherMember(targets: readonly Address[]): Promise<void> {
    const { present, own, random, join } = this.#options
    const unreached = targets.map(formatAddress).filter(address => !present().has(address))
    const addresses = unreached.join()
    const rounds = addresses === this.#unreached.addresses ? this.#unreached.rounds + 1 : 1
    this.#unreached = { addresses, rounds }
    const others = [...present()].filter(address => address !== formatAddress(own))
    if (this.#stopped || this.#isSyncing || unreached.length === 0 || others.length === 0) return
    if (rounds > SYNC_ROUNDS && rounds % SYNC_ROUNDS !== 0) return
    const address = parseAddress(others[Math.floor(random.next() * others.length)]!)!
    this.#isSyncing = true
    await join(address, this.#joinMs).catch(() => {})
    this.#isSyncing = false
  }

  #report(expected: number, failures: readonly Failure[]): void {
    const { log, present } = this.#options
    const line = { op: 'memberDiscovery', msg: 'partial join' }
    if (failures.length === 0) {
      log.recovered(line)
      if (expected === 0) return
      const others = Math.max(0, present().size - 1)
      log.info({ op: 'Member detection', msg: 'memberlist join successfully', 'number of other nodes': others })
      return
    }
    log.error({ ...line, joined: expected - failures.length, expected, error: describeFailures(failures) })
  }
}

/** Names addresses and causes apart, so that the text stays the same while the same speakers are down. */
function describeFailures(failures: readonly Failure[]): string {
  const addresses = failures.map(({ address }) => address)
  const causes = new Set(failures.map(({ why }) => why))
  return `${addresses.sort().join(', ')}: ${[...causes].sort().join('; ')}`
}
