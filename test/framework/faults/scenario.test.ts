import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FAULT_KINDS } from './kinds.ts'
import { scenarioOf } from './scenario.ts'

const DURATION_MS = 180_000
const scenario = (seed: number) => scenarioOf(seed, DURATION_MS, FAULT_KINDS)
const schedules = Array.from({ length: 20 }, (_, seed) => scenario(seed).schedule)

test('a seed always gives the same scenario, and another seed another', () => {
  assert.deepEqual(scenario(1), scenario(1))
  assert.notDeepEqual(scenario(1), scenario(2))
})

test('an hour of seeds has every kind of fault', () => {
  assert.deepEqual(new Set(schedules.flat().map(({ kind }) => kind)), new Set(FAULT_KINDS))
})

test('in each schedule faults overlap, and all end in time', () => {
  for (const schedule of schedules) {
    assert.ok(schedule.some(({ beginMs }, i) => i > 0 && beginMs < schedule[i - 1]!.endMs))
    assert.ok(schedule.every(({ endMs }) => endMs <= DURATION_MS))
  }
})
