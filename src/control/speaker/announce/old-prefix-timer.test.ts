import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatNetwork, networksOf } from '../../../core/link-prefix/index.ts'
import { FIRST, followingPool, HOUR_MS, SECOND } from '../../../testing/controller/link-prefix.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { OldPrefixTimer } from './old-prefix-timer.ts'

test('an old prefix leaves the configuration at its end, and a late configuration does not bring it back', () => {
  const clock = new FakeClock()
  const applied: string[][] = []
  const timer = new OldPrefixTimer(clock, ({ pools }) => {
    applied.push(networksOf(pools[0]!).map(formatNetwork))
    return 'success'
  })
  const config = { pools: [followingPool([SECOND, FIRST])], l2Advertisements: [] }
  timer.setConfig(config)
  clock.advance(HOUR_MS - 1)
  assert.deepEqual(applied, [[SECOND, FIRST]])
  clock.advance(1)
  timer.setConfig(config)
  assert.deepEqual([applied.slice(1), clock.armed], [[[SECOND], [SECOND]], 0])
})
