/** With `--no-fail-back`, what is recorded while the only API server and the controller are on an isolated node. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Trial } from './trial.ts'

const options = { noFailBack: true, apiNode: 'node1' }

for (const [count, kind, side, without] of [
  [2, 'link-down', ['node1'], []],
  [3, 'link-down', ['node1'], []],
  [3, 'link-down', ['node1'], ['heartbeats']],
  [3, 'partition', ['node1'], []],
  [5, 'partition', ['node1', 'node2'], []],
] as const)
  test(`${count} nodes have their addresses again after a ${kind} of ${side}, without [${without}]`, async () => {
    const trial = await Trial.start(count, { ...options, without })
    const before = trial.owners
    await trial.during(15_000, kind, side, kind === 'partition' ? trial.except(...side) : undefined)
    await trial.broadcast()
    await trial.world.run(10_000)
    assert.deepEqual(trial.owners, before)
  })

for (const count of [2, 3])
  test(`the last of ${count} nodes that fail one after another is recorded`, async () => {
    const trial = await Trial.start(count, options)
    const repairs = []
    for (const node of trial.except('node1')) {
      repairs.push(trial.fault('reboot', [node]))
      await trial.world.run(10_000)
    }
    for (const repair of repairs) repair()
    await trial.within(20_000, () => trial.nodes.every(node => trial.stateOf(node) === 'Active'))
    await trial.world.run(3000)
    assert.deepEqual(new Set(trial.owners), new Set(['node1']))
  })

test('a node that is cut off, keeps the API server and then dies does not take its addresses back', async () => {
  const trial = await Trial.start(3, { noFailBack: true })
  const heal = trial.fault('partition', ['node1'], trial.except('node1'))
  await trial.world.run(9000)
  await trial.during(15_000, 'reboot', ['node1'])
  heal()
  await trial.within(20_000, () => trial.stateOf('node1') === 'Active')
  await trial.world.run(8000)
  assert.ok(
    trial.owners.every(owner => trial.except('node1').includes(owner)),
    trial.owners.join(' '),
  )
})
