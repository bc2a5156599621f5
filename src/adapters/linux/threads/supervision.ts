/** Shared between the main thread and a supervised thread. */
export interface Supervision {
  /** An eventfd that counts unread messages. The thread sleeps until it is readable. */
  readonly wakeFd: number
  /** A shared number. Any value except RUN ends the thread. */
  readonly stop: Int32Array
}

export const RUN = 0
export const END = 1
