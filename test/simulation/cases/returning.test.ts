/** A node that returns takes no traffic that it cannot serve, and no clients of other nodes. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { CALM } from '../network/links.ts'
import { nodeNames } from '../network/plan.ts'
import { plainSetup, servicePlan } from '../setup.ts'
import { Trial } from './trial.ts'

const OTHERS = ['node2', 'node3']
const LOCAL = Array.from({ length: 16 }, (_, i) => servicePlan(i, 'arp', 'Local'))

/** The link of node1 is down, and its Pod goes meanwhile. */
async function loseEndpoint(trial: Trial): Promise<void> {
  const repair = trial.fault('link-down', ['node1'])
  await trial.during(1000, 'pods-move', OTHERS)
  await trial.world.run(20_000)
  repair()
}

for (const obstacle of ['nothing', 'no API server', 'spanning tree'])
  test(`a node whose endpoint has gone takes no client when its link returns, with ${obstacle}`, async () => {
    const trial = await Trial.start(3, { services: LOCAL })
    if (obstacle !== 'nothing') trial.fault('api-unreachable', ['node1'])
    await loseEndpoint(trial)
    if (obstacle === 'spanning tree') await trial.during(2040, 'partition', ['node1'], [...OTHERS, 'client'])
    const before = trial.used.join()
    await trial.broadcast()
    await trial.throughout(6000, () => trial.used.join() === before)
  })

for (const policy of ['Local', 'Cluster'] as const)
  test(`a node that returns sends no route for a ${policy} Service that it cannot serve`, async () => {
    const service = servicePlan(0, 'bgp', policy)
    const trial = await Trial.start(3, { services: [service], bgpNodes: nodeNames(3), catchUpMs: 3000 })
    const hops = () => trial.router.nextHops(service.addresses[0]!).join()
    if (policy === 'Cluster') trial.fault('kube-proxy-stopped', ['node1'])
    await loseEndpoint(trial)
    // The router is back before the other speakers are.
    const repair = trial.fault('partition', ['node1'], OTHERS)
    const sessions = trial.count('sessionUp')
    await trial.within(5000, () => trial.count('sessionUp') > sessions)
    await trial.throughout(500, () => hops() === OTHERS.join())
    repair()
    await trial.throughout(6000, () => hops() === OTHERS.join())
  })

test('a node that loses its address leaves its clients to the others, and takes none of theirs', async () => {
  const trial = await Trial.start(3)
  const before = trial.owners
  const repair = trial.fault('address-lost', ['node1'])
  await trial.within(2000, () => trial.owners.every(owner => OTHERS.includes(owner)))
  await trial.expectNoMove(15_000)
  assert.equal(trial.stateOf('node1'), 'Isolated(address)')
  repair()
  await trial.expectOwners(1000, before)
})

test('a node whose address is back answers again within 1.5 s, also without the API server', async () => {
  const trial = await Trial.start(4, plainSetup(4, 60))
  const before = trial.owners
  trial.fault('api-unreachable', ['node1'])
  await trial.during(10_000, 'address-lost', ['node1'])
  await trial.expectOwners(1500, before)
})

test('a speaker that restarts together with kube-proxy keeps its clients', async () => {
  const trial = await Trial.start(3)
  const before = trial.used.join()
  trial.machine('node1').replaceSpeaker()
  await trial.during(1000, 'kube-proxy-stopped', ['node1'])
  await trial.throughout(10_000, () => trial.used.join() === before)
})

test('with --hold-down, nothing moves after the ports of a switch have returned a second apart', async () => {
  const trial = await Trial.start(4, { holdDownSeconds: 5, namesInterface: true })
  const before = trial.owners
  const repairs = trial.nodes.map(node => trial.fault('link-down', [node]))
  for (const repair of repairs) {
    await trial.world.run(1000)
    repair()
    await trial.broadcast()
  }
  await trial.world.run(1500)
  await trial.expectOwners(0, before)
  await trial.expectNoMove(40_000)
})

