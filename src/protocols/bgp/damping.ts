/** Calculates the waiting times of a session, in milliseconds. */

/** The default ConnectRetryTimer (RFC 4271 section 10). */
const DEFAULT_CONNECT_RETRY_MS = 120_000

/** The time in Idle after the n-th failure in a row, to damp reconnects (RFC 4271 section 8.1.3). */
export function idleHoldMs(failures: number, maxMs = DEFAULT_CONNECT_RETRY_MS): number {
  return failures <= 1 ? 0 : Math.min(1000 * 2 ** Math.min(failures - 2, 30), maxMs)
}

/** Limits `idleHoldMs` to 4 s. */
const MAX_DIAL_FAILURES = 4

/**
 * The number of failures after an attempt that got no TCP connection. Damping protects a peer from sessions that fail
 * again and again. A peer that is down needs none, and has no routes from its return until the next attempt. So the
 * number stays low, unless a ConnectRetryTimer is configured.
 */
export function failuresAfterDial(failures: number, connectRetryMs: number | undefined): number {
  return connectRetryMs === undefined ? Math.min(failures + 1, MAX_DIAL_FAILURES) : failures + 1
}

/** After this time in Established earlier failures no longer count. */
export const STABLE_MS = 30_000

/**
 * The longest time for one connection attempt. TCP waits ever longer between SYNs, so a new attempt finds a returning
 * peer sooner.
 */
const DIAL_MS = 10_000

export function dialMs(connectRetryMs = DEFAULT_CONNECT_RETRY_MS): number {
  return Math.min(connectRetryMs, DIAL_MS)
}

/** The "large value" of the HoldTimer in OpenSent (RFC 4271 section 8.2.2). */
export const OPEN_HOLD_MS = 240_000

/** The smaller hold time of both sides, in whole seconds. 0 turns the timers off (RFC 4271 section 4.2). */
export function agreedHoldMs(oursMs: number, theirsSeconds: number): number {
  return 1000 * Math.min(holdSeconds(oursMs), theirsSeconds)
}

export function holdSeconds(ms: number): number {
  return Math.min(Math.trunc(ms / 1000), 0xffff)
}

/** The least time between two KEEPALIVEs (RFC 4271 section 4.4). */
export const MIN_KEEPALIVE_MS = 1000

/** A third of the hold time (RFC 4271 section 4.4), or the configured time if it is shorter. */
export function keepaliveMs(agreedHold: number, configured: number | undefined): number {
  if (agreedHold === 0) return 0
  return Math.max(MIN_KEEPALIVE_MS, Math.min(configured || Number.POSITIVE_INFINITY, agreedHold / 3))
}

/** RFC 9687 section 5: how long unsent data may wait. */
export function sendHoldMs(agreedHold: number): number {
  return Math.max(480_000, 2 * agreedHold)
}

/** A random factor of 0.75 to 1 to avoid synchronisation (RFC 4271 section 10). `random` is in [0, 1). */
export function jittered(ms: number, random: number): number {
  return ms * (1 - random / 4)
}
