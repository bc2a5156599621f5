import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type LaneEvent, outageSince } from './outage.ts'

const requests = (...times: number[]): LaneEvent[] => times.map(at => ({ lane: 'request', at }))

test('an outage is the longest time without an answer, from the last one before the fault on', () => {
  const events: LaneEvent[] = [
    ...requests(100, 900, 980, 1400, 1450), // the gap before 900 has nothing to do with the fault
    { lane: 'request', at: 1200, error: 'timeout' },
    { lane: 'election', at: 500, node: 'node1' },
    { lane: 'election', at: 1300, node: 'node2' },
    { lane: 'arp', at: 1310, node: 'node2' },
  ]
  assert.deepEqual(outageSince(1000, events), { failed: 1, longestMs: 420, electedAfter: 300, arpAfter: 310 })
})

test('without a takeover there are no times', () => {
  assert.deepEqual(outageSince(1000, requests(990)), { failed: 0, longestMs: 10 })
})

test('an outage that has not ended counts up to the last request', () => {
  const failures = [2000, 5000].map(at => ({ lane: 'request', at, error: 'timeout' }) as const)
  assert.deepEqual(outageSince(1000, [{ lane: 'request', at: 990 }, ...failures]), { failed: 2, longestMs: 4010 })
})
