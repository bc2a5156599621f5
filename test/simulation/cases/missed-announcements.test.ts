/** Clients that miss the first gratuitous packets of a takeover. Their cache lasts for a minute here. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { peakRate } from '../../../src/testing/system/peak-rate.ts'
import { nodeNames } from '../network/plan.ts'
import { isToAll } from '../network/segment.ts'
import { type Setup, servicePlan } from '../setup.ts'
import { Trial } from './trial.ts'

const services = Array.from({ length: 12 }, (_, i) => servicePlan(i, i % 2 === 0 ? 'arp' : 'ndp'))

/** From now on, when the node sends a frame to all hosts. */
function broadcastsOf(trial: Trial, node: string): number[] {
  const times: number[] = []
  const startMs = trial.world.now
  trial.world.segment.attach(`listener of ${node}`, frame => {
    if (frame.from === node && isToAll(frame)) times.push(trial.world.now - startMs)
  })
  return times
}

const usesOnly = (trial: Trial, nodes: readonly string[]) => trial.used.every(node => nodes.includes(node!))

for (const [nodes, kind, apiNode] of [
  [3, 'reboot', undefined],
  [3, 'reboot', 'node1'],
  [3, 'node-hangs', undefined],
  [2, 'reboot', undefined],
] as const)
  test(`a client that misses 12 s follows ${kind} of one of ${nodes} nodes${apiNode ? ', and API' : ''}`, async () => {
    for (const ms of [7000, 9500, 12_000]) {
      const trial = await Trial.start(nodes, { services, apiNode })
      trial.fault(kind, ['node1'])
      await trial.during(ms, 'partition', ['client'], trial.nodes)
      await trial.within(1100, () => usesOnly(trial, trial.except('node1')))
    }
  })

for (const [nodes, kind, apiNode] of [
  [2, 'reboot', undefined],
  [2, 'node-hangs', 'node1'],
  [3, 'reboot', 'node1'],
] as const)
  test(`a client that misses 15 s follows ${kind} of one of ${nodes} nodes${apiNode ? ', and API' : ''}`, async () => {
    const trial = await Trial.start(nodes, { services, apiNode })
    trial.fault(kind, ['node1'])
    await trial.during(15_000, 'partition', ['client'], trial.nodes)
    await trial.within(6000, () => usesOnly(trial, trial.except('node1')))
  })

test('two nodes that only miss each other move no client by their late repetitions', async () => {
  for (const seed of [1, 2, 3]) {
    const trial = await Trial.start(2, { services, seed })
    trial.fault('partition', ['node1'], ['node2'])
    await trial.world.run(14_500)
    const used = trial.used.join()
    await trial.throughout(30_000, () => trial.used.join() === used)
  }
})

for (const kind of ['reboot', 'node-drained'] as const)
  test(`a client that is cut off for 30 s follows a ${kind} within 8 s`, async () => {
    const trial = await Trial.start(3, { services })
    trial.fault(kind, ['node1'])
    await trial.during(30_000, 'partition', ['client'], trial.nodes)
    await trial.within(8000, () => usesOnly(trial, trial.except('node1')))
  })

for (const [nodes, ms] of [
  [2, 2000],
  [3, 6000],
] as const)
  test(`one of ${nodes} nodes is cut off for ${ms} ms and then dies: clients follow within 2 s`, async () => {
    const trial = await Trial.start(nodes, { services })
    trial.fault('partition', ['node1'], trial.except('node1'))
    await trial.world.run(ms)
    trial.fault('reboot', ['node1'])
    await trial.within(2000, () => usesOnly(trial, trial.except('node1')))
  })

for (const without of [[], ['quiet-takeover']] as const)
  test(`a client that misses a boot follows in 8 s${without.length ? ', without quiet takeover' : ''}`, async () => {
    const trial = await Trial.start(3, { services, without })
    const { owners } = trial
    // kube-proxy is ready first, so the new speaker never sees another owner.
    const startSpeaker = trial.fault('speaker-killed', ['node1'])
    await trial.during(15_000, 'reboot', ['node1'])
    await trial.world.run(5000)
    startSpeaker()
    await trial.during(12_000, 'partition', ['client'], trial.nodes)
    await trial.within(8000, () => trial.used.join() === owners.join())
  })

test('the intervals grow, and the repetitions end after two minutes', async () => {
  const trial = await Trial.start(3, { services })
  const times = broadcastsOf(trial, 'node2')
  trial.fault('node-drained', ['node1'])
  await trial.world.run(200_000)
  const seconds = new Set(times.filter(ms => ms > 5000).map(ms => Math.floor(ms / 1000)))
  assert.deepEqual([...seconds], [7, 11, 16, 24, 36, 54, 80, 120])
})

