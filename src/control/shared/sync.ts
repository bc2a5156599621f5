/** The result of applying a change. */
export type SyncResult =
  | 'success'
  /** A temporary failure. Retried after a delay. */
  | 'error'
  /** A permanent failure. Only a change can repair it. */
  | 'error, no retry'
