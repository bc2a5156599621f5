import type { Clock, Task, Timer } from '../../ports/index.ts'

export interface Polling<Result> {
  readonly name: string
  readonly clock: Clock
  readonly firstPauseMs: number
  read(): Promise<Result>
  /** Returns the time from the start of this read to the next one. It is not called after the task has stopped. */
  handle(result: Result): number
}

/** A task that reads something again and again, with never more than one read at a time. */
export function pollingTask<Result>({ name, clock, firstPauseMs, read, handle }: Polling<Result>): Task {
  let timer: Timer | undefined
  let isStopped = false

  const poll = async () => {
    const startMs = clock.monotonic()
    const result = await read()
    if (!isStopped) pollAfter(startMs + handle(result) - clock.monotonic())
  }
  const pollAfter = (ms: number) => {
    timer = clock.after(Math.max(0, ms), () => void poll())
  }

  return {
    name,
    start: () => pollAfter(firstPauseMs),
    stop: () => {
      isStopped = true
      timer?.cancel()
    },
  }
}
