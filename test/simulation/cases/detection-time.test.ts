/** `--failure-detection-time`, which sets one time for all addresses. */
import { test } from 'node:test'
import { Trial } from './trial.ts'

/** Upstream's memberlist needs a probe of 1 s and a suspicion of 4 s at least. */
const UPSTREAM_MS = 5000
const waiting = { detectionSeconds: 4 }

for (const count of [2, 3, 7])
  for (const kind of ['reboot', 'node-hangs', 'node-reset'] as const)
    test(`with 4s, clients leave one of ${count} nodes sooner than with upstream: ${kind}`, async t => {
      const trial = await Trial.start(count, waiting)
      const startMs = trial.world.now
      trial.fault(kind, ['node1'])
      await trial.within(UPSTREAM_MS, () => !trial.used.includes('node1'))
      t.diagnostic(`${Math.round(trial.world.now - startMs)} ms`)
    })

for (const kind of ['speaker-frozen', 'speaker-killed'] as const)
  test(`with 4s, another speaker answers sooner than with upstream, and clients stay: ${kind}`, async t => {
    const trial = await Trial.start(3, waiting)
    const [before, startMs] = [trial.used.join(), trial.world.now]
    trial.fault(kind, ['node1'])
    await trial.within(UPSTREAM_MS, () => trial.isAmong(trial.except('node1')))
    t.diagnostic(`${Math.round(trial.world.now - startMs)} ms`)
    await trial.throughout(10_000, () => trial.used.join() === before)
  })

test('with 4s, neighbors in the ring that die together are dropped sooner than with upstream', async t => {
  const trial = await Trial.start(8, waiting)
  const [dead, startMs] = [trial.nodes.slice(2, 5), trial.world.now]
  trial.fault('reboot', dead)
  await trial.within(UPSTREAM_MS, () => trial.isAmong(trial.except(...dead)))
  t.diagnostic(`${Math.round(trial.world.now - startMs)} ms`)
})

for (const count of [2, 3])
  test(`with 4s, a pause of 3.5 s moves no address among ${count} nodes, nor at a later restart`, async () => {
    const trial = await Trial.start(count, waiting)
    const before = trial.used.join()
    const stays = () => trial.used.join() === before
    for (const kind of ['link-down', 'node-hangs', 'speaker-killed'] as const) {
      const repair = trial.fault(kind, ['node1'])
      await trial.throughout(3500, stays)
      repair()
      await trial.throughout(5000, stays)
    }
  })
