import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import type { HttpResult } from '../../shared/data-plane/index.ts'
import { NodeAgent } from './node-agent.ts'

const REFUSED = { error: 'connection refused' }

function open() {
  const clock = new FakeClock()
  const log = new FakeLog()
  const paths: string[] = []
  const published: boolean[] = []
  let pending = Promise.withResolvers<HttpResult>()
  const get = (path: string) => {
    paths.push(path)
    pending = Promise.withResolvers()
    return pending.promise
  }
  const membership = { publishAgentSilence: (isSilent: boolean) => void published.push(isSilent) }
  const agent = new NodeAgent({ get, membership, clock, log })
  const answer = async (result: HttpResult) => {
    await clock.advanceAsync(1)
    pending.resolve(result)
    await clock.advanceAsync(1)
  }
  return { agent, clock, log, paths, published, answer }
}

test('calls share a request until it is sent, and a later one is not confirmed by it', async () => {
  const { agent, clock, paths, answer } = open()
  for (const cause of ['move', 'return', 'move'] as const) agent.request(cause)
  await clock.advanceAsync(1)
  const later = agent.nextRequest
  agent.request('move')
  await answer({ status: 200, body: 'ok' })
  assert.deepEqual([paths, agent.confirmed], [['/rules?after=return', '/rules?after=move'], later - 1])
  await answer({ status: 200, body: 'ok' })
  assert.deepEqual([agent.confirmed, agent.isSilent], [later, false])
})

test('a dead or starting agent confirms nothing, is logged once, and is asked again until it answers', async () => {
  const { agent, clock, log, paths, published, answer } = open()
  agent.request('move')
  for (const result of [REFUSED, { status: 404, body: '' }]) {
    await answer(result)
    assert.deepEqual([agent.confirmed, agent.isSilent], [0, true])
    await clock.advanceAsync(1000)
  }
  await answer({ status: 200, body: 'ok' })
  assert.deepEqual([paths.at(-1), published, agent.confirmed], ['/rules?after=return', [true, true, false], 3])
  assert.deepEqual([log.lines.map(({ fields }) => fields.event), clock.armed], [['nodeAgentSilent'], 0])
})

test('after a stop nothing is tried again', async () => {
  const { agent, clock, answer } = open()
  agent.request('move')
  await answer(REFUSED)
  agent.stop()
  assert.equal(clock.armed, 0)
})
