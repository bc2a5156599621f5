import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Listeners, Subscriptions } from './listeners.ts'

test('listeners are called in order until they are removed', () => {
  const calls: string[] = []
  const listeners = new Listeners<number>()
  const first = listeners.add(value => calls.push(`first ${value}`))
  listeners.add(value => calls.push(`second ${value}`))
  listeners.notify(1)
  first()
  listeners.notify(2)
  assert.deepEqual(calls, ['first 1', 'second 1', 'second 2'])
})

test('a listener removed during a call is not called, and a new one only the next time', () => {
  const calls: string[] = []
  const listeners = new Listeners()
  listeners.add(() => {
    last()
    listeners.add(() => calls.push('new'))
  })
  const last = listeners.add(() => calls.push('last'))
  listeners.notify()
  assert.deepEqual(calls, [])
  listeners.notify()
  assert.deepEqual(calls, ['new'])
})

test('each subscription ends once, also if its task is stopped twice', () => {
  const ended: string[] = []
  const subscriptions = new Subscriptions()
  subscriptions.add(undefined, () => ended.push('a'))
  subscriptions.add(() => ended.push('b'))
  subscriptions.end()
  subscriptions.end()
  assert.deepEqual(ended, ['a', 'b'])
})
