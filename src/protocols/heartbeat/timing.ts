/** Calculates when heartbeats are sent and how long a peer may be silent. Times in milliseconds. */

export interface Timing {
  /** Between two packets to the same peer, in the mesh of a small cluster. */
  readonly intervalMs: number
  /** After this silence a peer is asked for an answer in each interval. */
  readonly suspectAfterMs: number
  /** After this silence it is dead. */
  readonly deadAfterMs: number
  /** After this silence a dead or left peer is forgotten, unless its address is still discovered and its own. */
  readonly forgetAfterMs: number
  /** A peer may pause for this time before its silence counts. Default 0. */
  readonly pauseMs?: number
}

/** A peer is suspect after two and a half missing packets, and dead after four unanswered requests. */
export const DEFAULT_TIMING: Timing = { intervalMs: 50, suspectAfterMs: 125, deadAfterMs: 300, forgetAfterMs: 60_000 }

/** `--fast-failover`: a fifth of the default times. */
export const FAST_FAILOVER_TIMING: Timing = {
  intervalMs: 10,
  suspectAfterMs: 25,
  deadAfterMs: 60,
  forgetAfterMs: DEFAULT_TIMING.forgetAfterMs,
}

/** Packets have no flag for fast failover, but no other speaker of any release announces so short an interval. */
export const isFastInterval = (intervalMs: number): boolean => intervalMs < DEFAULT_TIMING.intervalMs

/** What a node sends, without requests and answers. With more than 16 peers, each gets fewer packets. */
const MAX_PACKETS_PER_SECOND = 320
/** Most packets sent at once, so that other work of the thread does not wait. */
export const MAX_BATCH = 8
/** The interval that a peer announces counts up to this factor. */
const MAX_INTERVAL_FACTOR = 32
/** Silence up to this many times the longest recent gap is normal. */
const NORMAL_GAPS = 3
/** The longest recent gap halves in this time. */
const GAP_HALF_LIFE_MS = 10_000
/** Longer gaps are outages, and do not count. */
const MAX_GAP_MS = 1000
/** Other nodes learn that a peer is missing before it is dead here, so that none has to wait for a confirmation. */
const CONFIRMATION_SHARE = 0.6
/** An alert lasts this many rounds, so that lost packets do not matter, and at least this long. */
const ALERT = { rounds: 4, ms: 1000 }
/**
 * Times of the ring, in intervals of the mesh: between heartbeats, between requests, the wait for an answer, and the
 * jitter.
 */
const RING = { interval: 3.4, request: 0.4, answer: 2.3, jitter: 0.2 }
/** Times of echo requests, in the same unit. An interval and three retries are less than the ring needs for a crash. */
const ECHO = { interval: 4, retry: 1.2 }
/** A slow node answers all its peers in this share of a round. */
const ANSWER_SHARE = 0.1
/** In the ring, a delay up to this many times the longest recent one is normal. */
const NORMAL_DELAYS = 2

/** Splits a round, in which each peer gets a packet, into parts. */
export function roundOf(peers: number, { intervalMs }: Timing): { roundMs: number; parts: number; size: number } {
  const roundMs = Math.ceil(Math.max(intervalMs, (peers * 1000) / MAX_PACKETS_PER_SECOND))
  const parts = Math.max(1, Math.ceil(peers / MAX_BATCH))
  return { roundMs, parts, size: Math.ceil(peers / parts) }
}

/** How long a speaker that saw a change tells the others to use the mesh. */
export function alertMs(peers: number, timing: Timing): number {
  return Math.max(ALERT.ms, ALERT.rounds * roundOf(peers, timing).roundMs)
}

export const ringIntervalMs = ({ intervalMs }: Timing): number => Math.round(RING.interval * intervalMs)

/** A suspect in the ring is probed more often than one in the mesh, because it sends fewer packets by itself. */
export const ringRequestMs = ({ intervalMs }: Timing): number => RING.request * intervalMs

