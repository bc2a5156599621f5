import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Reason } from '../reasons/reason.ts'
import { AllocationRefusal } from './index.ts'

const refusalWith = (...messages: string[]) =>
  new AllocationRefusal(
    'no address',
    messages.map((message): Reason => ({ code: 'poolFull', message })),
  )

test('the text has the reasons that the message does not repeat', () => {
  assert.equal(refusalWith('no address').text, 'no address')
  assert.equal(refusalWith('a is full', 'no address', 'b is full').text, 'no address (a is full; b is full)')
})

test('an event has 600 characters of reasons and counts the others, a condition has more', () => {
  const [a, b] = ['a'.repeat(300), 'b'.repeat(298)]
  const refusal = refusalWith(a, b, 'c', 'd')
  assert.equal(refusal.text, `no address (${a}; ${b}; and 2 more)`)
  assert.equal(refusal.wholeText, `no address (${a}; ${b}; c; d)`)
})

test('the first reason is shown however long it is', () => {
  const long = 'a'.repeat(700)
  assert.equal(refusalWith(long, 'b').text, `no address (${long}; and 1 more)`)
})

test('the owner of a Service sees the text for tenants', () => {
  const reason: Reason = { code: 'labelsNotAdmitted', message: 'needs team=bank', forTenant: 'needs other labels' }
  assert.equal(new AllocationRefusal('no address', [reason]).text, 'no address (needs other labels)')
})
