import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FakeLifecycle, FakeWatches } from '../../../../testing/speaker/fake-speaker.ts'
import { FakeClock } from '../../../../testing/system/fake-clock.ts'
import { RepetitionPolicy } from './repetitions.ts'
import type { Moving } from './state.ts'

const MOVES = (['takeover', 'doubt'] as const).map((why): Moving => ({ at: 'moving', why, sinceMs: 0, repeatedMs: 0 }))

/** These speakers die at the time 0. */
function afterLossOf(nodes: string[], certainty: 'sure' | 'unsure') {
  const clock = new FakeClock()
  const lifecycle = new FakeLifecycle().set({ certainty })
  const repeated: string[] = []
  const policy = new RepetitionPolicy({ clock, lifecycle, watches: new FakeWatches() }, matches =>
    repeated.push(...MOVES.filter(matches).map(({ why }) => why)),
  )
  for (const node of nodes) policy.memberLost(node, true)
  const tickAt = async (ms: number, resumedMs = -Infinity) => {
    clock.advance(ms - clock.monotonic())
    policy.tick(MOVES, resumedMs)
    await clock.advanceAsync(1)
    return repeated.splice(0).join()
  }
  return { lifecycle, tickAt }
}

test('a speaker that has just stood still repeats nothing, even after a death', async () => {
  const { tickAt } = afterLossOf(['b'], 'sure')
  assert.deepEqual(
    [await tickAt(3000), await tickAt(5000, 4501), await tickAt(6000, 5500)],
    ['takeover,doubt', '', 'takeover,doubt'],
  )
})

test('after a pause, late repetitions wait for 3 s', async () => {
  const { tickAt } = afterLossOf([], 'sure')
  assert.deepEqual(
    [await tickAt(20_000, 20_000), await tickAt(22_000), await tickAt(23_000)],
    ['', '', 'takeover,doubt'],
  )
})

test('a speaker that is not sure goes on only with what it has taken over', async () => {
  const { tickAt } = afterLossOf(['b'], 'unsure')
  assert.deepEqual(
    [await tickAt(12_000), await tickAt(13_000), await tickAt(16_000)],
    ['takeover,doubt', 'takeover', 'takeover'],
  )
})

test('it does not go on if it has lost several speakers, or its link', async () => {
  assert.equal(await afterLossOf(['b', 'c'], 'unsure').tickAt(16_000), '')
  const { lifecycle, tickAt } = afterLossOf(['b'], 'unsure')
  lifecycle.set({ isCutOff: true })
  await tickAt(1000)
  lifecycle.set({ isCutOff: false })
  assert.equal(await tickAt(16_000), '')
})
