import { type Clock, sleep } from '../../ports/index.ts'

/** A long calculation, which yields wherever it may be paused. */
export type Steps<T> = Generator<void, T, void>

const SLICE_MS = 50

export function runAtOnce<T>(steps: Steps<T>): T {
  for (;;) {
    const step = steps.next()
    if (step.done) return step.value
  }
}

/** Lets a server answer other requests meanwhile. */
export async function runInSlices<T>(steps: Steps<T>, clock: Clock): Promise<T> {
  let endMs = clock.monotonic() + SLICE_MS
  for (;;) {
    const step = steps.next()
    if (step.done) return step.value
    if (clock.monotonic() < endMs) continue
    await sleep(clock, 0)
    endMs = clock.monotonic() + SLICE_MS
  }
}
