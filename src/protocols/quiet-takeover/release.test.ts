import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { AnnouncedOn } from '../ethernet/index.ts'
import { AddressRelease } from './release.ts'

const VIP: AnnouncedOn = { interfaces: 'all', slot: 0 }

test('a speaker that stops releases each address once, and knows when all are released', () => {
  const release = new AddressRelease<string>()
  release.releaseAll()
  release.answered(1, 'a', 5)
  assert.equal(release.mayRelease('a'), true)
  assert.deepEqual(release.release(1, 'a', 3), { id: 3, last: 5 })
  release.answered(1, 'a', 6)
  assert.deepEqual(release.release(1, 'a', 4), { id: 3, last: 5 })
  assert.deepEqual(
    [release.isReleased(1, 'a'), release.isReleased(2, 'a'), release.isReleased(1, 'b')],
    [true, false, false],
  )
  assert.deepEqual([release.hasReleased(['a']), release.hasReleased(['a', 'b'])], [true, false])
  assert.deepEqual(release.release(2, 'b', 0), { id: 0, last: 0 })
  assert.equal(release.hasReleased(['a', 'b']), true)
})

test('an address that is handed over is released on each interface by itself', () => {
  const release = new AddressRelease<string>()
  release.handOver('a', VIP, [1, 2], 0)
  assert.deepEqual([release.mayRelease('a'), release.mayRelease('b')], [true, false])
  release.release(1, 'a')
  assert.deepEqual([release.isReleased(1, 'a'), release.isReleased(2, 'a')], [true, false])
  assert.deepEqual(
    release.takeQueries(0, 8, () => true),
    [{ link: 2, key: 'a', dueMs: 0 }],
  )
})

test('queries wait for the limit of frames', () => {
  const release = new AddressRelease<string>()
  for (const key of ['a', 'b']) release.handOver(key, VIP, [1], 0)
  const take = (limit: number, maySend: boolean) => release.takeQueries(0, limit, () => maySend).map(({ key }) => key)
  assert.deepEqual([take(8, false), take(1, true), take(8, true), take(8, true)], [[], ['a'], ['b'], []])
})

test('for an address that comes back, an earlier release does not matter', () => {
  const release = new AddressRelease<string>()
  release.handOver('a', VIP, [1], 0)
  release.release(1, 'a', 3)
  release.forget('a')
  assert.deepEqual([release.isReleased(1, 'a'), release.isActive], [false, false])
  assert.deepEqual(
    release.takeQueries(1000, 8, () => true),
    [],
  )
})

test("the new owner's first gratuitous packet is news, and its reply and the repetitions are not", () => {
  const release = new AddressRelease<string>()
  release.handOver('a', VIP, [1], 0)
  const news = [false, true, true].map(isGratuitous => release.newOwnerHeard(1, 'a', isGratuitous))
  assert.deepEqual([news, release.isReleased(1, 'a')], [[false, true, false], true])
})
