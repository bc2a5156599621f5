import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import { KubeError } from '../../ports/index.ts'
import { FakeKube } from '../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { FakeLog } from '../../testing/system/fake-log.ts'
import { reviewAccess } from './access-review.ts'

type Review = { spec: Record<string, unknown> } & KubeObject

/** A cluster with the token `good` of user U. `allowed`: whether U has the permission. */
function open({ allowed = true, self = 'other', decide = (_request: string): object => ({ allowed }) } = {}) {
  const clock = new FakeClock()
  const log = new FakeLog()
  const api = new FakeKube()
  const asked: Review[] = []
  const fail: { kind?: string; times: number; error: KubeError } = { times: 0, error: new KubeError('SERVER', 'boom') }
  api.create = async <T extends KubeObject>(type: ResourceType<T>, object: T) => {
    const review = object as unknown as Review
    asked.push(review)
    if (type.kind === fail.kind && fail.times-- > 0) throw fail.error
    const asks = review.spec.nonResourceAttributes as { verb: string; path: string }
    const user = { username: 'U', groups: ['g'], extra: { a: ['b'] } }
    const status =
      type.kind === 'TokenReview'
        ? { authenticated: review.spec.token === 'good', user }
        : decide(`${asks.verb} ${asks.path}`)
    return { ...object, status }
  }
  const authorize = reviewAccess({ api, clock, random: { next: () => 0, bytes: n => new Uint8Array(n) }, log, self })
  return { api, clock, log, asked, fail, authorize, ask: (token?: string) => authorize(token, 'get', '/metrics') }
}

test('a request needs a valid token and the permission', async () => {
  const { ask } = open()
  assert.deepEqual(await ask(), { status: 401, text: 'Unauthorized' })
  assert.deepEqual(await ask('bad'), { status: 401, text: 'Unauthorized' })
  assert.equal(await ask('good'), 'ok')
  const denied = { status: 403, text: 'Authorization denied for user U' }
  assert.deepEqual(await open({ allowed: false }).ask('good'), denied)
})

test('the own service account needs no permission', async () => {
  const { ask, asked } = open({ allowed: false, self: 'U' })
  assert.equal(await ask('good'), 'ok')
  assert.equal(asked.length, 1, 'the token is reviewed')
})

test('the review has all fields of the user', async () => {
  const { ask, asked } = open()
  await ask('good')
  assert.deepEqual(asked[1]?.spec, {
    user: 'U',
    uid: undefined,
    groups: ['g'],
    extra: { a: ['b'] },
    nonResourceAttributes: { path: '/metrics', verb: 'get' },
  })
})

test('tokens are reviewed again after a minute, permissions after five, refusals after 30 s', async () => {
  const { ask, asked, clock } = open()
  const kinds = () => asked.splice(0).map(({ spec }) => ('token' in spec ? 'token' : 'access'))
  await ask('good')
  assert.deepEqual(kinds(), ['token', 'access'])
  clock.advance(59_999)
  await ask('good')
  assert.deepEqual(kinds(), [])
  clock.advance(1)
  await ask('good')
  assert.deepEqual(kinds(), ['token'])
  clock.advance(240_000)
  await ask('good')
  assert.deepEqual(kinds(), ['token', 'access'])

  const denied = open({ allowed: false })
  await denied.ask('good')
  denied.clock.advance(29_999)
  await denied.ask('good')
  assert.equal(denied.asked.length, 2)
  denied.clock.advance(1)
  await denied.ask('good')
  assert.equal(denied.asked.length, 3)
})

test('simultaneous scrapes share one review', async () => {
  const { ask, asked } = open()
  assert.deepEqual(await Promise.all([ask('good'), ask('good'), ask('good')]), ['ok', 'ok', 'ok'])
  assert.equal(asked.length, 2)
})

test('a temporary failure is tried five times, then the answer is 500 and not cached', async () => {
  const { ask, asked, fail, clock, log } = open()
  Object.assign(fail, { kind: 'TokenReview', times: 5 })
  const answer = ask('good')
  const delays: (number | undefined)[] = []
  for (let step = 1; step < 5; step++) {
    // One timer is the deadline of all attempts.
    while (clock.armed < 2) await null
    delays.push(clock.next)
    clock.advance(clock.next!)
  }
  assert.deepEqual(await answer, { status: 500, text: 'Authentication failed' })
  assert.deepEqual(delays, [500, 750, 1125, 1687.5])
  assert.equal(asked.length, 5)
  assert.equal(log.lines.at(-1)?.level, 'error')
  assert.equal(await ask('good'), 'ok')
})

test('a refused review leads to 500 without retries', async () => {
  for (const [kind, text] of [
    ['TokenReview', 'Authentication failed'],
    ['SubjectAccessReview', 'Authorization for user U failed'],
  ]) {
    const { ask, fail } = open()
    Object.assign(fail, { kind, times: 1, error: new KubeError('FORBIDDEN', 'no') })
    assert.deepEqual(await ask('good'), { status: 500, text, isReviewForbidden: true })
  }
})

test('an API server that does not answer leads to 500 before a scrape times out', async () => {
  const { api, clock, ask } = open()
  api.create = () => new Promise(() => {})
  const answer = ask('good')
  await setImmediate()
  assert.equal(clock.next, 8000)
  clock.advance(8000)
  assert.deepEqual(await answer, { status: 500, text: 'Authentication failed' })
})

for (const [role, rule, isAllowed] of [
  ['get on all paths', /^get /, false],
  ['get on exactly the path', /^get \/probe$/, false],
  ['post', /^post /, true],
] as const)
  test(`a role with ${role} ${isAllowed ? 'may' : 'may not'} post, and the user is logged`, async () => {
    const { authorize, log } = open({ decide: request => ({ allowed: rule.test(request) }) })
    assert.equal((await authorize('good', 'post', '/probe', { query: '?a' })) === 'ok', isAllowed)
    const msg = isAllowed ? 'request allowed' : 'request denied'
    assert.deepEqual(log.lines[0]?.fields, { op: 'audit', user: 'U', verb: 'post', path: '/probe', query: '?a', msg })
  })
