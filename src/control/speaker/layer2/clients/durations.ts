import { SEARCH_MS } from '../../../../ports/index.ts'
import { REPETITION_INTERVAL_MS } from '../../../../protocols/responder/index.ts'

const tick = REPETITION_INTERVAL_MS
/** Upstream needs this long to notice a dead speaker. It then announces all its addresses for 5 s. */
const UPSTREAM = { earliest: 5000, latest: 8000, announces: 5000 }

/** When gratuitous packets are repeated, in milliseconds after the first. The responder's own rounds end at 4.4 s. */
export const SERIES_MS = [7000, 11_000, 16_000, 24_000, 36_000, 54_000, 80_000, 120_000]

/** The other times that concern clients, in milliseconds. */
export const DURATIONS = {
  tick,
  /** Within this time, all speakers have acted on the loss of one. Until then, two of them may claim an address. */
  handover: SEARCH_MS,
  /** The responder gets some time to send the last repetition. */
  series: SERIES_MS.at(-1)! + 10 * tick,
  /** To be no worse than upstream, all addresses are repeated at every tick for this long after a speaker's death. */
  afterDeath: UPSTREAM.latest + UPSTREAM.announces,
  /** After a fault, a speaker finds the others one by one, and still holds their addresses for up to this time. */
  doubt: SEARCH_MS + tick,
  /** In a pause of this length, other speakers may have taken this node's addresses. */
  pause: 400,
  /** After a shorter pause, the node announces again at once, because connections to it may still be open. */
  hang: UPSTREAM.earliest,
  /** Within this time of waking, the other speakers have found this one, and have asked it to announce again. */
  waking: 5 * SEARCH_MS,
} as const
