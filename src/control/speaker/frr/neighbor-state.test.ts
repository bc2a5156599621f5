import assert from 'node:assert/strict'
import { test } from 'node:test'
import { causeOf } from './neighbor-state.ts'

test("the cause of a session that is down: FRR's refusal before the code of the last NOTIFICATION", () => {
  const [badPeerAs, holdTimer] = [{ lastErrorCodeSubcode: '0202' }, { lastErrorCodeSubcode: '0400' }]
  assert.deepEqual(
    [causeOf(badPeerAs, undefined), causeOf(holdTimer, undefined), causeOf(badPeerAs, 'unknown command')],
    ['badPeerAs', undefined, 'configurationRefused'],
  )
  const causes = ['0206', '0601'].map(lastErrorCodeSubcode => causeOf({ lastErrorCodeSubcode }, undefined))
  assert.deepEqual(causes, ['badHoldTime', 'tooManyPrefixes'])
})
