/** A speaker that cannot join the others, because their main threads stall, takes itself for the only one. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { nodeNames } from '../network/plan.ts'
import { Trial } from './trial.ts'

const STALL_MS = 4000
const STEP_MS = 10

for (const kind of ['reboot', 'link-down'] as const)
  test(`after ${kind}, a node holds the addresses of stalled owners, and for longer with upstream`, async () => {
    async function msWithTwoOwners(upstream: readonly string[]): Promise<number> {
      const trial = await Trial.start(3, { upstream })
      const ofNode2 = trial.owners.indexOf('node2')
      await trial.during(20_000, kind, ['node1'])
      await trial.within(5000, () => trial.machine('node1').speaker !== undefined)
      for (const node of trial.except('node1')) trial.machine(node).speaker!.process.stall(STALL_MS)
      let ms = 0
      for (let passed = 0; passed < 2 * STALL_MS; passed += STEP_MS) {
        await trial.world.run(STEP_MS)
        if (trial.owners[ofNode2] === 'node1,node2') ms += STEP_MS
      }
      return ms
    }
    const ours = await msWithTwoOwners([])
    const upstream = await msWithTwoOwners(nodeNames(3))
    assert.ok(ours > 0 && ours < upstream, `ours ${ours} ms, upstream ${upstream} ms`)
  })
