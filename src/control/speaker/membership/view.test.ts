/** What a speaker concludes about the others, and when its listeners learn of it. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { pods } from '../../../api/index.ts'
import type { DirectEvidence } from '../../../ports/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { MembershipSetup, TRUST_MS } from '../../../testing/speaker/membership-setup.ts'
import { Majority } from './index.ts'

const UNLISTED: [DirectEvidence['state'], Partial<DirectEvidence>, hasFoundAll: boolean, missesHalf: boolean][] = [
  ['alive', {}, false, true],
  ['alive', { joining: true }, true, false],
  ['suspect', { confirmedBy: ['c'] }, false, false],
  ['dead', {}, false, true],
  ['dead', { confirmedBy: ['c'] }, true, true],
  ['left', {}, true, false],
]
for (const [state, evidence, hasFoundAll, missesHalf] of UNLISTED)
  test(`unlisted and ${state} ${JSON.stringify(evidence)}: found all ${hasFoundAll}`, async () => {
    const setup = await new MembershipSetup().start('a')
    setup.hear('x', 'left')
    setup.hear('b', state, evidence)
    assert.deepEqual(
      [setup.membership.peers().hasFoundAll, setup.membership.peers().reach !== 'most'],
      [hasFoundAll, missesHalf],
    )
  })

test('a speaker is cut off while it misses half of the speakers, even if they still count', async () => {
  const setup = await new MembershipSetup().start('abcd')
  const after = (node: string, state: 'alive' | 'dead') => {
    setup.hear(node, state)
    return [setup.eventsIn(2000), setup.membership.peers().reach !== 'most', setup.members]
  }
  assert.deepEqual(after('b', 'dead'), [[], false, 'abcd'])
  assert.deepEqual(after('c', 'dead'), [['NodeUpdate a'], true, 'abcd'])
  assert.deepEqual(after('c', 'alive'), [['NodeUpdate a'], false, 'abcd'])
  assert.ok(setup.calls.includes('heartbeats changed'))
  assert.ok(!setup.calls.includes('rejoin memberlist'))
})

test('a silent speaker that memberlist still lists is not accounted for, although another confirms it', async () => {
  const setup = await new MembershipSetup().start()
  setup.hear('c', 'alive')
  setup.hear('b', 'dead', { confirmedBy: ['c'] })
  assert.equal(setup.membership.peers().hasFoundAll, false)
  setup.drop('b')
  assert.equal(setup.membership.peers().hasFoundAll, true)
})

test('a listed speaker that only this one misses is not found until its heartbeats arrive', async () => {
  const setup = await new MembershipSetup().start()
  setup.hear('c', 'alive')
  setup.hear('b', 'dead')
  assert.equal(setup.membership.peers().hasFoundAll, false)
  setup.hear('b', 'alive')
  assert.equal(setup.membership.peers().hasFoundAll, true)
})

test('without heartbeats, a loss is unconfirmed until memberlist lists all that have a Pod', async () => {
  const setup = await new MembershipSetup({}, 2).start('ab')
  assert.equal(setup.membership.peers().hasUnconfirmedLoss, true)
  setup.list('c')
  assert.equal(setup.membership.peers().hasUnconfirmedLoss, false)
})

test('pinned observations count until they are released', async () => {
  const setup = await new MembershipSetup().start()
  const before = setup.membership.observations()
  setup.drop('b')
  assert.equal(setup.members, 'ac')
  setup.membership.pin(before)
  assert.equal(setup.members, 'abc')
  setup.drop('c')
  assert.equal(setup.members, 'abc')
  setup.membership.pin(undefined)
  assert.equal(setup.members, 'a')
})

test('a speaker that stops keeps its last view, and takes nobody for dead', async () => {
  const setup = await new MembershipSetup().start()
  setup.list('d')
  await setup.membership.stop()
  setup.drop('b')
  assert.deepEqual([setup.members, setup.eventsIn(1000)], ['abcd', []])
  assert.deepEqual(setup.calls, ['stop heartbeats', 'stop memberlist'])
})

test('a speaker whose heartbeats cannot start leaves memberlist', async () => {
  const setup = new MembershipSetup()
  setup.heartbeats.start = () => Promise.reject(new Error('port in use'))
  await assert.rejects(setup.start(), /port in use/)
  assert.deepEqual(setup.calls, ['stop memberlist'])
})

test('graceful stops and silences end on time without a further packet', async () => {
  const setup = await new MembershipSetup({ absenceMs: 3000 }).start('abcd')
  setup.drop('d', 'left')
  setup.hear('b', 'dead', { confirmedBy: ['c'] })
  assert.deepEqual(setup.eventsIn(2999), ['NodeLeave b', 'NodeLeave d'])
  assert.partialDeepStrictEqual(setup.log.lines[0]?.fields, { 'node addr': 'ip-b', standing: 'silent' })
  assert.deepEqual([...setup.membership.absentSpeakers().keys()], ['d'])
  assert.deepEqual([setup.eventsIn(1), setup.membership.absentSpeakers().size], [['NodeUpdate d'], 0])
  assert.deepEqual([setup.eventsIn(TRUST_MS - 3000), setup.eventsIn(1)], [[], ['NodeJoin b']])
  assert.deepEqual([setup.eventsIn(1000), setup.log.lines.length], [['announce'], 3])
  assert.deepEqual([setup.eventsIn(5000), setup.clock.armed], [[], 0])
})

test('a burst of changes notifies listeners every 5 ms', async () => {
  const setup = await new MembershipSetup().start()
  setup.list('b', { held: true })
  assert.deepEqual(setup.eventsIn(0), ['NodeUpdate b'])
  setup.list('c', { held: true })
  assert.deepEqual([setup.eventsIn(4), setup.eventsIn(1)], [[], ['NodeUpdate c']])
  assert.deepEqual([...setup.membership.held()], ['b', 'c'])
})

test('a node that is heard but not listed is joined every 500 ms, however much changes', async () => {
  const setup = await new MembershipSetup().start()
  const joins = () => setup.calls.splice(0).filter(call => call === 'rejoin memberlist').length
  setup.hear('x', 'dead')
  setup.eventsIn(1000)
  assert.equal(joins(), 0)
  for (let ms = 0; ms <= 1000; ms += 100) {
    setup.hear('d', 'alive')
    setup.eventsIn(100)
  }
  assert.equal(joins(), 3)
  setup.membership.rejoin()
  assert.deepEqual(setup.calls, ['rejoin memberlist', 'rejoin heartbeats'])
})

test("a node's interfaces are those of its heartbeats while these arrive, and each change is notified", async () => {
  const setup = await new MembershipSetup().start()
  const seen = () => [setup.eventsIn(10), setup.membership.interfaces().get('b')]
  assert.deepEqual(seen(), [[], undefined])
  setup.list('b', { interfaces: [] })
  assert.deepEqual(seen(), [['NodeUpdate b'], new Set()])
  setup.hear('b', 'alive', { interfaces: ['eth0'] })
  assert.deepEqual(seen(), [['NodeUpdate b'], new Set(['eth0'])])
  setup.hear('b', 'suspect', { interfaces: ['eth0'] })
  assert.deepEqual(seen(), [[], new Set(['eth0'])])
  setup.hear('b', 'dead', { interfaces: ['eth0'] })
  assert.deepEqual(seen(), [['NodeUpdate b'], new Set()])
})

test('the majority follows Pods and silences, and each change is notified and logged once', async () => {
  const kube = new FakeKube()
  const addPods = (nodes: string) => {
    for (const name of nodes) kube.put(pods, { metadata: { name }, spec: { nodeName: name } })
  }
  addPods('fedcba')
  const setup = await new MembershipSetup({ majority: new Majority(kube.informer(pods)) }).start()
  const seen = () => [
    setup.eventsIn(10),
    setup.membership.minority(),
    setup.log.lines.splice(0).map(({ level }) => level),
  ]
  assert.deepEqual(seen(), [[], undefined, []], 'of two halves, the one with the lowest name goes on')
  addPods('g')
  assert.deepEqual(seen(), [['NodeUpdate a'], { seen: 3, expected: 7 }, ['warn']])
  setup.list('d', { joining: true })
  assert.deepEqual(seen(), [['NodeUpdate a'], undefined, ['info']])
  addPods('g')
  assert.deepEqual(seen(), [[], undefined, []])
  setup.hear('d', 'dead')
  assert.deepEqual(seen(), [['NodeUpdate a'], { seen: 3, expected: 7 }, ['warn']])
  assert.equal(setup.membership.statuses().get('d'), 'silent')
})

test('each node that is heard but not listed yet counts as missed', async () => {
  const setup = await new MembershipSetup().start('ab')
  for (const node of 'cd') setup.hear(node, 'alive')
  assert.equal(setup.membership.peers().reach !== 'most', true)
})

test('a graceful stop that is remembered for long does not delay the notice of a death', async () => {
  const setup = await new MembershipSetup({ absenceMs: 60_000 }).start()
  setup.drop('c', 'left')
  setup.hear('b', 'dead')
  setup.eventsIn(999)
  assert.deepEqual(setup.eventsIn(1), ['NodeLeave b'])
})

test('what has not changed keeps its identity', async () => {
  const setup = await new MembershipSetup().start()
  const { membership } = setup
  const hear = (node: string, subnets: string[]) => {
    const report = { forwarding: 'confirmed', failingPorts: [], drainCordoned: false, subnets } as const
    setup.hear(node, 'alive', { interfaces: ['eth0'], report })
  }
  const read = () => ({
    members: membership.members(),
    held: membership.held(),
    stopped: membership.absentSpeakers(),
    interfaces: membership.interfaces(),
    reports: membership.reports(),
    b: membership.reports().get('b'),
    c: membership.reports().get('c'),
  })
  for (const node of 'bc') hear(node, ['192.0.2.0/24'])
  setup.eventsIn(10)
  const before: Record<string, unknown> = read()
  const changed = () => Object.entries(read()).flatMap(([name, value]) => (value === before[name] ? [] : name))
  hear('b', ['192.0.2.0/24'])
  assert.deepEqual([setup.eventsIn(10), changed()], [[], []])
  hear('c', ['198.51.100.0/24'])
  assert.deepEqual([setup.eventsIn(10), changed()], [['NodeUpdate c'], ['reports', 'c']])
})

for (const [name, passesAfterMs] of [
  ['until its first check passes', 5000],
  ['for 30 s at most', undefined],
] as const)
  test(`clients stay with the node of a speaker that returns, ${name}`, async () => {
    const setup = await new MembershipSetup({ absenceMs: 300_000 }).start()
    const reports = (node: string, forwarding: 'confirmed' | 'failed') =>
      setup.hear(node, 'alive', { interfaces: [], report: { forwarding, failingPorts: [], drainCordoned: false } })
    reports('c', 'confirmed')
    setup.hear('b', 'left')
    setup.eventsIn(1000)
    assert.equal(setup.membership.livenessOf('b'), 'left')
    reports('b', 'failed')
    setup.eventsIn(passesAfterMs ?? 29_995)
    assert.deepEqual([setup.membership.livenessOf('b'), ...setup.membership.absentSpeakers().keys()], ['alive', 'b'])
    if (passesAfterMs !== undefined) reports('b', 'confirmed')
    assert.deepEqual([setup.eventsIn(10), setup.membership.absentSpeakers().size], [['NodeUpdate b'], 0])
  })

test('the heartbeats of a member count as blocked when none has arrived for 15 s', async () => {
  const setup = await new MembershipSetup().start('abcd')
  const blocked = () => [...'abcd'].filter(node => setup.membership.isBlocked('heartbeats', node))
  setup.list('d', { heartbeats: false })
  setup.hear('c', 'alive')
  setup.eventsIn(14_000)
  assert.deepEqual(blocked(), [])
  setup.eventsIn(2000)
  assert.deepEqual(blocked(), ['b'])
  setup.hear('b', 'alive')
  setup.eventsIn(10)
  assert.deepEqual(blocked(), [])
})
