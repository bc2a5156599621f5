import assert from 'node:assert/strict'
import { test } from 'node:test'
import { longestGap } from './probe.ts'

const response = (ended: number) => ({ sent: ended - 1, ended, body: 'pod=web' })
const failure = (ended: number) => ({ sent: ended - 200, ended, body: '', error: 'no answer within 200 ms' })

for (const [name, attempts, gap] of [
  ['no attempts', [], undefined],
  ['one response', [response(5)], undefined],
  ['failures only', [failure(5), failure(9)], undefined],
  ['regular responses', [response(0), response(20), response(41), response(60)], { from: 20, to: 41, ms: 21 }],
  [
    'an outage',
    [response(0), response(20), failure(300), failure(320), response(900), response(920)],
    { from: 20, to: 900, ms: 880 },
  ],
  ['responses out of order', [response(50), response(0), response(10)], { from: 10, to: 50, ms: 40 }],
] as const)
  test(`the longest gap between responses: ${name}`, () => assert.deepEqual(longestGap([...attempts]), gap))
