import assert from 'node:assert/strict'
import { test } from 'node:test'
import { check } from '../framework/guarantees/index.ts'
import type { Scenario } from './scenario.ts'
import { scenarioOf } from './seeds.ts'
import { plainSetup } from './setup.ts'
import { shrink } from './shrink.ts'
import { simulate } from './simulate.ts'

test('the same seed gives the same history', async () => {
  const history = await simulate(scenarioOf(2))
  assert.ok(history.events.some(({ kind }) => kind === 'fault'))
  assert.deepEqual(await simulate(scenarioOf(2)), history)
})

test('a failover that takes 3 s is found, and shrunk to its fault', async () => {
  const scenario: Scenario = {
    setup: { ...plainSetup(3, 6), namesInterface: true, keepConnections: true, flags: ['--failure-detection-time=3s'] },
    schedule: (['node-burst', 'reboot', 'clock-jumps'] as const).map((kind, id) => ({
      id,
      kind,
      on: ['node2'],
      beginMs: 6000,
      endMs: 11_000,
    })),
  }
  const { setup, schedule } = await shrink(scenario, async one =>
    check(await simulate(one)).violations.some(({ guarantee }) => guarantee === 'served'),
  )
  assert.deepEqual([schedule.map(({ kind }) => kind), setup.namesInterface], [['reboot'], false])
})
