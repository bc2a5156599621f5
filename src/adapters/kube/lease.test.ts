import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { leases } from '../../api/index.ts'
import { KubeError } from '../../ports/index.ts'
import { FakeKube } from '../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { FakeLog } from '../../testing/system/fake-log.ts'
import { LeaderElection, type LeaderElectionOptions } from './lease.ts'

const lease = { namespace: 'metallb-system', name: 'metallb-controller' }

interface Candidate {
  election: LeaderElection
  /** `+` for started, `-` for stopped. */
  turns: string
}

function cluster() {
  const api = new FakeKube()
  const clock = new FakeClock()
  const candidate = (identity: string, given: Partial<LeaderElectionOptions> = {}): Candidate => {
    const state: Candidate = { turns: '' } as Candidate
    const onStarted = () => {
      state.turns += '+'
    }
    const onStopped = () => {
      state.turns += '-'
    }
    const random = { next: () => 0, bytes: (length: number) => new Uint8Array(length) }
    const log = new FakeLog()
    const within = () => api
    const options = { api: { within }, clock, random, log, lease, identity, onStarted, onStopped, ...given }
    state.election = new LeaderElection(options)
    return state
  }
  const spec = () => api.peek(leases, lease)?.spec
  return { api, clock, candidate, spec, pass: (ms: number) => clock.advanceAsync(ms, 100) }
}

test('the first process leads at once, and the second waits while the first renews', async () => {
  const { candidate, pass, spec, clock } = cluster()
  const a = candidate('a')
  const b = candidate('b')
  a.election.start()
  await pass(0)
  b.election.start()
  await pass(60_000)
  assert.deepEqual([a.turns, b.turns], ['+', ''])
  assert.deepEqual([a.election.leading, b.election.leading], [true, false])
  const { renewTime, ...rest } = spec()!
  assert.deepEqual(rest, {
    holderIdentity: 'a',
    leaseDurationSeconds: 15,
    acquireTime: '2026-01-01T00:00:00.000000Z',
    leaseTransitions: 0,
  })
  assert.ok(clock.now() - Date.parse(renewTime!) <= 2_100)
  await Promise.all([a.election.stop(), b.election.stop()])
})

test('a renewal is one request, and the Lease is reread only after another client changes or deletes it', async () => {
  const { api, candidate, pass, spec } = cluster()
  const a = candidate('a')
  const verbsOfRenewal = async () => {
    api.calls.length = 0
    await pass(2_000)
    return api.calls.map(call => call.split(' ')[0])
  }
  a.election.start()
  await pass(100)
  assert.deepEqual(await verbsOfRenewal(), ['replace'])
  api.put(leases, { metadata: { ...lease, labels: { team: 'network' } }, spec: spec()! })
  assert.deepEqual(await verbsOfRenewal(), ['replace', 'get', 'replace'])
  assert.deepEqual(await verbsOfRenewal(), ['replace'])
  assert.deepEqual(api.peek(leases, lease)?.metadata.labels, { team: 'network' })
  api.remove(leases, lease)
  assert.deepEqual(await verbsOfRenewal(), ['replace', 'get', 'create'])
  assert.equal(a.turns, '+')
  await a.election.stop()
})

test('a clean stop releases the lease after the work has ended, and the other process takes over', async () => {
  const { candidate, pass, spec } = cluster()
  let ended = () => {}
  const a = candidate('a', { onStopped: () => new Promise(resolve => (ended = resolve)) })
  const b = candidate('b')
  a.election.start()
  await pass(0)
  b.election.start()
  await pass(100)
  const stopped = a.election.stop()
  await pass(5_000)
  assert.equal(a.election.leading, false)
  assert.deepEqual([spec()?.holderIdentity, b.turns], ['a', ''], 'not before the work has ended')
  ended()
  await stopped
  assert.equal(spec()?.holderIdentity, '')
  await pass(2_100)
  assert.deepEqual([spec()?.holderIdentity, spec()?.leaseTransitions, b.turns], ['b', 1, '+'])
  await b.election.stop()
})

test('a vanished holder is replaced when its lease duration has passed since the last observed change', async () => {
  const { api, candidate, pass, clock } = cluster()
  // a dead holder whose clock was a day ahead, with a lease of 20 s
  const renewTime = new Date(clock.now() + 86_400_000).toISOString()
  api.put(leases, { metadata: lease, spec: { holderIdentity: 'x', leaseDurationSeconds: 20, renewTime } })
  const b = candidate('b')
  b.election.start()
  await pass(19_900)
  assert.equal(b.turns, '')
  clock.jump(-86_400_000)
  await pass(2_200)
  assert.equal(b.turns, '+')
  await b.election.stop()
})

