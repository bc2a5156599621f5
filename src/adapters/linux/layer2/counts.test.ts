import assert from 'node:assert/strict'
import { test } from 'node:test'
import { COUNTERS, GRATUITOUS } from '../../../protocols/responder/index.ts'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { CountCollector } from './counts.ts'

test('the series of announced addresses stay, and those of the last 1,000 former ones', () => {
  const metrics = new FakeMetrics()
  const collector = new CountCollector(metrics, () => 0)
  collector.counts[GRATUITOUS] = 1
  for (let index = 1; index <= 3000; index++) {
    collector.counts[COUNTERS + GRATUITOUS] = index
    collector.collect(['192.0.2.1', `2001:db8::${index}`])
  }
  const has = (ip: string) => metrics.series.has(`metallb_layer2_gratuitous_sent{ip="${ip}"}`)
  assert.deepEqual(['192.0.2.1', '2001:db8::1999', '2001:db8::2000'].map(has), [true, false, true])
  assert.equal(metrics.series.size, 2 * 1002, 'a counter and a time for each')
})
