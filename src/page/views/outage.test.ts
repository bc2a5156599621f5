import assert from 'node:assert/strict'
import { test } from 'node:test'
import { clock } from '../text.ts'
import { type LaneEvent, outageAt, outageText, withEvents } from './outage.ts'

const answers = (...times: number[]): LaneEvent[] => times.map(at => ({ lane: 'request', at }))
const failures = (...times: number[]): LaneEvent[] => times.map(at => ({ lane: 'request', at, error: 'timeout' }))
const answersBetween = (from: number, to: number) =>
  answers(...Array.from({ length: (to - from) / 50 + 1 }, (_, index) => from + 50 * index))

/** The gap before 900, the failure and the election have nothing to do with the fault at 1000. */
const EARLIER: LaneEvent[] = [...answers(100, 900, 980), ...failures(50), { lane: 'election', at: 500, node: 'node1' }]
const textAfter = (...batches: LaneEvent[][]) => outageText(batches.reduce(withEvents, outageAt(1000, EARLIER)))

test('an outage is the longest time without an answer, from the last one before the fault on', () => {
  const takeover: LaneEvent[] = [
    { lane: 'election', at: 1300, node: 'node2' },
    { lane: 'arp', at: 1310, node: 'node2' },
    { lane: 'election', at: 1900, node: 'node3' },
  ]
  assert.equal(
    textAfter(takeover, answersBetween(1400, 7050)),
    '0 requests failed, and the longest time without an answer was 420 ms. ' +
      'The next node decided after 300 ms. The ARP table followed after 310 ms.',
  )
})

test('before any request has ended, there are no figures', () => {
  assert.equal(textAfter(), 'no request has ended yet.')
})

test('an outage that lasts has no length', () => {
  assert.equal(
    textAfter(failures(2000, 60_000)),
    `the outage still lasts, with no answer since ${clock(980)}. So far 2 requests failed.`,
  )
})

test('the figures are final only when late failures have arrived, and then stay', () => {
  const recovery = [failures(2000), answersBetween(60_980, 61_500), failures(60_900)]
  const figures = '2 requests failed, and the longest time without an answer was 60000 ms.'
  assert.equal(textAfter(...recovery), `so far ${figures}`)
  assert.equal(textAfter(...recovery, answersBetween(61_550, 63_000), failures(70_000)), figures)
})
