import assert from 'node:assert/strict'
import { test } from 'node:test'
import { KubeError } from './kube.ts'
import { LastingErrors } from './lasting-errors.ts'
import type { LogFields } from './log.ts'

const MINUTE = 60_000
const DAY = 1440 * MINUTE
const REFUSED = { op: 'connect', peer: '192.0.2.1', error: 'connection refused' }

/** The minutes in which a line is logged, if the operation fails every four seconds. */
function loggedInADay(lineOf: (attempt: number) => LogFields): number[] {
  const errors = new LastingErrors()
  const times = Array.from({ length: DAY / 4000 }, (_, attempt) => attempt * 4000)
  return times.filter((nowMs, attempt) => errors.admit(lineOf(attempt), nowMs)).map(nowMs => nowMs / MINUTE)
}

test('an unchanged error is logged at once, then at growing intervals, then every hour', () => {
  const minutes = loggedInADay(() => REFUSED)
  assert.deepEqual(minutes.slice(0, 9), [0, 1, 3, 7, 15, 31, 63, 123, 183])
  assert.equal(minutes.length, 29)
})

test('two errors that take turns are two lasting errors', () => {
  assert.equal(loggedInADay(attempt => ({ ...REFUSED, error: attempt % 2 ? 'timeout' : 'no route' })).length, 58)
})

test('the sender of a refused packet does not make its error a new one', () => {
  assert.equal(loggedInADay(port => ({ error: 'wrong key', from: `192.0.2.1:${port}` })).length, 29)
})

test('another error or subject is logged at once, and so is every line without an error', () => {
  const errors = new LastingErrors()
  const down = { msg: 'BGP session down' }
  for (const line of [
    REFUSED,
    { ...REFUSED, error: new Error('no route') },
    { ...REFUSED, peer: '192.0.2.2' },
    down,
    down,
  ])
    assert.deepEqual(errors.admit(line, 0), {})
})

test('reminder and recovery count the omitted lines, and after the recovery the error is new', () => {
  const errors = new LastingErrors()
  const admitted = [0, 1, 2, MINUTE, MINUTE + 1].map(nowMs => errors.admit(REFUSED, nowMs))
  assert.deepEqual(admitted, [{}, undefined, undefined, { leftOut: 2 }, undefined])
  assert.equal(errors.end({ op: 'connect', peer: '192.0.2.2' }), undefined)
  assert.deepEqual(errors.end({ op: 'connect', peer: '192.0.2.1' }), { recovered: true, leftOut: 1 })
  assert.equal(errors.end({ op: 'connect' }), undefined)
  assert.deepEqual(errors.admit(REFUSED, MINUTE + 2), {})
})

test('an error that has not occurred for ten minutes is new', () => {
  const errors = new LastingErrors()
  for (let minute = 0; minute <= 63; minute++) errors.admit(REFUSED, minute * MINUTE)
  assert.equal(errors.admit(REFUSED, 72 * MINUTE), undefined)
  assert.deepEqual(errors.admit(REFUSED, 82 * MINUTE), {})
})

const denied = (name: string) => `services "${name}" is forbidden: User "c" cannot update resource "services/status"`
const unanswered = (path: string, failure: string) => new KubeError('NETWORK', `PUT /${path}: ${failure}`, { failure })
const API_ERRORS: [string, (service: string) => KubeError, lines: number][] = [
  ['an unreachable API server', service => unanswered(service, 'connect ECONNREFUSED'), 29],
  ['an API server that fails in three ways', service => unanswered('', `cause ${service}`), 3 * 29],
  ['a missing permission', service => new KubeError('FORBIDDEN', denied(service)), 29],
  ['an invalid object', () => new KubeError('INVALID', 'no'), 3 * 29],
]
for (const [what, errorOf, lines] of API_ERRORS)
  test(`${what} makes ${lines} lines a day for three Services`, () => {
    const lineOf = (service: string) => ({ op: 'update', service, error: errorOf(service) })
    assert.equal(loggedInADay(attempt => lineOf(`web-${attempt % 3}`)).length, lines)
  })

test('an API server that fails between successes makes one error and one recovery a minute', () => {
  const errors = new LastingErrors()
  const logged: string[] = []
  for (let second = 0; second < 120; second++) {
    const service = `web-${second}`
    if (errors.admit({ service, error: new KubeError('SERVER', 'busy') }, 1000 * second))
      logged.push(`${service} failed`)
    if (errors.end({ service })) logged.push(`${service} recovered`)
  }
  assert.deepEqual(logged, ['web-0 failed', 'web-0 recovered', 'web-60 failed', 'web-60 recovered'])
})

test('only 1,000 errors are remembered, and those that are over make room', () => {
  const errors = new LastingErrors()
  const lines = Array.from({ length: 1500 }, (_, index) => ({ error: `error ${index}` }))
  const count = (some: LogFields[], nowMs: number) => some.filter(line => errors.admit(line, nowMs)).length
  assert.deepEqual([count(lines, 0), count(lines, 1)], [1500, 500])
  assert.deepEqual([count(lines.slice(1000), 11 * MINUTE), count(lines.slice(1000), 11 * MINUTE)], [500, 0])
})
