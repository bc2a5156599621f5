/** A speaker finds the majority again and reopens its watches, and the cluster changes before they deliver again. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { boundMs } from '../../framework/guarantees/bounds.ts'
import { check } from '../../framework/guarantees/index.ts'
import type { Scenario } from '../scenario.ts'
import { plainSetup, servicePlan } from '../setup.ts'
import { simulate } from '../simulate.ts'

const MAJORITY = ['node1', 'node3', 'node5']
const THAW_MS = 6000
const CHANGE_MS = THAW_MS + 100

const CHANGES: Record<string, Scenario['schedule'][number]> = {
  'its node is excluded': { id: 2, kind: 'node-excluded', on: ['node2'], beginMs: CHANGE_MS, endMs: 20_000 },
  'its Pod moves away': { id: 2, kind: 'pods-move', on: ['node3'], beginMs: 0, endMs: CHANGE_MS },
}

for (const [name, change] of Object.entries(CHANGES))
  for (const kind of ['arp', 'bgp'] as const)
    test(`a speaker whose watches are reopened stops late, and within the bound, when ${name}: ${kind}`, async () => {
      const plain = plainSetup(5)
      const setup = {
        ...plain,
        services: [servicePlan(0, kind, 'Local')],
        placement: { local: ['node2'] },
        bgpNodes: plain.nodes,
        catchUpMs: boundMs('reopening'),
      }
      const history = await simulate({
        setup,
        schedule: [{ id: 1, kind: 'speaker-frozen', on: MAJORITY, beginMs: 0, endMs: THAW_MS }, change],
      })
      assert.deepEqual(check(history).violations, [])

      const events = history.events.filter(({ kind }) => kind !== 'watches-reopened')
      const broken = check({ ...history, events }).violations.map(({ guarantee }) => guarantee)
      assert.ok(broken.includes('stops'), 'the change no longer comes while the watches are reopened')
    })