test('a holder whose clock is wrong keeps the lease while it renews', async () => {
  const { api, candidate, pass } = cluster()
  const b = candidate('b')
  const renew = (second: number) => {
    const renewTime = new Date(second * 1000).toISOString()
    api.put(leases, { metadata: lease, spec: { holderIdentity: 'x', leaseDurationSeconds: 15, renewTime } })
  }
  renew(0)
  b.election.start()
  for (let second = 1; second < 60; second++) {
    renew(second)
    await pass(1_000)
  }
  assert.equal(b.turns, '')
  await b.election.stop()
})

test('a restarted container with the same identity leads at once', async () => {
  const { api, candidate, pass, spec } = cluster()
  const acquireTime = '2025-12-31T00:00:00.000000Z'
  api.put(leases, { metadata: lease, spec: { holderIdentity: 'a', leaseDurationSeconds: 15, acquireTime } })
  const a = candidate('a')
  a.election.start()
  await pass(0)
  assert.deepEqual([a.turns, spec()?.acquireTime], ['+', acquireTime])
  await a.election.stop()
})

test('without the API the leader pauses after 10 s, and continues when the API is back', async () => {
  const { api, candidate, pass } = cluster()
  const a = candidate('a')
  a.election.start()
  await pass(1_000)
  api.fail = () => {
    throw new KubeError('NETWORK', 'down')
  }
  await pass(8_900)
  assert.equal(a.turns, '+')
  await pass(200)
  assert.equal(a.turns, '+-')
  await pass(60_000)
  assert.equal(a.turns, '+-')
  api.fail = () => {}
  await pass(2_100)
  assert.equal(a.turns, '+-+')
  await a.election.stop()
})

test('a renewal without an answer ends the leadership in time, and a late answer does not restore it', async () => {
  const { api, candidate, pass, clock } = cluster()
  const a = candidate('a')
  a.election.start()
  await pass(0)
  const replace = api.replace.bind(api)
  let answerLate = () => {}
  const late = new Promise<void>(resolve => {
    answerLate = resolve
  })
  api.replace = async (type, object) => {
    const answer = await replace(type, object)
    await late
    return answer
  }
  await pass(9_900)
  assert.equal(a.election.leading, true)
  await pass(100)
  assert.deepEqual([a.turns, a.election.leading], ['+-', false])
  await pass(5_000)
  api.replace = replace
  answerLate()
  await pass(0)
  assert.equal(a.turns, '+-')
  await pass(2_100)
  assert.equal(a.turns, '+-+')
  assert.ok(clock.monotonic() < 18_000)
  await a.election.stop()
})

test('a process that was suspended does not lead when it continues', async () => {
  const { candidate, pass, clock } = cluster()
  let asked: boolean | undefined
  const a = candidate('a')
  a.election.start()
  await pass(0)
  clock.after(10_000, () => {
    asked = a.election.leading // runs before the timer of the lease, which was set later
  })
  clock.advance(10_000)
  assert.equal(asked, false)
  await a.election.stop()
})

test('a process stops leading at once when another one has the lease', async () => {
  const { api, candidate, pass } = cluster()
  const a = candidate('a')
  a.election.start()
  await pass(1_000)
  api.put(leases, { metadata: lease, spec: { holderIdentity: 'thief', leaseDurationSeconds: 15 } })
  await pass(2_000)
  assert.equal(a.turns, '+-')
  await a.election.stop()
})

test('there are never two leaders, whatever fails', async () => {
  const step = fc.record({ ms: fc.integer({ min: 100, max: 6_000 }), down: fc.boolean(), jump: fc.integer() })
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 20 }), async steps => {
      const { api, candidate, clock } = cluster()
      const all = ['a', 'b', 'c'].map(identity => candidate(identity))
      for (const { election } of all) election.start()
      for (const { ms, down, jump } of steps) {
        clock.jump(jump % 1e9)
        api.fail = () => {
          if (down) throw new KubeError('NETWORK', 'down')
        }
        for (let moved = 0; moved < ms; moved += 100) {
          await clock.advanceAsync(100)
          const leaders = all.filter(({ turns }) => turns.endsWith('+'))
          assert.ok(leaders.length <= 1, `${leaders.length} leaders`)
        }
      }
      api.fail = () => {}
      await Promise.all(all.map(({ election }) => election.stop()))
    }),
    { numRuns: 30 },
  )
})

