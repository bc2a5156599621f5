import type { Clock, Logger, Random, Timer } from '../../ports/index.ts'
import { pushPullScale } from './arithmetic.ts'
import type { MemberlistConfig } from './config.ts'
import { isPresent, type Member } from './member.ts'
import type { Members } from './members.ts'
import { shuffled } from './sample.ts'

export interface GossipOptions {
  readonly name: string
  readonly clock: Clock
  readonly random: Random
  readonly log: Logger
  readonly config: MemberlistConfig
  readonly members: Members
  readonly hasUpdates: () => boolean
  /** Sends updates to one node. Returns false if none are left. */
  readonly sendUpdates: (to: Member) => boolean
  /** Exchanges the full state with one node. */
  readonly pushPull: (peer: Member) => Promise<void>
}

/** Sends updates to a few nodes each interval, and now and then exchanges the full state with one. */
export class Gossip {
  readonly #options: GossipOptions
  readonly #timers = new Map<'gossip' | 'push/pull', Timer>()
  #stopped = false

  constructor(options: GossipOptions) {
    this.#options = options
  }

  start(): void {
    const { random, config } = this.#options
    this.updatesQueued()
    if (config.pushPullIntervalMs > 0) this.#pushPullLater(random.next() * config.pushPullIntervalMs, true)
  }

  stop(): void {
    this.#stopped = true
    for (const timer of this.#timers.values()) timer.cancel()
  }

  /** Call it when there are updates: without any, no timer runs. */
  updatesQueued(): void {
    const { clock, config, hasUpdates } = this.#options
    if (this.#stopped || this.#timers.has('gossip') || !hasUpdates()) return
    const again = () => {
      this.#timers.delete('gossip')
      this.#gossip()
      this.updatesQueued()
    }
    this.#timers.set('gossip', clock.after(config.gossipIntervalMs, again))
  }

  #gossip(): void {
    const { config, clock, random, sendUpdates } = this.#options
    const recent = clock.monotonic() - config.gossipToTheDeadMs
    const others = this.#others(member => isPresent(member) || (member.state === 'dead' && member.sinceMs >= recent))
    for (const peer of shuffled(others, random).slice(0, config.gossipNodes)) if (!sendUpdates(peer)) return
  }

  /** The first timer only adds a random delay, so that nodes that start together do not exchange state together. */
  #pushPullLater(ms: number, first = false): void {
    const { clock, config, members } = this.#options
    const again = () => {
      this.#pushPullLater(config.pushPullIntervalMs * pushPullScale(members.size))
      if (!first) this.#pushPull()
    }
    this.#timers.set('push/pull', clock.after(ms, again))
  }

  #pushPull(): void {
    const { random, log, pushPull } = this.#options
    const [peer] = shuffled(
      this.#others(({ state }) => state === 'alive'),
      random,
    )
    if (peer === undefined) return
    pushPull(peer).catch(error => {
      if (!this.#stopped)
        log.error({ msg: `memberlist: Push/Pull with ${peer.name} failed: ${(error as Error).message}`, error })
    })
  }

  #others(matches: (member: Member) => boolean): Member[] {
    const { members, name } = this.#options
    return members.all().filter(member => member.name !== name && matches(member))
  }
}
