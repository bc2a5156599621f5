import assert from 'node:assert/strict'
import { test } from 'node:test'
import { drainProgress, type Outcome, type Progress, waitForChange } from '../../../inspect/maintenance/index.ts'
import { type Clock, KubeError } from '../../../ports/index.ts'
import { aSituation } from '../../../testing/inspect/maintenance.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { changesText, progressPrinter } from './text.ts'

const MOVE = { service: 'default/web', addresses: ['10.0.0.1'], from: ['n1'], to: 'n2' }
const step = (kind: Outcome['kind'], message = ''): Progress => ({
  moves: [MOVE],
  stays: [],
  routes: [],
  outcome: { kind, message },
})

/** The last step repeats. Each pause passes at once. */
async function waitThrough(steps: readonly (Progress | Error)[]) {
  const time = new FakeClock()
  const clock: Clock = {
    now: () => time.now(),
    monotonic: () => time.monotonic(),
    after(ms, callback) {
      queueMicrotask(() => time.advance(ms))
      return time.after(ms, callback)
    },
  }
  let looks = 0
  let text = ''
  const { outcome } = await waitForChange({
    async look() {
      const next = steps[Math.min(looks++, steps.length - 1)]!
      if (next instanceof Error) throw next
      return next
    },
    timeoutMs: 10_000,
    onProgress: progressPrinter(more => {
      text += more
    }),
    clock,
  })
  return { kind: outcome.kind, text, looks, elapsedMs: time.monotonic() }
}

test('what moves is printed once, and each thing that is waited for', async () => {
  const lost = new KubeError('NETWORK', 'timeout')
  const { kind, text } = await waitThrough([step('waiting', 'a'), step('waiting', 'a'), lost, step('done')])
  assert.equal(kind, 'done')
  assert.deepEqual(text.split('\n'), [
    'Layer 2, moving: 1 Service to n2',
    '  default/web  10.0.0.1  n1 -> n2',
    'waiting for a',
    'waiting for the API server to answer: timeout',
    '',
  ])
})

test('the Services that depend on one node are printed at the end, with advice if one has Pods to spread', async () => {
  const textWith = async (pods: number) => {
    const done = { ...step('done'), moves: [], onOneNode: [{ service: 'default/web', node: 'n2', pods }] }
    return (await waitThrough([done])).text
  }
  const title = 'Depending on one node, which has all ready Pods: 1 Service\n'
  const advice = "To spread Pods, see 'metallbctl docs maintenance keep-the-pods-apart'.\n"
  assert.equal(await textWith(1), `${title}  default/web  1 Pod on n2\n`)
  assert.equal(await textWith(2), `${title}  default/web  2 Pods on n2\n${advice}`)
})

test('the wait ends at the timeout', async () => {
  const { kind, elapsedMs } = await waitThrough([step('waiting')])
  assert.deepEqual([kind, elapsedMs], ['waiting', 10_000])
})

test('a failure ends the wait only if it shows twice in a row', async () => {
  assert.equal((await waitThrough([step('blocked'), step('waiting'), step('blocked'), step('done')])).kind, 'done')
  const { kind, looks } = await waitThrough([step('blocked')])
  assert.deepEqual([kind, looks], ['blocked', 2])
})

test('a missing permission ends the wait', async () => {
  await assert.rejects(waitThrough([new KubeError('FORBIDDEN', 'no')]), { code: 'FORBIDDEN' })
})

test('the output for a thousand Services fits on a screen', () => {
  const services = Array.from({ length: 1000 }, (_, i) => {
    return { name: `s${i}`, ip: `10.0.${i >> 8}.${i & 255}`, localOn: ['n1', 'n2'] }
  })
  const sketch = { services, announces: { n1: services.map(({ name }) => name) } }
  const progress = drainProgress('n1', aSituation(sketch), aSituation({ ...sketch, drained: ['n1'] }))
  const lines = changesText(progress).trimEnd().split('\n')
  assert.equal(lines[0], 'Layer 2, moving: 1000 Services to n2')
  assert.deepEqual(lines.slice(11), ['  and 990 more (-o json lists all)'])
  assert.match(progress.outcome.message, /^1000 Services to move: .{50,90} and 997 more$/)
})

test('control characters in a reason are not printed', () => {
  const stays = [{ service: 'default/web', addresses: [], why: 'node \x1b[2J\nx is preferred' }]
  assert.match(changesText({ moves: [], stays, routes: [] }), /node \\u001b\[2J\\u000ax is preferred\n$/)
})
