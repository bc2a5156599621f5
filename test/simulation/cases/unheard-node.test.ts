/** A node that is not heard for a while must leave the clients of the other nodes where they are. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HIGH_AVAILABILITY } from '../setup.ts'
import { Trial } from './trial.ts'

const OUTAGE_MS = 20_000

/** Returns the repair. */
function dropFramesOf(trial: Trial, node: string): () => void {
  const repairs = [
    trial.fault('one-way-loss', [node], [...trial.except(node), 'client', 'router']),
    trial.fault('api-unreachable', [node]),
  ]
  return () => {
    for (const repair of repairs) repair()
  }
}

// One of two nodes cannot tell this from a peer that cannot receive, and so takes all addresses, as upstream does.
for (const count of [3, 5])
  test(`one of ${count} nodes cannot send, and takes no address of the others`, async () => {
    const trial = await Trial.start(count, HIGH_AVAILABILITY)
    await trial.world.run(10_000)
    const before = trial.owners
    assert.ok(before.includes('node2') && before.includes('node1'))
    const hasOnlyItsOwn = () =>
      trial.ownersAmong(['node2']).every((owner, at) => owner === '' || before[at] === 'node2')

    const repair = dropFramesOf(trial, 'node2')
    await trial.throughout(OUTAGE_MS, hasOnlyItsOwn)
    repair()
    await trial.throughout(10_000, hasOnlyItsOwn)
    assert.ok(trial.isAmong(trial.nodes), trial.owners.join(' '))
  })

for (const [name, options] of Object.entries({ 'by default': {}, 'with high availability': HIGH_AVAILABILITY }))
  test(`a busy node that was cut off with its link up draws no clients of the others, ${name}`, async () => {
    const trial = await Trial.start(3, { ...options, apiNode: 'node1' })
    const before = trial.used
    trial.fault('speaker-slow', ['node2'])
    await trial.during(15_000, 'partition', ['node2'], [...trial.except('node2'), 'client', 'router'])
    await trial.throughout(8000, () => trial.used.every((node, at) => node !== 'node2' || before[at] === 'node2'))
  })

test('the survivor of two nodes takes all addresses when the API server has died with the other', async () => {
  const trial = await Trial.start(2, { ...HIGH_AVAILABILITY, apiNode: 'node1' })
  await trial.world.run(10_000)
  trial.fault('reboot', ['node1'])
  await trial.within(2000, () => trial.used.every(node => node === 'node2'))
  await trial.throughout(OUTAGE_MS, () => trial.isAmong(['node2']))
})

for (const [name, upstream] of Object.entries({ ours: [], "upstream's": ['node1', 'node2', 'node3', 'node4'] }))
  test(`a node that misses two others is not replaced by the third while its main thread stalls: ${name}`, async () => {
    const trial = await Trial.start(4, { upstream })
    const before = trial.ownersAmong(['node1'])
    trial.fault('partition', ['node2'], ['node3', 'node4'])
    await trial.world.run(15_000)
    trial.machine('node2').speaker!.process.stall(2500)
    await trial.throughout(5000, () => trial.ownersAmong(['node1']).join() === before.join())
  })

test('a node that cannot receive loses its addresses, also if a third node returns meanwhile', async () => {
  const trial = await Trial.start(3)
  const reconnect = trial.fault('partition', ['node3'], ['node1', 'node2', 'client', 'router'])
  await trial.world.run(11_500)
  trial.fault('one-way-loss', ['node2', 'node3', 'client', 'router'], ['node1'])
  await trial.world.run(2500)
  reconnect()
  await trial.within(8000, () => trial.isAmong(['node2', 'node3']))
})
