/** Calculates the delay before a retry, and waits. */
import { type Clock, isTransient, KubeError, type Random } from '../../ports/index.ts'

const FIRST_MS = 200
const MAX_BACKOFF_MS = 15_000
/** A proxy may answer with `Retry-After: 0`. */
const MIN_RETRY_AFTER_MS = 1_000
const MAX_RETRY_AFTER_MS = 60_000
/** A single read reports the error if it would have to wait longer. */
const MAX_READ_BACKOFF_MS = 5_000

/**
 * The delay after the n-th failure in a row (n from 1): 200 ms, doubling to 15 s. Half of it is random, so that many
 * clients do not return at the same time. It is at least once to twice Retry-After, up to a minute.
 */
export function backoffMs(failures: number, random: Random, retryAfterMs = 0): number {
  const full = Math.min(MAX_BACKOFF_MS, FIRST_MS * 2 ** (failures - 1))
  const share = random.next()
  return Math.max(full * (0.5 + share / 2), Math.min(retryAfterMs * (1 + share), MAX_RETRY_AFTER_MS))
}

/** The delay before a failed read is repeated. Undefined if a retry cannot help now. */
export function readRetryDelayMs(error: unknown, attempt: number, random: Random): number | undefined {
  if (!isTransient(error)) return undefined
  const delay = backoffMs(attempt, random, error.retryAfterMs)
  return delay <= MAX_READ_BACKOFF_MS ? delay : undefined
}

/**
 * The delay before any request is repeated. Undefined if it must not be, or if that cannot help. If a server answers
 * 429 or 503 with Retry-After, it has not started the request. Then even writes are repeated, regardless of `attempts`.
 */
export function repeatDelayMs(error: unknown, attempt: number, attempts: number, random: Random): number | undefined {
  if (!(error instanceof KubeError)) return undefined
  const { status, retryAfterMs } = error
  if ((status === 429 || status === 503) && retryAfterMs !== undefined)
    return Math.max(retryAfterMs, MIN_RETRY_AFTER_MS) * (1 + random.next() / 2)
  return attempt < attempts ? readRetryDelayMs(error, attempt, random) : undefined
}

/** Resolves after `ms`, or at once if the signal is aborted. */
export async function pause(clock: Clock, ms: number, signal?: AbortSignal): Promise<void> {
  if (signal?.aborted) return
  await new Promise<void>(resolve => {
    const end = () => {
      timer.cancel()
      signal?.removeEventListener('abort', end)
      resolve()
    }
    const timer = clock.after(ms, end)
    signal?.addEventListener('abort', end)
  })
}
