import assert from 'node:assert/strict'
import { test } from 'node:test'
import { troubleOf } from './neighbor-state.ts'

const got = (lastErrorCodeSubcode: string) => ({ lastErrorCodeSubcode, lastResetDueTo: 'BGP Notification received' })
const sent = (lastErrorCodeSubcode: string) => ({ lastErrorCodeSubcode, lastResetDueTo: 'BGP Notification send' })

test("FRR's refusal of its configuration comes before the last NOTIFICATION", () => {
  assert.deepEqual(troubleOf(got('0202'), 'unknown command'), { cause: 'configurationRefused' })
})

test('a NOTIFICATION has the cause that it has in native mode, and its sender', () => {
  assert.deepEqual(troubleOf(sent('0202'), undefined), {
    cause: 'badPeerAs',
    notification: 'sent BGP notification code 0x0202 (Bad peer AS)',
    notifiedBy: 'node',
  })
  const troubles = ['0206', '0601', '0602', '020B'].map(hex => troubleOf(got(hex), undefined))
  assert.deepEqual(
    troubles.map(({ cause, notifiedBy }) => `${notifiedBy} ${cause}`),
    ['router badHoldTime', 'router tooManyPrefixes', 'router refusedByRouter', 'router roleMismatch'],
  )
})

test("an expired hold timer and FRR's own Cease are no cause", () => {
  assert.deepEqual([troubleOf(got('0400'), undefined), troubleOf(sent('0603'), undefined)], [{}, {}])
})
