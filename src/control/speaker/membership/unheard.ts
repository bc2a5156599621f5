/** Warns of speakers that memberlist reaches, and whose heartbeats do not arrive. A firewall is the usual cause. */
import type { Clock, Logger, Timer } from '../../../ports/index.ts'
import type { Observations } from './view.ts'

/** Memberlist drops a dead speaker long before. */
const WARN_AFTER_MS = 15_000

export class UnheardSpeakers {
  readonly #self: string
  readonly #clock: Clock
  readonly #log: Logger
  /** A timer stays after its warning, so that there is only one. */
  readonly #timers = new Map<string, Timer>()

  constructor(self: string, clock: Clock, log: Logger) {
    this.#self = self
    this.#clock = clock
    this.#log = log
  }

  update({ listed, direct }: Pick<Observations, 'listed' | 'direct'>): void {
    const isUnheard = (node: string) => {
      const member = listed.get(node)
      return node !== this.#self && member?.heartbeats && !member.suspect && direct.get(node)?.state !== 'alive'
    }
    for (const [node, timer] of this.#timers) {
      if (isUnheard(node)) continue
      timer.cancel()
      this.#timers.delete(node)
    }
    for (const node of listed.keys()) {
      if (!isUnheard(node) || this.#timers.has(node)) continue
      const timer = this.#clock.after(WARN_AFTER_MS, () => this.#warn(node))
      this.#timers.set(node, timer)
    }
  }

  stop(): void {
    for (const timer of this.#timers.values()) timer.cancel()
  }

  #warn(node: string): void {
    const msg =
      `memberlist reaches the speaker on ${node}, but its heartbeats do not arrive, so a failover takes longer; ` +
      'allow the heartbeat port (UDP 7947 by default) in both directions between the nodes'
    this.#log.warn({ op: 'heartbeat', event: 'heartbeatsMissing', node, msg })
  }
}
