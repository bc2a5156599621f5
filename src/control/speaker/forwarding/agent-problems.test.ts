import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { agentProblemsReport } from './index.ts'

const BLOCKED = '[{"feature":"keepConnections","code":"portBlocked","message":"the port is closed"}]'

test("each change of the agent's problems is published once, and another program's answer is none", async () => {
  const clock = new FakeClock()
  const metrics = new FakeMetrics()
  const published: (string | undefined)[] = []
  let body = '[]'
  agentProblemsReport({
    node: 'a',
    get: async () => ({ status: 200, body }),
    publish: json => published.push(json),
    metrics,
    clock,
  }).start()
  await clock.advanceAsync(61_000, 1000)
  body = BLOCKED
  await clock.advanceAsync(61_000, 1000)
  assert.match([...metrics.series.keys()].join(), /^metallb_speaker_node_agent_problem\{.*reason="portBlocked"/)
  body = '[{"status":"ok"}]'
  await clock.advanceAsync(61_000, 1000)
  assert.deepEqual(published, ['[]', BLOCKED, undefined])
  assert.equal(metrics.series.size, 0)
})
