import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { BlockedChecks } from './index.ts'

test('each node that blocks a check is logged once, with the configured port and what is lost', () => {
  const clock = new FakeClock()
  const log = new FakeLog()
  let nodes = ['b']
  new BlockedChecks({
    verdicts: { nodesBlocking: check => (check === 'heartbeats' ? nodes : []) },
    heartbeatPort: 8000,
    optionsNeeding: () => ['fast failover'],
    metrics: new FakeMetrics(),
    clock,
    log,
  }).start()
  nodes = ['b', 'c']
  clock.advance(60_000)
  assert.deepEqual(
    log.lines.map(({ fields }) => `${fields.event} ${fields.node}`),
    ['heartbeatsMissing b', 'heartbeatsMissing c'],
  )
  assert.match(String(log.lines[0]?.fields.msg), /UDP 8000 .* fast failover cannot work/)
})
