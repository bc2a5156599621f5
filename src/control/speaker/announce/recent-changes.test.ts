import assert from 'node:assert/strict'
import { test } from 'node:test'
import { anEndpoint } from '../../../testing/speaker/cluster-state.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { LEAVING_MS, NEW_ENDPOINT_MS, RecentChanges } from './recent-changes.ts'

const [A, B] = [anEndpoint('node-a'), anEndpoint('node-b')]
const A_TERMINATING = { ...A, terminating: true }

test('a node is new, and another one leaving, for a while; each end is reported', () => {
  const clock = new FakeClock()
  const expired: string[] = []
  const changes = new RecentChanges(clock, service => expired.push(service))
  assert.deepEqual(changes.note('web', [A], [A_TERMINATING, anEndpoint('node-b', false)]), [])
  assert.equal(changes.of('web'), undefined, 'nobody leaves before another node has a ready endpoint')
  assert.deepEqual(changes.note('web', [A_TERMINATING], [A_TERMINATING, B]), ['node-b'])
  assert.deepEqual(changes.of('web'), { gained: new Set(['node-b']), leaving: new Set(['node-a']) })
  clock.advance(NEW_ENDPOINT_MS)
  assert.deepEqual(changes.of('web'), { gained: new Set(), leaving: new Set(['node-a']) })
  clock.advance(LEAVING_MS - NEW_ENDPOINT_MS)
  assert.deepEqual([changes.of('web'), expired], [undefined, ['web', 'web']])
})

test('endpoints that came together cease to be new together', () => {
  const clock = new FakeClock()
  const stillNew: number[] = []
  const changes: RecentChanges = new RecentChanges(clock, key => stillNew.push(changes.of(key)?.gained.size ?? 0))
  changes.note('d/s', [], [anEndpoint('node-a'), anEndpoint('node-b')])
  clock.advance(NEW_ENDPOINT_MS)
  assert.deepEqual(stillNew, [0])
})
