import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { type TestContext, test } from 'node:test'
import { type MessagePort, receiveMessageOnPort } from 'node:worker_threads'
import { whyNoLinux } from '../../../../test/framework/skip.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { LinuxHeartbeats } from './heartbeats.ts'
import type { FromHeartbeats, ToHeartbeats } from './messages.ts'

const skip = whyNoLinux()

const address = parseAddress('127.0.0.1')!

/** Starts heartbeats. The test takes the part of the thread. */
async function started(t: TestContext) {
  const clock = new FakeClock()
  const heartbeats = new LinuxHeartbeats({
    node: 'a',
    address,
    port: 0,
    secrets: [],
    clock,
    follow: found => {
      found(new Set(['127.0.0.2']))
      return () => {}
    },
    refused: () => {},
  })
  const startThread = () => threadOn(t, heartbeats.taskData().data.port)
  const first = startThread()
  await heartbeats.start()
  const fd = first.opened()!
  return { clock, heartbeats, startThread, first, isOpen: () => existsSync(`/proc/self/fd/${fd}`) }
}

function threadOn(t: TestContext, port: MessagePort) {
  t.after(() => port.close())
  const messages: ToHeartbeats[] = []
  const read = () => {
    for (;;) {
      const received = receiveMessageOnPort(port) as { message: ToHeartbeats } | undefined
      if (received === undefined) return messages
      messages.push(received.message)
    }
  }
  return {
    kinds: () => read().map(({ kind }) => kind),
    opened: () => read().flatMap(message => (message.kind === 'open' ? message.options.fd : []))[0],
    send: (message: FromHeartbeats) => port.postMessage(message),
    die: () => port.close(),
  }
}

const turns = async (done: () => boolean) => {
  while (!done()) await new Promise(resolve => setImmediate(resolve))
}

test('a restarted thread gets the complete state', { skip }, async t => {
  const { heartbeats, first, startThread } = await started(t)
  heartbeats.setStatus({ joining: false, interfaces: ['eth0'] })
  assert.deepEqual(first.kinds(), ['open', 'peers', 'status'])
  const second = startThread()
  assert.deepEqual([second.kinds(), second.opened()], [['open'], first.opened()])
  const stopped = heartbeats.stop()
  second.send({ kind: 'left' })
  await stopped
})

test('stop waits until the thread has sent its leave packets, then closes the socket', { skip }, async t => {
  const { heartbeats, first, isOpen } = await started(t)
  let isStopped = false
  const stopped = heartbeats.stop().then(() => {
    isStopped = true
  })
  assert.equal(first.kinds().at(-1), 'leave')
  await new Promise(resolve => setImmediate(resolve))
  assert.deepEqual([isStopped, isOpen()], [false, true])
  first.send({ kind: 'left' })
  await stopped
  assert.equal(isOpen(), false)
})

test('stop does not wait for a thread that dies, and a restarted one sends nothing', { skip }, async t => {
  const { heartbeats, first, startThread, isOpen } = await started(t)
  const stopped = heartbeats.stop()
  first.die()
  await stopped
  assert.equal(isOpen(), false)
  assert.deepEqual(startThread().kinds(), [])
})

test('a thread that is restarted during stop sends nothing', { skip }, async t => {
  const { heartbeats, startThread, isOpen } = await started(t)
  const stopped = heartbeats.stop()
  const next = startThread()
  await stopped
  assert.deepEqual([next.kinds(), isOpen()], [[], false])
})

test('a thread that needs longer keeps the socket, because its number must not be reused', { skip }, async t => {
  const { clock, heartbeats, first, isOpen } = await started(t)
  const stopped = heartbeats.stop()
  clock.advance(500)
  await stopped
  assert.equal(isOpen(), true)
  first.send({ kind: 'left' })
  await turns(() => !isOpen())
})

test('start fails if the address is not available, and leaves no timers', { skip }, async () => {
  const clock = new FakeClock()
  const heartbeats = new LinuxHeartbeats({
    node: 'a',
    address: parseAddress('192.0.2.1')!,
    port: 0,
    secrets: [],
    clock,
    follow: () => assert.fail('it has not started'),
    refused: () => {},
  })
  await assert.rejects(heartbeats.start(), /heartbeats: UDP port 0: bind: EADDRNOTAVAIL/)
  await heartbeats.stop()
  assert.equal(clock.armed, 0)
})
