/** Upper limits of takeover times, calculated from the timing of heartbeats and memberlist. */
import { CHECK_INTERVAL_MS, GRACE_MS } from '../../control/speaker/forwarding/index.ts'
import { DEFAULT_TIMING, roundOf, silenceLimits } from '../../protocols/heartbeat/index.ts'
import { FAST_LAN } from '../../protocols/memberlist/index.ts'
import { TOLERATED } from './actual-state.ts'

/**
 * Speakers adapt to gaps between heartbeats. This is the longest gap that they can have learned from packet loss, from
 * tolerated stalls, and from faults that were just too short to count as failures.
 */
export const LEARNED_MS = { calm: 100, stalls: TOLERATED.stallMs + 100, troubles: 1000 }
/** For the delay of a packet, one retransmission, and the event loops. */
const SLACK_MS = 150

/**
 * The longest time from a crash to the last takeover. Two survivors confirm the silence to each other, so heartbeats
 * decide. A single survivor waits for memberlist: slow probes of all dead nodes, and a suspicion without confirmation.
 */
export function takeoverBoundMs(survivors: number, cluster: number, learnedMs: number): number {
  const { roundMs } = roundOf(cluster - 1, DEFAULT_TIMING)
  const gapMs = Math.max(learnedMs, 2 * roundMs) // if a packet was lost recently
  if (survivors >= 2) return silenceLimits(roundMs, gapMs, DEFAULT_TIMING).deadMs + roundMs + SLACK_MS
  const { probeIntervalMs, suspicionMult } = FAST_LAN.fast!
  const probes = (cluster - 1) * probeIntervalMs * FAST_LAN.awarenessMaxMultiplier
  const scale = Math.max(1, Math.log10(cluster))
  return 1.5 * probes + FAST_LAN.suspicionMaxTimeoutMult * suspicionMult * probeIntervalMs * scale + SLACK_MS
}

/** After a partition heals, each address has a single owner within this time. */
export const HEALED_MS = 2000

/**
 * A speaker gives its addresses up this long after kube-proxy has stopped: until its next check, the grace period, and
 * one more check.
 */
export const NOTICE_MS = CHECK_INTERVAL_MS + GRACE_MS + 500

/**
 * A node that passes its check again and the interim owner act on the same report, each at its next notification, 5 ms
 * apart at most.
 */
export const OWNER_CHANGE_MS = 10

/** Clients follow within this time after the owners are as expected: speakers may ask each other to announce again. */
export const FOLLOW_MS = 4000

/**
 * The longest time until a failed node is detected among up to six speakers, some of them upstream's. Its probe begins
 * within 9 s and takes 1 s, and the suspicion, which others confirm, lasts 4 s. Half of that is added for speakers with
 * a reduced health score.
 */
export const MIXED_MS = 1.5 * (9000 + 1000 + 4000)

/** Keeps the longer of two limits for events that happened while it applied. */
export class LastingBound {
  #ms = 0
  #untilMs = 0

  /** The limit now. `ms` is the limit for the current state alone. */
  at(nowMs: number, ms: number): number {
    if (ms >= this.#ms || nowMs > this.#untilMs) {
      this.#ms = ms
      this.#untilMs = nowMs + ms
    }
    return this.#ms
  }
}
