import assert from 'node:assert/strict'
import { test } from 'node:test'
import { systemClock } from '../../adapters/system/clock.ts'
import { systemRandom } from '../../adapters/system/random.ts'
import { silent } from '../../ports/index.ts'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { WorkQueue, type WorkQueueOptions } from './queue.ts'

function queueOf(handle: WorkQueueOptions['handle'], workers = 1) {
  const clock = new FakeClock()
  return { clock, queue: new WorkQueue({ name: 'test', clock, log: silent, handle, workers }) }
}

test('a key is queued only once, and nothing runs before the start', async () => {
  const seen: string[] = []
  const { queue } = queueOf(async key => {
    seen.push(key)
    return 'done'
  })
  for (const key of ['a', 'b', 'a']) queue.add(key)
  assert.deepEqual(seen, [])
  queue.start()
  await queue.whenIdle()
  assert.deepEqual(seen, ['a', 'b'])
})

test('a key added while it is processed is processed again afterwards', async () => {
  let running = 0
  let runs = 0
  const { queue } = queueOf(async key => {
    assert.equal(++running, 1)
    if (++runs === 1) queue.add(key)
    await null
    running--
    return 'done'
  }, 4)
  queue.start()
  queue.add('a')
  await queue.whenIdle()
  assert.equal(runs, 2)
})

test('a failed key is retried after 5, 10 and 20 ms, and a success resets the delay', async () => {
  let outcome: 'done' | 'retry' | 'throw' = 'retry'
  let runs = 0
  const { clock, queue } = queueOf(async () => {
    runs++
    if (outcome === 'throw') throw new Error('broken')
    return outcome
  })
  queue.start()
  queue.add('a')
  for (const delay of [5, 10, 20]) {
    await queue.whenIdle()
    const before = runs
    assert.equal(clock.next, delay)
    outcome = 'throw'
    clock.advance(delay - 1)
    await queue.whenIdle()
    assert.equal(runs, before)
    if (delay === 20) outcome = 'done'
    clock.advance(1)
  }
  await queue.whenIdle()
  assert.equal(runs, 4)
  outcome = 'retry'
  queue.add('a')
  await queue.whenIdle()
  assert.equal(clock.next, 5)
})

test('a key that takes long does not delay the other workers', async () => {
  const seen: string[] = []
  let release = () => {}
  const { queue } = queueOf(async key => {
    if (key === 'stuck') await new Promise<void>(resolve => (release = resolve))
    seen.push(key)
    return 'done'
  }, 2)
  queue.start()
  for (const key of ['stuck', 'a', 'b']) queue.add(key)
  while (seen.length < 2) await null
  assert.deepEqual(seen, ['a', 'b'])
  release()
  await queue.whenIdle()
  assert.deepEqual(seen, ['a', 'b', 'stuck'])
})

test('stop waits for running keys and drops the others', async () => {
  let release = () => {}
  const seen: string[] = []
  const { clock, queue } = queueOf(async key => {
    await new Promise<void>(resolve => (release = resolve))
    seen.push(key)
    return 'retry'
  })
  queue.start()
  queue.add('a')
  queue.add('b')
  const stopped = queue.stop()
  release()
  await stopped
  queue.add('c')
  assert.deepEqual(seen, ['a'])
  assert.equal(clock.armed, 0)
})

test('after a long run the queue lets timers and events through, and merges what they add', async () => {
  let workedMs = 0
  const clock = { ...systemClock, monotonic: () => workedMs }
  const handle = async () => {
    workedMs += 300
    return 'done' as const
  }
  const queue = new WorkQueue({ name: 'test', clock, log: silent, handle })
  queue.start()
  for (let event = 0; event < 500; event++) {
    queue.add('everything')
    await Promise.resolve()
  }
  assert.equal(workedMs, 300)
  await queue.whenIdle()
  assert.equal(workedMs, 600)
})

test('queues that fail at the same time retry at different times', async () => {
  const clock = new FakeClock()
  const calls: number[] = []
  for (const share of [0, 0.8]) {
    const random = { ...systemRandom, next: () => share }
    const handle = async () => {
      calls.push(share)
      return 'retry' as const
    }
    const queue = new WorkQueue({ name: 'test', clock, random, log: silent, handle, backoffMs: () => 1000 })
    queue.start()
    queue.add('a')
    await queue.whenIdle()
  }
  clock.advance(600)
  assert.deepEqual(calls, [0, 0.8, 0.8])
})
