import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { AwaitedVersions } from './awaited-versions.ts'

const ENDS: Record<string, (versions: AwaitedVersions, clock: FakeClock) => unknown> = {
  'the cache has caught up': versions => versions.isStale('web', '20'),
  'the object is forgotten': versions => versions.forget('web'),
  'all are forgotten': versions => versions.clear(),
  '30 s have passed': (_, clock) => clock.advance(30_000),
}
for (const [what, end] of Object.entries(ENDS))
  test(`an older version, as after a restore of etcd, is stale only until ${what}`, () => {
    const clock = new FakeClock()
    const versions = new AwaitedVersions(clock)
    versions.expect('web', '20')
    versions.expect('web', undefined)
    assert.equal(versions.isStale('web', '10'), true)
    end(versions, clock)
    assert.equal(versions.isStale('web', '10'), false)
  })
