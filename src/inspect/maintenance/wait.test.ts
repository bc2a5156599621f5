import assert from 'node:assert/strict'
import { test } from 'node:test'
import { KubeError } from '../../ports/index.ts'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { type Progress, waitForChange } from './index.ts'

const MOVES = [{ service: 'default/web', addresses: [], from: ['n1'], to: 'n2' }]

function progress(kind: 'waiting' | 'done'): Progress {
  return { moves: MOVES, stays: [], routes: [], outcome: { kind, message: '' } }
}

async function wait(timeoutMs: number, look: (atMs: number) => Progress) {
  const clock = new FakeClock()
  const looks: number[] = []
  const onProgress = () => void looks.push(clock.monotonic())
  const waiting = waitForChange({ look: async () => look(clock.monotonic()), timeoutMs, onProgress, clock })
  await clock.advanceAsync(timeoutMs, 250)
  return { last: await waiting, looks }
}

test('the pauses double up to 2 s, and the first look that finds it done is the last', async () => {
  const { looks } = await wait(10_000, atMs => progress(atMs < 5000 ? 'waiting' : 'done'))
  assert.deepEqual(looks, [0, 250, 750, 1750, 3750, 5750])
})

test('if the API server is unreachable until the timeout, what was known of the moves stays', async () => {
  const { last } = await wait(1000, atMs => {
    if (atMs > 0) throw new KubeError('NETWORK', 'timeout')
    return progress('waiting')
  })
  const outcome = { kind: 'waiting', message: 'the API server to answer: timeout' }
  assert.deepEqual(last, { moves: MOVES, stays: [], routes: [], outcome })
})
