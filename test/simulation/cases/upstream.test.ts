import { test } from 'node:test'
import { LOSSY, Trial } from './trial.ts'

const upstream = ['node1', 'node3', 'node5']
/** Memberlist with LAN timing: a probe within 9 s that takes 1 s, a suspicion of 4 s, and half of that in reserve. */
const DETECTION_MS = 21_000
/** Gossip can miss a member. Only the next push/pull makes up for that. */
const PUSH_PULL_MS = 35_000

for (const count of [2, 6])
  test(`${count} speakers agree after deaths, crashes and stops of both kinds`, async () => {
    const trial = await Trial.start(count, { upstream })
    const before = trial.owners
    for (const node of ['node1', 'node2'])
      for (const kind of ['reboot', 'speaker-killed', 'node-shutdown'] as const) {
        const repair = trial.fault(kind, [node])
        await trial.within(DETECTION_MS, () => trial.isAmong(trial.except(node)))
        await trial.world.run(2000)
        repair()
        await trial.expectOwners(PUSH_PULL_MS, before)
      }
  })

test("upstream's speakers keep their own timing", async () => {
  const trial = await Trial.start(6, { upstream })
  trial.fault('speaker-frozen', upstream.slice(0, 1))
  await trial.expectNoMove(4000)
})

test('neither missing heartbeats, a drain nor kube-proxy moves an address', async () => {
  const trial = await Trial.start(6, { upstream, conditions: LOSSY })
  trial.fault('node-drained', ['node2'])
  trial.fault('kube-proxy-stopped', ['node4'])
  await trial.expectNoMove(60_000)
})

test('two seconds after a partition between both kinds, all agree', async () => {
  const trial = await Trial.start(6, { upstream })
  const before = trial.owners
  await trial.during(DETECTION_MS, 'partition', upstream, trial.except(...upstream))
  await trial.expectOwners(2000, before)
})
