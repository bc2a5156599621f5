import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate as settle } from 'node:timers/promises'
import { type KubeApi, KubeError } from '../../../ports/index.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { FrrK8sDaemon, REPORT_MS } from './daemon.ts'
import type { FrrK8sReports } from './reports.ts'

function daemonWith(sessions: number, patch: () => Promise<unknown>) {
  const clock = new FakeClock()
  const states = Array.from({ length: sessions }, (_, index) => ({ metadata: { name: `session-${index}` } }))
  const reports = { sessions: () => states } as unknown as FrrK8sReports
  return {
    clock,
    daemon: new FrrK8sDaemon({ reports, kube: { patch } as unknown as KubeApi, clock, log: new FakeLog() }),
  }
}

test('those who want current sessions share one refresh, and wait until frr-k8s can have reported', async t => {
  const patch = t.mock.fn(async () => ({}))
  const { clock, daemon } = daemonWith(2, patch)
  const results: boolean[] = []
  const ask = () => void daemon.awaitReports().then(result => results.push(result))
  ask()
  clock.advance(REPORT_MS - 1)
  ask()
  await settle()
  assert.deepEqual(results, [])
  clock.advance(1)
  await settle()
  assert.deepEqual([results, patch.mock.callCount()], [[true, true], 1])
})

test('the reports are not current if there are none, or if the refresh is refused', async () => {
  const refuse = () => Promise.reject(new KubeError('FORBIDDEN', 'no'))
  assert.equal(await daemonWith(0, refuse).daemon.awaitReports(), false)
  const { clock, daemon } = daemonWith(1, refuse)
  const waiting = daemon.awaitReports()
  clock.advance(REPORT_MS)
  assert.equal(await waiting, false)
})
