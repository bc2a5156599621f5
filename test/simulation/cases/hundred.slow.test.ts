import { test } from 'node:test'
import { LOSSY, Trial } from './trial.ts'

test('stalls move nothing, and a death and a partition are noticed in time', async () => {
  const trial = await Trial.start(100, { conditions: LOSSY })
  const [dead, stalled] = [...new Set(trial.owners)] as [string, string]
  trial.fault('speaker-stalls', [stalled])
  await trial.expectNoMove(1000)
  trial.fault('reboot', [dead])
  await trial.within(2500, () => trial.isAmong(trial.except(dead)))
  const before = trial.owners
  const side = trial.nodes.filter((_, i) => i % 3 === 0)
  const repair = trial.fault('partition', side, trial.except(...side))
  await trial.within(3700, () => trial.isAmong(side) && trial.isAmong(trial.except(...side)))
  repair()
  await trial.expectOwners(2000, before)
})