for (const [title, killed] of [
  ['the others get', []],
  ['one dies and the others get', ['node4']],
] as const)
  test(`with --hold-down, the only active speaker keeps its addresses when ${title} a configuration`, async () => {
    const trial = await Trial.start(4, { holdDownSeconds: 2 })
    const before = trial.owners
    const repair = trial.fault('invalid-configuration', [])
    await trial.during(5000, 'speaker-killed', trial.except('node1'))
    await trial.world.run(15_000)
    trial.fault('speaker-killed', killed)
    await trial.world.run(2500)
    repair()
    await trial.throughout(4000, () => trial.used.every((node, i) => before[i] !== 'node1' || node === 'node1'))
    await trial.within(0, () => trial.owners.every((node, i) => before[i] === 'node4' || node === before[i]))
  })

test('with --hold-down, one of the last two nodes keeps its addresses when the other wakes from a hang', async () => {
  const trial = await Trial.start(3, { holdDownSeconds: 5 })
  trial.fault('reboot', ['node3'])
  await trial.world.run(10_000)
  // The new speaker has never heard node3, so it cannot confirm that node3 is dead.
  await trial.during(1000, 'speaker-killed', ['node2'])
  await trial.world.run(60_000)
  const before = trial.owners
  await trial.during(8000, 'node-hangs', ['node2'])
  await trial.throughout(6000, () => trial.owners.every((node, i) => before[i] !== 'node1' || node === 'node1'))
})

test('nodes that regain the majority together take no addresses of one another', async () => {
  const trial = await Trial.start(5, { requireMajority: true })
  const before = trial.owners
  const stayed = ['node1', 'node2']
  await trial.during(5000, 'speaker-killed', trial.except(...stayed))
  assert.ok(trial.owners.every(owner => owner === ''))
  const isRight = (owner: string, i: number) => !stayed.includes(before[i]!) || ['', before[i]].includes(owner)
  await trial.throughout(8000, () => trial.owners.every(isRight))
  assert.deepEqual(trial.owners, before)
})

test('a node in a minority leaves its addresses to the one node that still reaches it', async () => {
  const trial = await Trial.start(5, { requireMajority: true })
  trial.fault('node-excluded', trial.except('node1', 'node2'))
  trial.fault('partition', ['node1'], trial.except('node1', 'node2'))
  trial.inject({ id: 0, kind: 'port-closed', port: 'memberlist-udp', on: ['node1'], towards: ['node2'] }) // no relay
  await trial.world.run(100)
  await trial.expectOwners(1500, 'node2')
})

test('a node that reaches the majority through another one keeps its addresses', async () => {
  const trial = await Trial.start(5, { requireMajority: true })
  trial.fault('partition', ['node1'], trial.except('node1', 'node2'))
  await trial.expectNoMove(15_000)
})

test('a node that regains the majority takes the addresses of one that stays in a minority', async () => {
  const trial = await Trial.start(5, { requireMajority: true })
  const rest = trial.except('node1', 'node2')
  trial.fault('node-excluded', rest)
  trial.fault('partition', ['node1'], rest)
  await trial.during(3000, 'partition', ['node2'], rest)
  await trial.expectOwners(0, '')
  await trial.expectOwners(2500, 'node2')
})

test('a restart of kube-proxy moves nothing while half of the nodes are dead', async () => {
  const trial = await Trial.start(4)
  trial.fault('reboot', ['node1', 'node2'])
  await trial.world.run(20_000)
  trial.fault('kube-proxy-stopped', ['node3'])
  await trial.expectNoMove(20_000)
})

for (const kind of ['speaker-frozen', 'reboot'] as const)
  test(`a node without its address leaves its clients to a node that returns from ${kind}`, async () => {
    const trial = await Trial.start(3)
    const repair = trial.fault(kind, ['node2'])
    await trial.world.run(kind === 'reboot' ? 60_000 : 3000) // after the reboot its MAC is forgotten
    trial.fault('address-lost', ['node1'])
    await trial.world.run(10_000)
    repair()
    await trial.world.run(5000)
    await trial.throughout(8000, () => ![...trial.used, ...trial.ownersAmong(['node1'])].includes('node1'))
  })

