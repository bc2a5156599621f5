/** A long-running part of a program. Tasks are started in order and stopped in reverse. */
export interface Task {
  readonly name: string
  start(): Promise<void> | void
  /** Resolves when everything that it started has ended. */
  stop(): Promise<void> | void
  /** True, or a sentence that says what the task is waiting for. Absent: the task is always ready. */
  ready?(): true | string
}
