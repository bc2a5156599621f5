import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { text } from 'node:stream/consumers'
import { type TestContext, test } from 'node:test'
import { whyNoLinux } from '../../../../test/framework/skip.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { ProbeServer } from '../../http/index.ts'
import { PollSet } from '../threads/poll-set.ts'
import { shareProbePort } from './share.ts'
import { WithHealthz } from './thread.ts'

const skip = whyNoLinux()

const IDLE_TASK = {
  fds: [],
  nextMs: Infinity,
  speakers: { hears: () => false, count: () => 1 },
  speakerChanges: 0,
  turn: () => {},
  close: () => {},
}

/** The event loop stands still until the task has accepted the request. */
async function request(t: TestContext, path: string): Promise<{ response: string; byMainThread: boolean }> {
  const probes = new ProbeServer({ port: 0, host: '127.0.0.1', log: new FakeLog(), readyz: { caches: () => 'empty' } })
  await probes.start()
  t.after(() => probes.stop())
  const onConnection = t.mock.fn()
  probes.server.on('connection', onConnection)
  const task = new WithHealthz(IDLE_TASK, shareProbePort(probes.server))
  t.after(() => task.close())
  const url = `http://127.0.0.1:${probes.port}${path}`
  const client = spawn('curl', ['--silent', '--noproxy', '*', '--write-out', ' %{http_code} %{exitcode}', url])
  const descriptors = new PollSet(task.fds)
  assert.equal(descriptors.wait(60_000), 1)
  task.turn(0, place => descriptors.isReady(place))
  assert.equal(descriptors.wait(0), 0)
  return { response: await text(client.stdout), byMainThread: onConnection.mock.callCount() > 0 }
}

test('a liveness probe is answered without the main thread', { skip }, async t => {
  assert.deepEqual(await request(t, '/healthz'), { response: 'ok 200 0', byMainThread: false })
})

test('other requests reach the main thread', { skip }, async t => {
  assert.match((await request(t, '/readyz')).response, /caches failed.* 500 0$/s)
  assert.match((await request(t, '/healthz?verbose')).response, /check passed\n 200 0$/)
})