/** The link of node1 returns, and it takes only the clients that it had in the beginning. */
async function expectQuietReturn(trial: Trial, owners: readonly string[]): Promise<void> {
  await trial.broadcast()
  await trial.throughout(4000, () => trial.used.every((node, i) => node !== 'node1' || owners[i] === 'node1'))
  assert.deepEqual(trial.used, owners)
}

for (const ms of [6000, 60_000])
  test(`without heartbeats, a node whose link was down for ${ms} ms takes no client of another`, async () => {
    const trial = await Trial.start(5, { without: ['heartbeats'] })
    const before = trial.owners
    await trial.during(ms, 'link-down', ['node1'])
    await expectQuietReturn(trial, before)
  })

test('after a partition a node announces again only when it has given up the addresses of the others', async () => {
  const trial = await Trial.start(5)
  const before = trial.owners
  await trial.during(25_000, 'partition', ['node1'], [...trial.except('node1'), 'client'])
  await expectQuietReturn(trial, before)
})

/** node1 and node2 return together, and reach the last node only a moment later. */
for (const [kind, count, awayMs, laterMs] of [
  ['link-down', 3, 1400, 300],
  ['link-down', 5, 1500, 600],
  ['partition', 3, 25_000, 300],
] as const)
  test(`two of ${count} nodes that return from ${kind} take no client of a node that both still miss`, async () => {
    const trial = await Trial.start(count)
    const before = trial.owners
    const returning = ['node1', 'node2']
    const last = trial.nodes.at(-1)!
    const towards = (node: string) => (kind === 'partition' ? [...trial.except(node), 'client'] : undefined)
    const repairs = returning.map(node => trial.fault(kind, [node], towards(node)))
    await trial.world.run(awayMs)
    trial.world.scheduler.after(laterMs, trial.fault('partition', returning, [last]))
    for (const repair of repairs) repair()
    await trial.broadcast()
    await trial.throughout(3000, () => trial.used.every((node, i) => before[i] !== last || node === last))
  })

test('a node that loses its link while the only other speaker restarts takes no client of that one', async () => {
  const trial = await Trial.start(2)
  const before = trial.owners
  trial.machine('node2').replaceSpeaker()
  await trial.world.run(200)
  await trial.during(10_000, 'link-down', ['node1'])
  await expectQuietReturn(trial, before)
})

/** All links are down until the client's entries have expired. Afterwards speakers are slow to find each other. */
async function rebootSwitch(trial: Trial): Promise<void> {
  await trial.during(65_000, 'link-down', trial.nodes)
  trial.fault('api-unreachable', trial.nodes)
  trial.world.network.links.conditions = { ...CALM, delayMs: 400 }
  await trial.broadcast()
}

for (const kind of ['arp', 'ndp'] as const)
  test(`after a reboot of the switch, slow speakers without the API server answer ${kind} at once`, async () => {
    const trial = await Trial.start(3, { services: LOCAL.map((_, i) => servicePlan(i, kind, 'Local')) })
    const before = trial.used.join()
    await rebootSwitch(trial)
    await trial.within(250, () => trial.used.join() === before)
    await trial.throughout(10_000, () => trial.used.join() === before)
  })

test('a link that has resumed after a reboot of the switch is paused again when it fails alone', async () => {
  const trial = await Trial.start(3, { services: LOCAL })
  await rebootSwitch(trial)
  await trial.within(250, () => trial.used.includes('node1'))
  trial.world.network.links.conditions = CALM
  await trial.during(20_000, 'link-down', ['node1'])
  await trial.broadcast()
  await trial.throughout(1000, () => !trial.used.includes('node1'))
})

test('the requests after a reboot of the switch keep to the limit of ARP frames', async () => {
  const trial = await Trial.start(2, { ...plainSetup(2, 40), flags: ['--arp-frames-per-second=9'] })
  let broadcasts = 0
  trial.world.segment.attach('observer', ({ from }) => {
    if (from === 'node1') broadcasts++
  })
  await trial.world.run(30_000)
  broadcasts = 0
  await rebootSwitch(trial)
  await trial.world.run(1000)
  assert.ok(broadcasts > 1 && broadcasts <= 9, `${broadcasts} frames`)
})
