import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Datagram, DatagramSocket } from '../../../ports/index.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { GRACE_MS, passingCheck } from './index.ts'

function open() {
  const clock = new FakeClock()
  const rules = { answer: false }
  let listener = (_: Datagram) => {}
  const socket: DatagramSocket = {
    send: (data, from, port) => rules.answer && listener({ data, from, port }),
    receive: given => {
      listener = given
    },
    close: async () => {},
  }
  const check = passingCheck(async () => socket, 7948, clock)
  const passes = async () => (await Promise.all([check(), clock.advanceAsync(100, 5)]))[0] === undefined
  return { clock, rules, passes }
}

test('a speaker waits until the rules have answered once', async () => {
  const { rules, passes } = open()
  assert.equal(await passes(), false)
  rules.answer = true
  assert.equal(await passes(), true)
  rules.answer = false
  assert.equal(await passes(), true)
})

test('it does not wait for ever', async () => {
  const { clock, passes } = open()
  assert.equal(await passes(), false)
  clock.advance(GRACE_MS)
  assert.equal(await passes(), true)
})
