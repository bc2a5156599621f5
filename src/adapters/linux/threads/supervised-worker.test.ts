import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readSync } from 'node:fs'
import { type TestContext, test } from 'node:test'
import { MessageChannel } from 'node:worker_threads'
import { whyNoLinux } from '../../../../test/framework/skip.ts'
import { waitFor } from '../../../lab/wait.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { SupervisedWorker } from './supervised-worker.ts'

const skip = whyNoLinux()

/** Sends messages back, dies on request, and ends with the shared number as its last message. */
const THREAD = `
  import { parentPort, workerData } from 'node:worker_threads'
  if (Atomics.load(workerData.stop, 0) !== 0) throw new Error('the shared number was set before the start')
  const look = setInterval(() => {
    const how = Atomics.load(workerData.stop, 0)
    if (how === 0) return
    parentPort.postMessage('ended with ' + how)
    parentPort.close()
    clearInterval(look)
  }, 1)
  parentPort.on('message', text => {
    if (text === 'die') throw new Error('on request')
    parentPort.postMessage(text)
  })
  workerData.port?.postMessage('moved here')`
const STILLBORN = `throw new Error('stillborn')`

const urlOf = (source: string) => new URL(`data:text/javascript,${encodeURIComponent(source)}`)

function open(t: TestContext, source: string) {
  const clock = new FakeClock()
  const log = new FakeLog()
  /** All events in order. `until` waits for one of them. */
  const events: string[] = []
  const note = (event: string) => void events.push(event)
  const until = (event: string, times = 1) => waitFor(() => events.filter(one => one === event).length >= times, event)
  const { port1, port2 } = new MessageChannel()
  t.after(() => port1.close())
  let moves = true
  let wakeFd = -1
  const worker: SupervisedWorker<string, unknown> = new SupervisedWorker({
    url: urlOf(source),
    name: 'test',
    op: 'test',
    title: 'test thread',
    log,
    clock,
    prepare: supervision => {
      const data = moves ? { ...supervision, port: port2 } : supervision
      const transfer = moves ? [port2] : undefined
      moves = false
      wakeFd = supervision.wakeFd
      return { data, transfer }
    },
    started: () => note(`started ${worker.isRunning}`),
    received: note,
    died: () => note('died'),
  })
  t.after(() => worker.stop())
  worker.open()
  return { worker, clock, log, events, until, port: port1, takeWakeUp: () => readSync(wakeFd, new Uint8Array(8)) }
}

test('a thread gets its data, exchanges messages, and ends on request', { skip }, async t => {
  const { worker, events, until, port, log, clock } = open(t, THREAD)
  worker.run()
  worker.run() // no effect, because it is running
  worker.post('one')
  worker.post('two')
  assert.deepEqual(await once(port, 'message'), ['moved here'])
  await until('two')
  await worker.stop(7)
  assert.deepEqual(events, ['started true', 'one', 'two', 'ended with 7'])
  assert.deepEqual([worker.isRunning, worker.isRestarting, clock.armed, log.lines], [false, false, 0, []])
})

test('messages that are posted together wake the thread once each, and only when all are queued', { skip }, t => {
  const { worker, takeWakeUp } = open(t, THREAD)
  worker.run()
  const last = {
    /** Runs while the message is copied to the thread. */
    get text() {
      assert.throws(takeWakeUp, { code: 'EAGAIN' })
      return 'last'
    },
  }
  worker.post('first', last)
  takeWakeUp()
  takeWakeUp()
  assert.throws(takeWakeUp, { code: 'EAGAIN' })
})

test('a thread that dies at its start is restarted with growing delays, and its deaths are one lasting error', {
  skip,
}, async t => {
  const { worker, clock, log, until } = open(t, STILLBORN)
  worker.run()
  const pauses: (number | undefined)[] = []
  for (let deaths = 1; deaths <= 9; deaths++) {
    await until('died', deaths)
    worker.run() // no effect, because a restart is scheduled
    assert.deepEqual([worker.isRunning, worker.isRestarting], [false, true])
    pauses.push(clock.next)
    clock.advance(clock.next!)
    assert.deepEqual([worker.isRunning, worker.isRestarting], [true, false])
  }
  assert.deepEqual(pauses, [100, 200, 400, 800, 1600, 3200, 6400, 10_000, 10_000])
  const line = {
    level: 'error',
    fields: { op: 'test', error: 'stillborn', msg: 'the test thread died, restarting it' },
  }
  assert.deepEqual(log.lines, [line])
})

test('after a long run the next restart comes soon', { skip }, async t => {
  const { worker, clock, until } = open(t, THREAD)
  worker.run()
  for (const [deaths, livedMs, pause] of [
    [1, 0, 100],
    [2, 30_000, 200],
    [3, 30_001, 100],
    [4, 0, 200],
  ] as const) {
    clock.advance(livedMs)
    worker.post('die')
    await until('died', deaths)
    assert.equal(clock.next, pause)
    clock.advance(pause)
  }
})

test('messages to a dead thread are dropped', { skip }, async t => {
  const { worker, clock, events, until } = open(t, THREAD)
  worker.post('before it ran')
  worker.run()
  worker.post('die')
  await until('died')
  worker.post('while it was dead')
  clock.advance(100)
  worker.post('afterwards')
  await until('afterwards')
  assert.deepEqual(events, ['started true', 'died', 'started true', 'afterwards'])
})

test('a stop cancels a scheduled restart', { skip }, async t => {
  const { worker, clock, events, until } = open(t, THREAD)
  worker.run()
  worker.post('die')
  await until('died')
  await worker.stop()
  worker.run() // closed
  assert.deepEqual([worker.isRunning, worker.isRestarting, clock.armed], [false, false, 0])
  for (const text of ['hello', 'hello again']) {
    worker.open()
    worker.run()
    worker.post(text)
    await until(text)
    await worker.stop()
  }
  const lives = ['hello', 'hello again'].flatMap(text => ['started true', text, 'ended with 1'])
  assert.deepEqual(events, ['started true', 'died', ...lives])
})