test('a new owner repeats nothing while its watches are behind, and makes up for it afterwards', async () => {
  const trial = await Trial.start(3, { services })
  trial.fault('node-drained', ['node1'])
  await trial.world.run(1000)
  const reconnect = trial.fault('api-unreachable', ['node2'])
  await trial.world.run(14_500)
  const times = broadcastsOf(trial, 'node2')
  await trial.expectNoMove(42_000)
  assert.deepEqual(times, [])
  reconnect()
  await trial.within(15_000, () => times.length > 0)
})

test('in a lasting partition the larger side keeps the clients, and equal sides do not fight for them', async () => {
  for (const [nodes, small] of [
    [3, ['node1']],
    [4, ['node1', 'node2']],
  ] as const) {
    const trial = await Trial.start(nodes, { services })
    trial.fault('partition', small, trial.except(...small))
    await trial.world.run(26_000)
    const used = trial.used.join()
    const times = broadcastsOf(trial, 'node1')
    await trial.throughout(30_000, () => trial.used.join() === used)
    assert.deepEqual(times, [])
    if (nodes === 3) assert.ok(usesOnly(trial, trial.except(...small)))
  }
})

/** With up to eight addresses, the answer may wait for room under the limit of ARP frames, which counts 1.1 s. */
for (const [count, maxAwayMs] of [
  [20, 2 * 55],
  [12, 1100],
] as const)
  test(`of two nodes with ${count} addresses, one that only sends does not have the last word`, async () => {
    const services = Array.from({ length: count }, (_, i) => servicePlan(i, i % 2 === 0 ? 'arp' : 'ndp'))
    for (const seed of [1, 2, 3]) {
      const trial = await Trial.start(2, { services, seed })
      trial.fault('one-way-loss', ['node1', 'client'], ['node2'])
      await trial.world.run(16_000)
      // node2 takes node1 for dead, and repeats twice in this time. node1 has the client back 50 ms later.
      let awayMs = 0
      trial.world.every(1, () => {
        if (!usesOnly(trial, ['node1'])) awayMs++
      })
      await trial.world.run(10_000)
      assert.ok(awayMs <= maxAwayMs, `${awayMs} ms`)
    }
  })

test('a speaker that wakes does not repeat the addresses that it has lost meanwhile', async () => {
  const trial = await Trial.start(4, { services })
  trial.fault('reboot', ['node1'])
  await trial.world.run(14_500)
  const thaw = trial.fault('speaker-frozen', ['node2'])
  trial.fault('node-excluded', ['node2'])
  await trial.world.run(12_000)
  thaw()
  await trial.throughout(3000, () => !trial.used.includes('node2'))
})

test('an interim owner repeats nothing, also after it has announced the MAC of the absent speaker', async () => {
  const trial = await Trial.start(4, { services: [servicePlan(0)] })
  const owner = trial.owners[0]!
  trial.fault('speaker-frozen', [owner])
  await trial.world.run(2000)
  const interim = trial.ownersAmong(trial.except(owner))[0]!
  await trial.during(2000, 'speaker-frozen', trial.except(owner, interim).slice(0, 1))
  await trial.world.run(7000)
  const times = broadcastsOf(trial, interim)
  await trial.world.run(20_000)
  assert.deepEqual([trial.count('announcedAgain') > 0, times], [true, []])
})

test('with a limit of frames, the repetitions keep to it and reach every address', async () => {
  const trial = await Trial.start(3, { flags: ['--arp-frames-per-second=9'] })
  await trial.world.run(10_000)
  const times = broadcastsOf(trial, 'node2')
  trial.fault('reboot', ['node1'])
  await trial.during(20_000, 'partition', ['client'], trial.nodes)
  await trial.within(10_000, () => usesOnly(trial, trial.except('node1')))
  assert.ok(peakRate(times.map(atMs => ({ atMs }))) <= 9)
})

test('a client that misses 18 s around a death finds the owners sooner than with upstream', async () => {
  async function msUntilFound(options: Partial<Setup>): Promise<number> {
    const trial = await Trial.start(7, { services, ...options })
    trial.fault('reboot', ['node5'])
    await trial.during(17_800, 'partition', ['client'], trial.nodes)
    const startMs = trial.world.now
    await trial.within(65_000, () => trial.used.join() === trial.owners.join())
    return trial.world.now - startMs
  }
  // Balanced placement also moves addresses between living nodes, where the client's connections still succeed.
  const ours = await msUntilFound({ balancedPlacement: true })
  const upstream = await msUntilFound({ upstream: nodeNames(7) })
  assert.ok(ours < 7000 && upstream > ours, `ours ${ours} ms, upstream ${upstream} ms`)
})
