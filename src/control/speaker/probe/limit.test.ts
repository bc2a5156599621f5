import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { MAX_CONCURRENT_PROBES, ProbeLimit } from './limit.ts'

test('the same query shares only a probe that still runs, and few run at a time', async () => {
  const limit = new ProbeLimit<number>()
  let probes = 0
  const ask = (query: string) => limit.run(query, async () => ++probes)
  assert.deepEqual(await Promise.all([ask('a'), ask('a')]), [1, 1])
  assert.equal(await ask('a'), 2)
  const waiting = Array.from({ length: MAX_CONCURRENT_PROBES + 1 }, (_, index) => ask(`b${index}`))
  assert.equal(waiting.at(-1), undefined)
  assert.deepEqual(await Promise.all(waiting.slice(0, -1)), [3, 4, 5, 6])
})

test('probes run one after the other, also after one has failed', async () => {
  const clock = new FakeClock()
  const limit = new ProbeLimit<string>()
  const started: string[] = []
  const first = limit.run('a', () => new Promise((_, reject) => clock.after(100, () => reject(new Error('no socket')))))
  const second = limit.run('b', async () => `answer ${started.push('b')}`)
  await clock.advanceAsync(99)
  assert.deepEqual(started, [])
  clock.advance(1)
  await assert.rejects(first!, /no socket/)
  assert.equal(await second, 'answer 1')
})

test('a probe that has failed frees its place', async () => {
  const limit = new ProbeLimit<never>()
  for (let index = 0; index <= MAX_CONCURRENT_PROBES; index++)
    await assert.rejects(limit.run(`${index}`, () => Promise.reject(new Error('no socket')))!, /no socket/)
})
