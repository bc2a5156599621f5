/** Fast endpoint removal depends on no wall clock. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HIGH_AVAILABILITY } from '../setup.ts'
import { Trial } from './trial.ts'

/** The controller has the clock of node3. */
async function start(offsetsMs: Readonly<Record<string, number>>): Promise<Trial> {
  const trial = await Trial.start(3, HIGH_AVAILABILITY)
  for (const node of trial.nodes) trial.world.clocks.offsetsMs.set(node, offsetsMs[node] ?? 0)
  return trial
}

for (const offsetsMs of [{}, { node2: 4000 }, { node2: -4000 }, { node3: 86_400_000 }] as Record<string, number>[])
  test(`a dead node's Pod is removed in time, with the clocks ${JSON.stringify(offsetsMs)}`, async () => {
    const trial = await start(offsetsMs)
    trial.fault('reboot', ['node1'])
    await trial.within(5000, () => trial.controlPlane.backend.failingShare === 0)
  })

test("a dead node's Pod is removed in time while the clocks step again and again", async () => {
  const trial = await start({})
  trial.world.every(5, () => trial.nodes.map(node => trial.world.clocks.step(node)))
  trial.fault('reboot', ['node1'])
  await trial.within(5000, () => trial.controlPlane.backend.failingShare === 0)
})

test('reports that arrive 15 s late mark no Pod, although a step of the clock makes them look new', async () => {
  const trial = await start({})
  trial.fault('watches-lag', ['control'])
  await trial.during(6000, 'link-down', ['node1'])
  trial.world.clocks.offsetsMs.set('node3', -15_000)
  await trial.world.run(40_000)
  const { calls } = trial.world.kube
  assert.deepEqual(
    calls.filter(call => call.startsWith('patch/status pods')),
    [],
  )
  assert.ok(calls.includes('patch configurationstates metallb-system/controller'), 'the controller saw the reports')
})