/**
 * Timers in the ring expire early by up to this time. The earliest one sends a heartbeat around the ring. Its speaker
 * wakes up twice, so the speakers take turns.
 */
export const ringJitterMs = ({ intervalMs }: Timing): number => RING.jitter * intervalMs

/** Between echo requests that are answered. All speakers together send a kernel at most 1,000 a second. */
export const echoIntervalMs = (peers: number, { intervalMs }: Timing): number =>
  Math.max(ECHO.interval * intervalMs, peers)

export const echoRetryMs = ({ intervalMs }: Timing): number => ECHO.retry * intervalMs

export interface SilenceLimits {
  readonly suspectMs: number
  readonly missingMs: number
  readonly deadMs: number
}

/**
 * How long a peer that sends every `peerIntervalMs` may be silent. The longest recent gap shows the packet loss and how
 * busy both nodes are, so silence up to three times as long is normal.
 */
export function silenceLimits(peerIntervalMs: number, gapMs: number, timing: Timing): SilenceLimits {
  const factor = Math.min(Math.max(1, peerIntervalMs / timing.intervalMs), MAX_INTERVAL_FACTOR)
  const suspectMs = Math.max(timing.suspectAfterMs * factor + (timing.pauseMs ?? 0), NORMAL_GAPS * gapMs)
  const requestsMs = timing.deadAfterMs - timing.suspectAfterMs
  return { suspectMs, missingMs: suspectMs + CONFIRMATION_SHARE * requestsMs, deadMs: suspectMs + requestsMs }
}

/**
 * How long the predecessor in the ring may be silent. After it was reported as missing, the other speakers get time to
 * probe it too.
 */
export function predecessorLimits(delayMs: number, timing: Timing): SilenceLimits {
  const dueMs = ringIntervalMs(timing) + (timing.pauseMs ?? 0)
  const answerMs = RING.answer * timing.intervalMs
  const missingMs = dueMs + Math.max(answerMs, NORMAL_DELAYS * delayMs)
  return { suspectMs: dueMs + ringRequestMs(timing), missingMs, deadMs: missingMs + answerMs }
}

/**
 * How long a peer may be silent after its successor reported it as missing. All speakers probe it at once, so it gets
 * more time in a large cluster.
 */
export function reportedLimits(roundMs: number, { intervalMs }: Timing): SilenceLimits {
  const deadMs = RING.answer * intervalMs + ANSWER_SHARE * (roundMs - intervalMs)
  return { suspectMs: 0, missingMs: CONFIRMATION_SHARE * deadMs, deadMs }
}

/** How long after its last heartbeat a peer in a small ring is dead. */
export const DEFAULT_DETECTION_MS = predecessorLimits(0, DEFAULT_TIMING).deadMs

/** `--failure-detection-time`: the same packets, and longer limits. */
export function timingOf(detectionMs: number): Timing {
  return { ...DEFAULT_TIMING, pauseMs: detectionMs - DEFAULT_DETECTION_MS }
}

/** What is left of the longest recent gap after `elapsedMs`. */
export const decayed = (gapMs: number, elapsedMs: number): number => gapMs * 2 ** (-elapsedMs / GAP_HALF_LIFE_MS)

/** The longest recent gap, including a new one. */
export function longestGap(gapMs: number, newGapMs: number): number {
  const before = decayed(gapMs, newGapMs)
  return newGapMs > MAX_GAP_MS ? before : Math.max(before, newGapMs)
}

/**
 * How long this node was blocked, from the delay of a tick. Packets of peers may wait unread in that time, so it does
 * not count as their silence. A delay up to one interval is normal.
 */
export const blockedMs = (lateMs: number, { intervalMs }: Timing): number => (lateMs > intervalMs ? lateMs : 0)

/** A leave is sent several times, because UDP loses packets. */
export const LEAVES = 3
export const LEAVE_GAP_MS = 20
