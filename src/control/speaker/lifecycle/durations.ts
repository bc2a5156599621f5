import { SEARCH_MS } from '../../../ports/index.ts'

/** All times of the lifecycle, in milliseconds. */
export const DURATIONS = {
  /** How long speakers that start together wait for one another. There is a limit because one may never get ready. */
  coldStart: SEARCH_MS,
  /** How long a node waits for the other speakers and the API server after a fault. Both may be gone for good. */
  search: SEARCH_MS,
  /** An alarm that is this late shows that the thread has stood still. Timers are always a little late. */
  stall: 50,
  /** Speakers that are lost within this time of each other count as one loss, as in a partition. */
  oneLoss: 5000,
  /** Watches that are behind for this long have lost the API server. On a busy node they need seconds to open. */
  apiLost: 5000,
  /**
   * A node that alone lacks the API server is outdated after this time, in which Kubernetes gives a node up too. Other
   * speakers need up to 45 s to notice a loss, so a shorter time would mistake a general one. The node stays outdated
   * as long after the loss, because kube-proxy retries less often than the speaker.
   */
  outdated: 50_000,
  /** Reopened watches mostly catch up in this time. It replaces `apiLost` while an address may have no owner. */
  catchUp: 1000,
  /**
   * The least time between two reopenings of watches that may be broken. Otherwise that shows only after up to 45 s.
   */
  verifyWatches: 5000,
  /** The longest rest after reopened watches were slow to catch up. The API server may have been down instead. */
  longestRest: 60_000,
  /**
   * How long routes with policy Local wait for the watches. There is a limit because the API server may be down while
   * this node has the only endpoint.
   */
  localRoutes: 5000,
  /** The ports of a switch, and the BGP sessions over them, come back within this time of each other. */
  returning: 15_000,
  /** The delay before announcing again, in which a node finds the other speakers and gives up their addresses. */
  announceAgain: 250,
  /** That delay while only some of the speakers that were lost together are back. The rest may follow in a moment. */
  announceAgainWhileMissing: 750,
  /** The longest delay before announcing again, however many changes follow. */
  announceAgainAtLatest: 2000,
  /** No event says that watches have caught up or that a session is up, so a speaker that waits for this polls. */
  pollWhileRejoining: 20,
  pollRouters: 100,
  pollWatches: 200,
  /** A node that has lost its link and all other speakers gets an event when either returns. */
  pollWithoutCarrier: 1000,
} as const

/** A speaker rests this many times as long as its reopened watches took to catch up. */
export const REST_FACTOR = 10

/** Each further return doubles `--hold-down`, up to this factor. After that many quiet periods it is 1 again. */
export const MAX_HOLD_FACTOR = 8
