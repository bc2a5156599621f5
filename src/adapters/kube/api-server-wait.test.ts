import assert from 'node:assert/strict'
import { test } from 'node:test'
import { KubeError } from '../../ports/index.ts'
import { FakeKube } from '../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { FakeLog } from '../../testing/system/fake-log.ts'
import { ApiServerWait } from './api-server-wait.ts'

test('a missing answer of the API server is logged after 2 s, and when it answers', async () => {
  const clock = new FakeClock()
  const log = new FakeLog()
  const access = { server: new URL('https://192.0.2.1:6443') }
  const kube = { within: () => new FakeKube(), connection: { access } } as never
  const contact = new ApiServerWait({ kube, clock, log, random: { next: () => 0, bytes: n => new Uint8Array(n) } })
  let there = false
  const answer = contact.retry(async () => {
    if (there) return 'answer'
    await new Promise<void>(resolve => clock.after(4_000, resolve))
    throw new KubeError('NETWORK', 'no answer within 4000 ms')
  })
  const logged = () => log.lines.map(({ fields }) => `${fields.server} ${fields.msg}`)
  await clock.advanceAsync(1_900, 100)
  assert.deepEqual(logged(), [])
  await clock.advanceAsync(100)
  assert.deepEqual(logged(), ['https://192.0.2.1:6443 waiting for the API server'])
  await clock.advanceAsync(55_000, 100)
  assert.deepEqual(
    log.lines.map(({ fields }) => (fields.error as Error).message),
    ['no answer within 2000 ms', 'no answer within 4000 ms'],
  )
  there = true
  await clock.advanceAsync(10_000, 100)
  assert.equal(await answer, 'answer')
  assert.equal(logged().at(-1), 'https://192.0.2.1:6443 the API server answers')
  assert.equal(clock.armed, 0)
})
