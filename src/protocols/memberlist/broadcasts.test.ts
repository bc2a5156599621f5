import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Broadcasts } from './broadcasts.ts'

const text = (bytes: Uint8Array[]) => bytes.map(one => String.fromCharCode(...one))
const bytes = (word: string) => Uint8Array.from(word, letter => letter.charCodeAt(0))

/** With `n` 1 and `mult` 4 each is sent four times. */
const take = (queue: Broadcasts, budget = 1000, max?: number) => text(queue.take(budget, 4, 1, max))

test('the least often sent update goes first, then the longest, then the newest', () => {
  const queue = new Broadcasts()
  queue.add('a', bytes('aa'))
  queue.add('b', bytes('bbbb'))
  queue.add('c', bytes('cc'))
  assert.deepEqual(take(queue), ['bbbb', 'cc', 'aa'])
  queue.add('d', bytes('d'))
  assert.deepEqual(take(queue), ['d', 'bbbb', 'cc', 'aa'])
})

test('an update is sent a limited number of times, then `finished` is called', () => {
  const queue = new Broadcasts()
  let finished = 0
  queue.add('a', bytes('a'), () => finished++)
  const rounds = Array.from({ length: 6 }, () => take(queue).length)
  assert.deepEqual([rounds, finished, queue.size], [[1, 1, 1, 1, 0, 0], 1, 0])
})

test('a newer update about a node replaces and finishes the older one, and is sent the full number of times', () => {
  const queue = new Broadcasts()
  let finished = 0
  queue.add('a', bytes('old'), () => finished++)
  take(queue)
  queue.add('a', bytes('new'))
  assert.deepEqual([finished, queue.size], [1, 1])
  assert.equal(
    Array.from({ length: 6 }, () => take(queue))
      .flat()
      .join(),
    'new,new,new,new',
  )
})

test('updates fit the budget with two bytes of overhead each, and a shorter one is taken if a longer does not', () => {
  const queue = new Broadcasts()
  queue.add('a', bytes('aaaaaa'))
  queue.add('b', bytes('bb'))
  queue.add('c', bytes('cc'))
  assert.deepEqual(take(queue, 7), ['cc']) // a takes 8, the others 4 each
  assert.deepEqual(take(queue, 8), ['aaaaaa'])
  assert.deepEqual(take(queue, 3), [])
  assert.deepEqual(take(queue, 12), ['bb', 'aaaaaa'])
})

test('at most the given number of updates is taken', () => {
  const queue = new Broadcasts()
  for (const name of 'abc') queue.add(name, bytes(name))
  assert.deepEqual(take(queue, 1000, 2), ['c', 'b'])
  assert.deepEqual(take(queue, 1000, 2), ['a', 'c'])
})