test('one request without an answer does not end the leadership', async () => {
  const { api, candidate, pass, clock } = cluster()
  const get = api.get.bind(api)
  const replace = api.replace.bind(api)
  let silent = 0
  const within = (callMs: number) => {
    const unlessSilent = async <T>(request: () => Promise<T>) => {
      if (silent === 0) return await request()
      silent--
      await new Promise<void>(resolve => clock.after(callMs, resolve))
      throw new KubeError('NETWORK', `no answer within ${callMs} ms`)
    }
    api.get = (type, ref) => unlessSilent(() => get(type, ref))
    api.replace = (type, object) => unlessSilent(() => replace(type, object))
    return api
  }
  const a = candidate('a', { api: { within } })
  a.election.start()
  await pass(1_000)
  for (const hung of [1, 2]) {
    silent = hung
    await pass(20_000)
    assert.deepEqual([a.turns, silent], ['+', 0])
  }
  await a.election.stop()
})

/** An API that refuses Leases with 403, and what its access reviews say meanwhile. */
function refusing({ api }: ReturnType<typeof cluster>, allowed: () => boolean | 'refused') {
  const fails = { leases: true }
  api.fail = (_verb, { plural }) => {
    if (plural === 'leases' ? fails.leases : allowed() === 'refused')
      throw new KubeError('FORBIDDEN', `${plural} is forbidden`, { status: 403 })
  }
  const create = api.create.bind(api)
  api.create = async (type, object) =>
    type.plural === 'selfsubjectaccessreviews'
      ? {
          ...(await create(type, { ...object, metadata: { name: '', generateName: 'review' } })),
          status: { allowed: allowed() },
        }
      : await create(type, object)
  return fails
}

for (const [starting, allowed] of [
  ['refuses access reviews too', (): 'refused' => 'refused'],
  ['confirms the permission in access reviews', () => true],
] as const)
  test(`a starting API server that answers 403 and ${starting} does not lead to a second leader`, async () => {
    const server = cluster()
    const { candidate, pass, spec } = server
    const [a, b] = [candidate('a'), candidate('b')]
    a.election.start()
    await pass(100)
    b.election.start()
    const fails = refusing(server, allowed)
    await pass(6_000)
    assert.deepEqual([a.turns, b.turns], ['+', ''])
    fails.leases = false
    await pass(30_000)
    assert.deepEqual([a.turns, b.turns, spec()?.holderIdentity], ['+', '', 'a'])
    await Promise.all([a.election.stop(), b.election.stop()])
  })

test('reviews that deny the permission for a moment do not lead to a second leader', async () => {
  const server = cluster()
  const { candidate, pass } = server
  const [a, b] = [candidate('a'), candidate('b')]
  a.election.start()
  await pass(100)
  b.election.start()
  const fails = refusing(server, () => false)
  await pass(4_000)
  fails.leases = false
  await pass(4_000)
  fails.leases = true
  await pass(4_000)
  assert.deepEqual([a.turns, b.turns], ['+', ''])
  await Promise.all([a.election.stop(), b.election.stop()])
})

test('without permission for leases it leads without one, logs that once, and uses one when it may again', async () => {
  const server = cluster()
  const { candidate, pass, spec } = server
  const log = new FakeLog()
  const fails = refusing(server, () => false)
  const a = candidate('a', { log })
  a.election.start()
  await pass(30_000)
  assert.deepEqual([a.turns, a.election.leading], ['+', true])
  assert.equal(log.lines.filter(({ fields }) => /leading without one/.test(String(fields.msg))).length, 1)
  fails.leases = false
  await pass(3_000)
  assert.deepEqual([spec()?.holderIdentity, a.turns], ['a', '+'])
  await a.election.stop()
  assert.deepEqual([spec()?.holderIdentity, a.turns], ['', '+-'])
})

test('without the permission for leases it does not try to release one', async () => {
  const server = cluster()
  const { api, candidate, pass } = server
  refusing(server, () => false)
  const a = candidate('a')
  a.election.start()
  await pass(10_000)
  const asked = api.calls.length
  await a.election.stop()
  assert.deepEqual([a.turns, api.calls.length], ['+-', asked])
})

test('the process that loses the race for the lease logs no warning', async () => {
  const { candidate, pass } = cluster()
  const log = new FakeLog()
  const both = [candidate('a', { log }), candidate('b', { log })]
  for (const { election } of both) election.start()
  await pass(5_000)
  assert.deepEqual(
    both.map(({ turns }) => turns),
    ['+', ''],
  )
  assert.deepEqual(
    log.lines.filter(({ level }) => level === 'warn'),
    [],
  )
  await Promise.all(both.map(({ election }) => election.stop()))
})
