/** A firewall that was made for upstream: between nodes it admits memberlist, and replies. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { DEFAULT_OPTIONS, HIGH_AVAILABILITY } from '../setup.ts'
import { Trial, WITHOUT_AGENT } from './trial.ts'

const FIREWALL = { closedPorts: ['ping', 'kubelet', 'kube-proxy'], heartbeatsPassAsReplies: true } as const

async function clientsStayInStall(trial: Trial, ms: number): Promise<void> {
  const before = trial.used.join()
  const thaw = trial.fault('speaker-frozen', [trial.owners[0]!])
  await trial.throughout(ms, () => trial.used.join() === before)
  thaw()
  await trial.throughout(3000, () => trial.used.join() === before)
}

async function clientsLeave(trial: Trial, kind: 'reboot' | 'node-hangs', withinMs: number): Promise<void> {
  const node = trial.owners[0]!
  trial.fault(kind, [node])
  await trial.within(withinMs, () => !trial.used.includes(node))
}

for (const [name, options] of Object.entries({ defaults: DEFAULT_OPTIONS, 'high availability': HIGH_AVAILABILITY }))
  for (const count of [2, 3])
    test(`clients stay while one of ${count} speakers stalls for 4.5 s, with ${name}`, async () => {
      await clientsStayInStall(await Trial.start(count, { ...options, ...FIREWALL }), 4500)
    })

test('clients stay with a killed speaker whose next process starts late in the wait', async () => {
  const trial = await Trial.start(3, { ...DEFAULT_OPTIONS, ...FIREWALL })
  const before = trial.used.join()
  const stay = () => trial.used.join() === before
  const restart = trial.fault('speaker-killed', ['node1'])
  await trial.throughout(2600, stay)
  restart()
  trial.machine('node1').startSpeaker()
  await trial.throughout(10_000, stay)
})

test('clients leave a dead node within 2 s, because it answers no ARP', async () => {
  await clientsLeave(await Trial.start(3, FIREWALL), 'reboot', 2000)
})

test('clients leave a hung node about as soon as with upstream', async () => {
  await clientsLeave(await Trial.start(3, FIREWALL), 'node-hangs', 5100)
})

test('a node that wakes from a hang leaves its clients where they are', async () => {
  const trial = await Trial.start(3, { ...WITHOUT_AGENT, ...FIREWALL })
  await trial.during(15_000, 'node-hangs', ['node1'])
  await trial.throughout(8000, () => !trial.used.includes('node1'))
})

test('if only ping is blocked, clients stay in a long stall, and leave a dead node within a second', async () => {
  const trial = await Trial.start(3, { closedPorts: ['ping'] })
  await clientsStayInStall(trial, 10_000)
  await clientsLeave(trial, 'reboot', 1000)
})

test('running speakers learn that a firewall was added, and that it was removed', async () => {
  const trial = await Trial.start(3)
  const { verdicts } = trial.machine('node1').speaker!.ours!.parts
  const blocked = () => [verdicts.nodesBlocking('ping').join(), verdicts.nodesBlocking('probes').join()]
  Object.assign(trial.world.setup, FIREWALL)
  await trial.expectNoMove(125_000)
  assert.deepEqual(blocked(), ['node2,node3', 'node2,node3'])
  await clientsStayInStall(trial, 3000)
  Object.assign(trial.world.setup, { closedPorts: [] })
  await trial.expectNoMove(62_000)
  assert.deepEqual(blocked(), ['', ''])
  await clientsLeave(trial, 'reboot', 420)
})

test('speakers that are no neighbors in the ring still reach each other after a quiet time', async () => {
  const trial = await Trial.start(8, FIREWALL)
  await trial.world.run(40_000)
  const { membership } = trial.machine('node1').speaker!.ours!.parts
  membership.publishAddresses!(['10.0.31.9']) // after a change, a speaker expects heartbeats from all
  await trial.throughout(1000, () => membership.members()!.size === 8)
})
