import type { Clock, Timer } from '../../ports/index.ts'

/**
 * Runs `work`, and meanwhile calls `findFailure` at intervals. The first failure resolves `stop`, by which the work
 * ends its program. A call that rejects finds nothing, because the API server may come back.
 */
export async function watched<T>(
  clock: Clock,
  intervalMs: number,
  findFailure: () => Promise<Error | undefined>,
  work: (stop: Promise<Error>) => Promise<T>,
): Promise<T> {
  let timer: Timer | undefined
  let hasEnded = false
  const stop = new Promise<Error>(resolve => {
    const check = async () => {
      const failure = await findFailure().catch(() => undefined)
      if (failure) resolve(failure)
      else if (!hasEnded) timer = clock.after(intervalMs, check)
    }
    timer = clock.after(intervalMs, check)
  })
  try {
    return await work(stop)
  } finally {
    hasEnded = true
    timer?.cancel()
  }
}
