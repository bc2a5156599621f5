/** What a fault meant for the client, in figures. */

/** Something that happened on a client's path. `at` is in milliseconds since 1970. */
export interface LaneEvent {
  readonly lane: 'heartbeat' | 'election' | 'arp' | 'request'
  readonly at: number
  readonly node?: string
  readonly error?: string
}

export interface Outage {
  readonly failed: number
  /** Milliseconds after the fault. Absent as long as it has not happened. */
  readonly electedAfter?: number
  readonly arpAfter?: number
  /** The longest time without an answer, from the last one before the fault on. It may not have ended. */
  readonly longestMs: number
}

/** `events` in any order; those before the fault may be missing. */
export function outageSince(fault: number, events: readonly LaneEvent[]): Outage {
  const first = (lane: LaneEvent['lane']) => {
    const times = events.filter(event => event.lane === lane && event.at >= fault).map(({ at }) => at - fault)
    return times.length === 0 ? undefined : Math.round(Math.min(...times))
  }
  const requests = events.filter(({ lane }) => lane === 'request')
  const answers = requests
    .filter(({ error }) => error === undefined)
    .map(({ at }) => at)
    .sort((a, b) => a - b)
  const before = answers.findLastIndex(at => at <= fault)
  const lastRequest = Math.max(fault, ...requests.map(({ at }) => at))
  const since = [answers[before] ?? fault, ...answers.slice(before + 1), lastRequest]
  const gaps = since.slice(1).map((at, index) => at - since[index]!)
  const [electedAfter, arpAfter] = [first('election'), first('arp')]
  return {
    failed: requests.filter(({ at, error }) => at >= fault && error !== undefined).length,
    longestMs: Math.round(Math.max(0, ...gaps)),
    ...(electedAfter !== undefined && { electedAfter }),
    ...(arpAfter !== undefined && { arpAfter }),
  }
}
