/** What a fault means for the client, in figures and words. */
import { clock, count } from '../text.ts'

/** Something that happened on a client's path. `at` is in milliseconds since 1970. */
export interface LaneEvent {
  readonly lane: 'heartbeat' | 'election' | 'arp' | 'request'
  readonly at: number
  readonly node?: string
  readonly error?: string
}

/** Times in milliseconds since 1970. Only figures are kept, because an outage may last for hours. */
export interface Outage {
  readonly faultAt: number
  /** Of the requests that were sent since the fault. */
  readonly failed: number
  /** When the last of them was sent. */
  readonly failedAt?: number
  /** The last answer, which may be from before the fault. */
  readonly answeredAt?: number
  /** The longest time without an answer that has ended, from the last answer before the fault on. */
  readonly longestMs: number
  /** When that time ended. */
  readonly recoveredAt?: number
  readonly electedAt?: number
  readonly arpAt?: number
}

/** A fault is watched at least this long, which covers the slowest failover. */
export const MIN_WATCH_MS = 6000
/** A request is known to have failed only after its timeout of 1 s. */
const SETTLE_MS = 2000

/** `earlier`: what was seen before the fault. */
export function outageAt(faultAt: number, earlier: readonly LaneEvent[]): Outage {
  return withEvents({ faultAt, failed: 0, longestMs: 0 }, earlier)
}

/** Answers arrive in their order. A failure arrives late, with the time at which its request was sent. */
export function withEvents(outage: Outage, events: readonly LaneEvent[]): Outage {
  return isOver(outage) ? outage : events.reduce(withEvent, outage)
}

function withEvent(outage: Outage, { lane, at, error }: LaneEvent): Outage {
  const { faultAt, failed, failedAt = at, answeredAt = faultAt, longestMs } = outage
  if (lane === 'request' && error === undefined) {
    const isLongest = at > faultAt && at - answeredAt > longestMs
    return { ...outage, answeredAt: at, ...(isLongest && { longestMs: at - answeredAt, recoveredAt: at }) }
  }
  if (at < faultAt) return outage
  if (lane === 'request') return { ...outage, failed: failed + 1, failedAt: Math.max(failedAt, at) }
  if (lane === 'election') return { electedAt: at, ...outage }
  return lane === 'arp' ? { arpAt: at, ...outage } : outage
}

/** Whether the figures are final. */
export function isOver({ faultAt, failedAt = 0, answeredAt = 0, recoveredAt = 0 }: Outage): boolean {
  return answeredAt > Math.max(faultAt + MIN_WATCH_MS, failedAt + SETTLE_MS, recoveredAt + SETTLE_MS)
}

export function outageText(outage: Outage): string {
  const { faultAt, electedAt, arpAt } = outage
  const sentences = [
    requestsText(outage),
    electedAt && `The next node decided after ${milliseconds(electedAt - faultAt)}.`,
    arpAt && `The ARP table followed after ${milliseconds(arpAt - faultAt)}.`,
  ]
  return sentences.filter(Boolean).join(' ')
}

function requestsText(outage: Outage): string {
  const { faultAt, failed, failedAt = 0, answeredAt = faultAt, longestMs } = outage
  const failures = `${count(failed, 'request')} failed`
  if (failedAt > answeredAt)
    return `the outage still lasts, with no answer since ${clock(answeredAt)}. So far ${failures}.`
  if (answeredAt <= faultAt) return 'no request has ended yet.'
  const figures = `${failures}, and the longest time without an answer was ${milliseconds(longestMs)}.`
  return isOver(outage) ? figures : `so far ${figures}`
}

function milliseconds(ms: number): string {
  return `${Math.round(ms)} ms`
}
