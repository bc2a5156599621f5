import type { Clock } from '../../../ports/index.ts'

/** The number of open connections, by address. */
export type Counts = Readonly<Record<string, number>>

/** The pause after a count is so many times as long as the count. */
const PAUSE_FACTOR = 15
/** A count also takes long if the process was paused meanwhile. */
const MAX_PAUSE_MS = 60_000

/**
 * A waiting drain asks for the connections every 2 s, and a count reads all of conntrack, which takes about a second
 * on a busy node. So the returned function repeats its last answer during a pause. It never repeats that there are no
 * connections, because the administrator then reboots the node.
 */
export function spacedByCost(count: () => Promise<Counts>, clock: Clock): () => Promise<Counts> {
  let last: Counts = {}
  let nextMs = 0
  return async () => {
    const startMs = clock.monotonic()
    if (startMs < nextMs && Object.keys(last).length > 0) return last
    last = await count()
    const endMs = clock.monotonic()
    nextMs = endMs + Math.min(MAX_PAUSE_MS, PAUSE_FACTOR * (endMs - startMs))
    return last
  }
}
