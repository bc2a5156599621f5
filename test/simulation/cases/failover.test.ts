/** How fast addresses move, and what must not move them. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { STARTING } from '../../../src/control/speaker/lifecycle/conduct.ts'
import { QUIET_MS, Trial } from './trial.ts'

const ALL_AT_ONCE = ['--failure-detection-time=400ms']

for (const [count, fastFailover, limitMs] of [
  [3, false, 420],
  [20, false, 420],
  [2, false, 1100],
  [3, true, 100],
  [10, true, 100],
  [20, true, 200],
  [2, true, 1000],
] as const)
  test(`one of ${count} nodes dies, fast failover ${fastFailover}: clients follow within ${limitMs} ms`, async () => {
    const trial = await Trial.start(count, { fastFailover })
    const dead = trial.owners[0]!
    trial.fault('reboot', [dead])
    await trial.within(limitMs, () => !trial.used.includes(dead))
    assert.deepEqual(trial.used, trial.owners)
  })

test('a quiet speaker sends about six packets a second', async () => {
  const trial = await Trial.start(8)
  const before = trial.world.network.sent
  await trial.expectNoMove(2000)
  const rate = (trial.world.network.sent - before) / 2 / 8
  assert.ok(rate >= 5 && rate < 7, `${rate}`)
})

test('a node that dies together with its neighbors in the ring is dropped within a second', async () => {
  const trial = await Trial.start(8)
  const dead = trial.nodes.slice(2, 5)
  trial.fault('reboot', dead)
  await trial.within(1000, () => trial.isAmong(trial.except(...dead)))
})

for (const [loss, jitterMs, fastFailover] of [
  [0.01, 10, false],
  [0.05, 10, false],
  [0.01, 2, true],
] as const)
  test(`${100 * loss} % loss, stalls and clock changes move nothing, fast failover ${fastFailover}`, async () => {
    const trial = await Trial.start(5, { fastFailover, conditions: { loss, jitterMs, duplicate: 0.02 } })
    for (const node of trial.nodes) {
      trial.fault('speaker-stalls', [node])
      trial.fault('clock-jumps', [node])
      await trial.expectNoMove(3011)
    }
  })

test('a speaker without --fast-failover may stall beside speakers with it', async () => {
  const trial = await Trial.start(4)
  for (const node of trial.except('node4')) {
    trial.machine(node).flags = ['--fast-failover']
    trial.machine(node).replaceSpeaker()
    await trial.world.run(QUIET_MS)
    trial.fault('speaker-stalls', ['node4'])
    await trial.expectNoMove(2000)
  }
})

for (const kind of ['partition', 'one-way-loss'] as const)
  test(`${kind} between two nodes moves nothing`, async () => {
    const trial = await Trial.start(5)
    const repair = trial.fault(kind, ['node2'], ['node3'])
    await trial.expectNoMove(12_000)
    repair()
    await trial.expectNoMove(3000)
  })

for (const requireMajority of [false, true])
  test(`both sides notice a partition and its end, majority rule ${requireMajority}`, async () => {
    const trial = await Trial.start(7, { requireMajority })
    const before = trial.owners
    const [small, large] = [trial.nodes.slice(0, 3), trial.nodes.slice(3)]
    const repair = trial.fault('partition', small, large)
    await trial.within(1000, () => trial.isAmong(large) && trial.isAmong(requireMajority ? trial.nodes : small))
    await trial.expectNoMove(12_000)
    repair()
    await trial.expectOwners(2000, before)
  })

for (const without of [[], ['heartbeats']] as const) {
  test(`speakers that start together announce only their own addresses, without [${without}]`, async () => {
    const trial = await Trial.start(5, { without })
    assert.equal(trial.count('serviceAnnounced'), trial.owners.length)
  })

  test(`in a rollout each address always has an owner, and no client moves, without [${without}]`, async () => {
    const trial = await Trial.start(3, { without })
    const before = trial.owners
    trial.fault('rollout')
    await trial.within(20_000, () => {
      assert.deepEqual([trial.owners.includes(''), trial.used], [false, before])
      return !trial.isRollingOut && trial.machine('node3').ready() === true
    })
    await trial.world.run(3000)
    assert.equal(trial.count('announcedAgain'), 0)
  })

  for (const ms of [600, 12_000])
    test(`clients return to the owners after cuts of ${ms} ms in each direction, without [${without}]`, async () => {
      const trial = await Trial.start(3, { without })
      const before = trial.owners
      const rest = [...trial.except('node1'), 'client']
      for (const [kind, on, towards] of [
        ['partition', ['node1'], rest],
        ['one-way-loss', ['node1'], rest],
        ['one-way-loss', rest, ['node1']],
      ] as const) {
        await trial.during(ms, kind, on, towards)
        await trial.world.run(4000)
        assert.deepEqual(trial.used, before, `${kind} ${on}`)
      }
    })
}

for (const count of [2, 3, 5])
  test(`${count} nodes answer within 0.3 s after a reboot of the switch, also without the API server`, async () => {
    const trial = await Trial.start(count)
    const before = trial.owners
    trial.fault('api-unreachable', trial.nodes)
    // Joins that began during the outage may hang for any part of their time.
    for (const ms of [12_000, 12_600, 13_200, 13_800]) {
      await trial.during(ms, 'link-down', trial.nodes)
      await trial.broadcast()
      await trial.within(300, () =>
        trial.nodes.every(node => trial.machine(node).speaker?.ours?.parts.lifecycle.conduct.pausedLinks.length === 0),
      )
      await trial.expectOwners(50, before)
      await trial.world.run(1000)
    }
  })

for (const [kind, afterMs] of [
  ['reboot', 50],
  ['reboot', 1000],
  ['node-excluded', 1000],
] as const)
  test(`clients leave their node at ${kind}, ${afterMs} ms after the next speaker in the election froze`, async () => {
    const trial = await Trial.start(4)
    trial.fault('speaker-frozen', ['node3'])
    await trial.world.run(afterMs)
    trial.fault(kind, ['node2'])
    await trial.within(1000, () => !trial.used.includes('node2'))
  })

test('a speaker that was frozen while another node rebooted sends no client to that node', async () => {
  const trial = await Trial.start(3)
  const thaw = trial.fault('speaker-frozen', ['node2'])
  trial.fault('api-unreachable', ['node3']) // so its kube-proxy writes no rules, and its speaker does not start
  await trial.during(10_000, 'reboot', ['node3'])
  thaw()
  await trial.throughout(8000, () => !trial.used.includes('node3'))
})

test('clients stay while one speaker after another is frozen for 10 s', async () => {
  const trial = await Trial.start(3)
  const before = trial.used.join()
  for (const node of trial.nodes) {
    const thaw = trial.fault('speaker-frozen', [node])
    await trial.throughout(10_000, () => trial.used.join() === before)
    thaw()
    await trial.world.run(1000)
  }
})

test('one of 16 nodes stays in the minority, although memberlist needs half a minute to probe the others', async () => {
  const trial = await Trial.start(16, { requireMajority: true })
  const node = trial.owners[0]!
  trial.fault('partition', [node], trial.except(node))
  await trial.world.run(1500)
  await trial.expectNoMove(11_000)
})

test('without heartbeats, all speakers learn at once that another one has become active', async () => {
  const trial = await Trial.start(6, { without: ['heartbeats'] })
  const before = trial.owners
  await trial.during(4000, 'speaker-killed', ['node2'])
  await trial.within(4000, () => trial.stateOf('node2') === 'Active')
  await trial.expectOwners(15, before)
})

for (const kind of ['one-way-loss', 'partition'] as const)
  test(`addresses stay where they are while a lasting ${kind} leaves one of seven nodes a single peer`, async () => {
    const trial = await Trial.start(7)
    trial.fault(kind, trial.except('node1', 'node5'), ['node5'])
    await trial.world.run(12_000) // from then on memberlist alone decides
    await trial.expectNoMove(30_000)
    assert.ok(trial.isAmong(trial.nodes))
  })

test('a node that several speakers miss counts again at once if another speaker reaches it', async () => {
  const trial = await Trial.start(6, { balancedPlacement: true })
  const before = trial.owners.join()
  trial.fault('one-way-loss', ['node5'], trial.except('node1', 'node5'))
  await trial.world.run(1000)
  await trial.throughout(15_000, () => trial.owners.join() === before)
})

test('a silent speaker does not count again when the only one that confirmed its silence freezes', async () => {
  const trial = await Trial.start(3)
  trial.fault('speaker-killed', ['node3'])
  await trial.within(1000, () => trial.isAmong(['node1', 'node2']))
  const owners = trial.ownersAmong(['node2'])
  trial.fault('speaker-frozen', ['node1'])
  await trial.throughout(3000, () => trial.ownersAmong(['node2']).every((owner, i) => owner || !owners[i]))
})

test('clients leave a node whose programs have restarted at once, and whose speaker stays away', async () => {
  const trial = await Trial.start(3)
  trial.fault('api-unreachable', ['node3']) // so its kube-proxy writes no rules, and its speaker does not start
  await trial.during(1000, 'node-reset', ['node3'])
  await trial.within(4000, () => !trial.used.includes('node3'))
})

test('speakers that reach a node only through another one learn that it is in a minority', async () => {
  for (let seed = 1; seed <= 4; seed++) {
    const trial = await Trial.start(7, { requireMajority: true, seed, keepConnections: false, flags: ALL_AT_ONCE })
    const node = trial.owners[0]!
    trial.fault('partition', [node], trial.except(node).slice(1))
    await trial.world.run(2000)
    await trial.throughout(3000, () => trial.isAmong(trial.nodes))
  }
})

test('a speaker passes on at once what one node says to those that do not hear it', async () => {
  const trial = await Trial.start(5)
  trial.fault('partition', ['node4'], trial.except('node4', 'node1'))
  await trial.world.run(3000)
  trial.machine('node4').speaker!.ours!.parts.membership.setStanding!({ ...STARTING.standing, held: true })
  await trial.within(20, () => trial.isAmong(trial.except('node4')))
})

test('two speakers count each other again 10 s after a firewall has begun to drop their heartbeats', async () => {
  const trial = await Trial.start(2)
  const before = trial.owners
  Object.assign(trial.world.setup, { closedPorts: ['heartbeats'] })
  await trial.world.run(10_000)
  await trial.expectOwners(1000, before)
})
