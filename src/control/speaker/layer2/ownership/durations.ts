import { HANDOVER_MS, SEARCH_MS } from '../../../../ports/index.ts'

/** In milliseconds. */
export const DURATIONS = {
  /** In an ordinary takeover, both the former owner and the new one have acted within this time. */
  takeover: 300,
  /** Another node may take over from a failed owner within this time. */
  newOwner: 1000,
  /** A winner whose agent is silent stops answering within this time of hearing the node that retains its address. */
  winnerGivesWay: 1500,
  /** Reopened watches mostly catch up in this time. */
  catchUp: 1000,
  /** A speaker that has just returned is no missing owner. It has this long to catch up, and to wait for its agent. */
  return: SEARCH_MS + HANDOVER_MS.agent,
  /** While another node answers in place of this one, each address is asked for again after this time. */
  queryAgain: 500,
  /** The pause between two such queries. Each is a broadcast, and switches limit the rate of ARP frames. */
  betweenQueries: 200,
  /** The same two times on standby. If all speakers lack the API server, they send ten queries a second together. */
  standbyQueryAgain: 3000,
  betweenStandbyQueriesPerSpeaker: 100,
} as const
