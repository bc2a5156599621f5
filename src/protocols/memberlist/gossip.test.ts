import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { FakeLog } from '../../testing/system/fake-log.ts'
import { FakeRandom } from '../../testing/system/fake-random.ts'
import { LAN, type MemberlistConfig } from './config.ts'
import { Gossip } from './gossip.ts'
import { Members } from './members.ts'

const VSN = Uint8Array.from([1, 5, 2, 0, 0, 0])

/** A cluster of `self` and other nodes, n1 and up. */
function subject(others: number, change: Partial<MemberlistConfig> = {}, random = new FakeRandom(3)) {
  const [clock, log, config] = [new FakeClock(), new FakeLog(), { ...LAN, ...change }]
  const members = new Members({
    name: 'self',
    clock,
    log,
    config,
    port: 7946,
    timingOf: () => config,
    acceptsName: () => true,
    hasHeartbeat: () => false,
    broadcast: () => {},
    event: () => {},
  })
  members.announce({ addr: Uint8Array.of(10, 0, 0, 1), port: 7946, vsn: VSN })
  for (let at = 1; at <= others; at++) {
    const where = { addr: Uint8Array.of(10, 0, 0, at + 1), port: 7946 }
    members.alive({ kind: 'alive', node: `n${at}`, incarnation: 1, vsn: VSN, ...where })
  }
  /** How often `sendUpdates` still has something to send. */
  let pending = 0
  const [sentTo, exchanged]: [string[], string[]] = [[], []]
  let failure: Error | undefined
  const gossip = new Gossip({
    name: 'self',
    clock,
    random,
    log,
    config,
    members,
    hasUpdates: () => pending > 0,
    sendUpdates: ({ name }) => {
      if (pending === 0) return false
      pending--
      sentTo.push(name)
      return true
    },
    pushPull: async ({ name }) => {
      exchanged.push(name)
      if (failure !== undefined) throw failure
    },
  })
  gossip.start()
  const queue = (count: number) => {
    pending = count
    gossip.updatesQueued()
  }
  const fail = (message: string) => {
    failure = new Error(message)
  }
  const taken = { sentTo: () => sentTo.splice(0), exchanged: () => exchanged.splice(0) }
  return { clock, log, members, gossip, queue, fail, ...taken }
}

const dead = (node: string, from = 'z') => ({ kind: 'dead', node, incarnation: 1, from }) as const
const suspect = (node: string) => ({ kind: 'suspect', node, incarnation: 1, from: 'z' }) as const

test('pending updates go to three other nodes every 200 ms', () => {
  const { clock, queue, sentTo } = subject(9)
  clock.advance(1000)
  assert.deepEqual(sentTo(), [])
  queue(100)
  clock.advance(200)
  const first = sentTo()
  assert.deepEqual([first.length, new Set(first).size], [3, 3])
  clock.advance(20 * 200)
  const all = new Set(sentTo())
  assert.deepEqual([all.size, all.has('self')], [9, false], 'each other node gets updates at some time')
  queue(2)
  clock.advance(600)
  assert.equal(sentTo().length, 2, 'it stops when no updates are left')
})

test('suspects get updates, dead nodes for 30 s, so that they can refute, and left nodes none', () => {
  const { clock, members, queue, sentTo } = subject(3, { gossipNodes: 3 })
  members.dead(dead('n1'))
  members.suspect(suspect('n2'))
  members.dead(dead('n3', 'n3'))
  const during = (ms: number) => {
    queue(1000)
    clock.advance(ms)
    return [...new Set(sentTo())].sort().join()
  }
  assert.equal(during(400), 'n1,n2')
  clock.advance(29_200)
  sentTo()
  assert.match(during(400), /n1/)
  assert.doesNotMatch(during(400), /n1/)
})

test('a push/pull with an alive node follows 30 to 60 s after the start, and then every 30 s', () => {
  for (const [next, firstMs] of [
    [0, 30_000],
    [0.5, 45_000],
    [0.999, 59_970],
  ] as const) {
    const random = Object.assign(new FakeRandom(1), { next: () => next })
    const { clock, members, exchanged } = subject(2, {}, random)
    clock.advance(firstMs - 1)
    assert.deepEqual(exchanged(), [])
    members.suspect(suspect('n1'))
    clock.advance(1)
    assert.deepEqual(exchanged(), ['n2'])
    clock.advance(60_000)
    assert.deepEqual(exchanged(), ['n2', 'n2'])
  }
})

test('push/pulls are rarer in large clusters, and never happen with an interval of 0 or without other nodes', () => {
  const count = (others: number, change: Partial<MemberlistConfig> = {}) => {
    const { clock, exchanged } = subject(others, change)
    clock.advance(600_000)
    return exchanged().length
  }
  assert.ok(count(31) >= 18, 'every 30 s up to 32 nodes')
  assert.ok(count(32) <= 10, 'every 60 s')
  assert.deepEqual([count(2, { pushPullIntervalMs: 0 }), count(0)], [0, 0])
})

test('a failed push/pull is logged and retried, until gossip is stopped', async () => {
  const { clock, log, gossip, queue, fail, sentTo, exchanged } = subject(1)
  fail('connection refused')
  await clock.advanceAsync(90_000, 1000)
  assert.ok(exchanged().length >= 1)
  assert.deepEqual(
    new Set(log.lines.filter(({ level }) => level === 'error').map(({ fields }) => fields.msg)),
    new Set(['memberlist: Push/Pull with n1 failed: connection refused']),
  )
  gossip.stop()
  queue(10)
  await clock.advanceAsync(90_000, 1000)
  assert.deepEqual([exchanged(), sentTo()], [[], []])
})
