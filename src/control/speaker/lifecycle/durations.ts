import { SEARCH_MS } from '../../../ports/index.ts'

/** All times of the lifecycle, in milliseconds. */
export const DURATIONS = {
  /** Speakers that start together wait for one another. One of them may never get ready. */
  coldStart: SEARCH_MS,
  /** A node that is back looks for the others and for the API server. Both may be gone for good. */
  search: SEARCH_MS,
  /** A node that is cut off has missed all the speakers behind the cut within this time of each other. */
  oneLoss: 5000,
  /** Watches that are behind for this long have lost the API server. On a busy node they need seconds to open. */
  apiLost: 5000,
  /** Reopened watches mostly catch up in this time. It is the limit while an address may be without an owner. */
  catchUp: 1000,
  /** A dead watch looks like a quiet one for up to 45 s. A suspicion reopens the watches at most this often. */
  verifyWatches: 5000,
  /** In an ordinary takeover, both the former owner and the new one have acted within this time. */
  takeover: 300,
  /** Another node may take over from a failed owner within this time. */
  newOwner: 1000,
  /** A speaker that has yielded an address answers again this soon after the other one gives it up. */
  queryAgain: 500,
  /** Each query is a broadcast, and switches limit ARP frames. */
  betweenQueries: 200,
  /** The API server may be down for all speakers. Together they then ask for ten addresses a second at most. */
  samplePerSpeaker: 100,
  betweenSampleRounds: 3000,
  /** A new speaker asks the interim owners to release its addresses. The responder waits half as long for that. */
  reclaim: 2000,
  /** Routes with policy Local wait for the watches. The API server may be down, and this the only endpoint. */
  localRoutes: 5000,
  /** The ports of a switch, and the BGP sessions over them, come back within this time of each other. */
  returning: 15_000,
  /** Before announcing again, a node finds the others one by one, and gives up their addresses. */
  announceAgain: 250,
  /** The same while it misses speakers that it lost together with those that are back. They may be just behind. */
  announceAgainWhileMissing: 750,
  /** Further changes postpone that no longer than this. */
  announceAgainAtLatest: 2000,
  /** No event says that watches have caught up or that a session is up, so a speaker that waits for this polls. */
  pollWhileRejoining: 20,
  pollRouters: 100,
  pollWatches: 200,
} as const

/** Each further return doubles `--hold-down`, up to this factor. After that many quiet periods it is 1 again. */
export const MAX_HOLD_FACTOR = 8
