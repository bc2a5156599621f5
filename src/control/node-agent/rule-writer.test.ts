import assert from 'node:assert/strict'
import { mock, test } from 'node:test'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { RuleWriter } from './rule-writer.ts'

test('rules are written every 10 s without a change, so a write that the kernel refused is repeated', () => {
  const clock = new FakeClock()
  const write = mock.fn()
  new RuleWriter(clock, write).writeNow()
  clock.advance(9999)
  assert.equal(write.mock.callCount(), 1)
  clock.advance(10_001)
  assert.equal(write.mock.callCount(), 3)
})
