/** By default, clients leave a silent node at once only if they lose nothing by it. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { linkFlap, pause } from '../../framework/faults/short-faults.ts'
import { boundMs } from '../../framework/guarantees/bounds.ts'
import { plainSetup, type ServicePlan, type Setup } from '../setup.ts'
import { Trial } from './trial.ts'

/** Upstream's memberlist needs a probe of 1 s and a suspicion of 4 s at least. */
const UPSTREAM_MS = 5000
const FAST_MS = boundMs('served-crash')
const PAUSE_MS = boundMs('pause')
const DEFAULTS = { keepConnections: false }

const allLosing = (loses: ServicePlan['loses']) => plainSetup(1).services.map(service => ({ ...service, loses }))

const WAITING: Record<string, Partial<Setup>> = {
  'no node agent': DEFAULTS,
  'session affinity': { services: allLosing('affinity'), noFailBack: true },
  'UDP flows': { services: allLosing('UDP flows'), noFailBack: true },
  'no ping': { ...DEFAULTS, closedPorts: ['ping'] },
  'no heartbeats': { ...DEFAULTS, closedPorts: ['heartbeats'] },
  "only upstream's ports": { ...DEFAULTS, closedPorts: ['heartbeats', 'ping', 'kubelet', 'kube-proxy'] },
}

/** Silences the node for a pause, and fails if any client moves meanwhile. */
async function expectClientsStay(trial: Trial, faultsOf: typeof pause, node: string, afterMs = 6000): Promise<void> {
  const before = trial.used.join()
  const stay = () => trial.used.join() === before
  const repairs = faultsOf(node, trial.nodes).map(({ kind, on, towards }) => trial.fault(kind, on, towards))
  // Without heartbeats, only memberlist's gossip tells of the return, and that can take half a second.
  await trial.throughout(trial.world.setup.closedPorts?.includes('heartbeats') ? PAUSE_MS - 500 : PAUSE_MS, stay)
  for (const repair of repairs) repair()
  await trial.throughout(afterMs, stay)
}

for (const [name, setup] of Object.entries(WAITING))
  for (const count of [2, 3, 7]) {
    test(`with ${name}, no client moves when one of ${count} nodes flaps or pauses`, async () => {
      const trial = await Trial.start(count, setup)
      for (const faultsOf of [linkFlap, pause]) await expectClientsStay(trial, faultsOf, 'node1')
      assert.deepEqual(trial.owners, trial.used)
    })

    test(`with ${name}, clients leave one of ${count} nodes that dies sooner than with upstream`, async t => {
      const trial = await Trial.start(count, setup)
      const startMs = trial.world.now
      trial.fault('reboot', ['node1'])
      await trial.within(UPSTREAM_MS, () => !trial.used.includes('node1'))
      t.diagnostic(`${Math.round(trial.world.now - startMs)} ms`)
    })
  }

test('no client moves when each node pauses before it has heard the previous one again', async () => {
  const trial = await Trial.start(3, DEFAULTS)
  for (const node of trial.nodes) await expectClientsStay(trial, pause, node, node === 'node3' ? 6000 : 0)
})

test('of the addresses of one node, only those that lose nothing leave at once', async () => {
  const services = plainSetup(1).services.map((service, i) =>
    i % 2 ? { ...service, loses: 'UDP flows' as const } : service,
  )
  const trial = await Trial.start(3, { services })
  const remaining = () => trial.used.flatMap((node, i) => (node === 'node1' ? [services[i]!.loses] : []))
  assert.deepEqual(new Set(remaining()), new Set([undefined, 'UDP flows']))
  const waiting = remaining().filter(Boolean)
  trial.fault('reboot', ['node1'])
  await trial.world.run(FAST_MS)
  assert.deepEqual(remaining(), waiting)
  assert.ok(trial.count('ownerMayBePausing') > 0)
})

for (const [whose, nodes] of [
  ["the owner's", ['node1']],
  ["the successors'", ['node2', 'node3']],
] as const)
  test(`the time follows what ${whose} agent reports now`, async () => {
    const trial = await Trial.start(3)
    for (const node of nodes) trial.machine(node).agent.problem = 'the port is blocked'
    await trial.world.run(200)
    await expectClientsStay(trial, linkFlap, 'node1')

    for (const node of nodes) trial.machine(node).agent.problem = undefined
    await trial.world.run(200)
    trial.fault('reboot', ['node1'])
    await trial.within(FAST_MS, () => !trial.used.includes('node1'))
  })

for (const flag of ['--failure-detection-time=400ms', '--fast-failover'])
  test(`${flag} moves all addresses at once`, async () => {
    const trial = await Trial.start(3, { ...DEFAULTS, flags: [flag] })
    trial.fault('reboot', ['node1'])
    await trial.within(FAST_MS, () => !trial.used.includes('node1'))
  })

for (const name of ['no node agent', 'no ping'])
  for (const kind of ['speaker-killed', 'speaker-frozen'] as const)
    test(`with ${name}, another speaker answers at once, and clients stay: ${kind}`, async () => {
      const trial = await Trial.start(3, WAITING[name])
      const before = trial.used.join()
      trial.fault(kind, ['node1'])
      await trial.within(FAST_MS, () => trial.isAmong(trial.except('node1')))
      await trial.throughout(10_000, () => trial.used.join() === before)
    })

test('a drain ends the wait for a silent node', async () => {
  const trial = await Trial.start(3, DEFAULTS)
  trial.fault('reboot', ['node1'])
  await trial.world.run(FAST_MS)
  trial.fault('node-drained', ['node1'])
  await trial.within(boundMs('served-planned'), () => !trial.used.includes('node1'))
})

for (let killedAfterMs = 3000; killedAfterMs <= 4000; killedAfterMs += 100)
  test(`clients leave a dead node whose waiting successor loses its speaker after ${killedAfterMs} ms`, async () => {
    const trial = await Trial.start(3, DEFAULTS)
    trial.fault('reboot', ['node1'])
    await trial.world.run(killedAfterMs)
    trial.fault('speaker-killed', ['node2'])
    await trial.within(3000, () => !trial.used.includes('node1'))
  })
