/** A node whose agent does not answer takes no address from a healthy owner that keeps connections. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HANDOVER_MS } from '../../../src/ports/index.ts'
import type { FaultKind } from '../../framework/faults/kinds.ts'
import { servicePlan } from '../setup.ts'
import { Trial } from './trial.ts'

const KEY = 'default/arp-cluster-0'
const verdictOn = (trial: Trial, node: string, key = KEY) => trial.machine(node).speaker!.ours!.announcing.verdict(key)!

/** node1 is undrained while its agent is dead. It has won some addresses, which node2 keeps. */
async function retained(policy: 'Cluster' | 'Local' = 'Cluster') {
  const trial = await Trial.start(2, { services: Array.from({ length: 24 }, (_, i) => servicePlan(i, 'arp', policy)) })
  const elected = trial.owners
  const undrain = trial.fault('node-drained', ['node1'])
  await trial.expectOwners(1000, 'node2')
  const restartAgent = trial.fault('agent-killed', ['node1'])
  await trial.world.run(1000)
  undrain()
  await trial.expectNoMove(2 * HANDOVER_MS.answers)
  return { trial, elected, restartAgent }
}

test('the addresses stay until the agent works, and both speakers say why', async () => {
  const { trial, elected, restartAgent } = await retained()
  const verdicts = trial.nodes.map(node => verdictOn(trial, node))
  assert.deepEqual(
    verdicts.map(({ role, whyRole, layer2 }) => [role, whyRole?.code, layer2.announces, layer2.interfaces]),
    [
      ['Waiting', 'nodeAgentSilent', false, []],
      ['Retaining', 'nodeAgentSilent', true, 'all'],
    ],
  )
  restartAgent()
  await trial.within(4000, () => trial.used.join() === elected.join())
  await trial.expectOwners(100, elected)
})

test("the addresses stay if the owner's own agent fails too", async () => {
  const { trial } = await retained()
  trial.fault('agent-killed', ['node2'])
  await trial.expectNoMove(2 * HANDOVER_MS.answers)
})

const ENDS: [FaultKind, withinMs: number][] = [
  ['node-drained', 100],
  ['node-excluded', 100],
  ['speaker-killed', 1500],
  ['reboot', 1500],
]
for (const [kind, withinMs] of ENDS)
  test(`the wait ends when the owner has the fault ${kind}`, async () => {
    const { trial, elected } = await retained()
    trial.fault(kind, ['node2'])
    await trial.within(withinMs, () => elected.every((node, i) => node === 'node2' || trial.owners[i] === 'node1'))
  })

test('the wait ends when the owner loses its endpoints', async () => {
  const { trial } = await retained('Local')
  await trial.during(1, 'pods-move', ['node1'])
  await trial.within(500, () => !trial.used.includes('node2'))
})

test('a second node with a silent agent does not take what the owner has retained for the first', async () => {
  const trial = await Trial.start(3)
  const undrains = ['node1', 'node2'].map(node => trial.fault('node-drained', [node]))
  await trial.expectOwners(1000, 'node3')
  for (const node of ['node1', 'node2']) trial.fault('agent-killed', [node])
  await trial.world.run(1000)
  for (const undrain of undrains) undrain()
  await trial.world.run(1000)
  trial.fault('node-drained', ['node1'])
  await trial.expectNoMove(2 * HANDOVER_MS.answers)
})

test('a node whose agent reports a lasting problem takes its addresses at once', async () => {
  const trial = await Trial.start(2)
  const elected = trial.owners
  trial.machine('node1').agent.problem = 'a kernel module is missing'
  await trial.during(6000, 'node-drained', ['node1'])
  await trial.within(200, () => trial.used.join() === elected.join())
})

test("a successor whose agent fails keeps the dead node's addresses", async () => {
  const trial = await Trial.start(3)
  trial.fault('reboot', ['node1'])
  await trial.within(1000, () => trial.isAmong(['node2', 'node3']))
  for (const node of ['node2', 'node3']) trial.fault('agent-killed', [node])
  await trial.expectNoMove(HANDOVER_MS.answers)
})
