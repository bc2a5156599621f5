/** The speakers of an owner and of its interim owner are both absent, so a third node answers. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { plainSetup } from '../setup.ts'
import { Trial } from './trial.ts'

for (const fault of ['node-hangs', 'link-down'] as const)
  test(`clients stay with the first owner until it fails: ${fault}`, async () => {
    const trial = await Trial.start(5, plainSetup(5, 1))
    const owner = trial.owners[0]!
    trial.fault('speaker-frozen', [owner])
    await trial.world.run(5000)
    const interimOwner = trial.ownersAmong(trial.except(owner))[0]!
    trial.fault('speaker-frozen', [interimOwner])
    await trial.world.run(3000)
    assert.deepEqual(trial.used, [owner])

    trial.fault(fault, [owner])
    await trial.within(5000, () => trial.except(owner, interimOwner).includes(trial.used[0]!))
  })
