import assert from 'node:assert/strict'
import { test } from 'node:test'
import { configurationStates, ENDPOINT_REMOVAL_DELAY_ANNOTATION, nodes } from '../../../api/index.ts'
import { Listeners } from '../../../core/collections/listeners.ts'
import type { MemberEvent } from '../../../ports/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { decodeNotice } from './notice.ts'
import { AgentNotifier } from './notifier.ts'
import type { NodeVerdict } from './verdict.ts'

/** The speaker on node a, which misses the speaker of node b. */
async function start(delayMs?: string) {
  const kube = new FakeKube()
  const clock = new FakeClock()
  const annotations: Record<string, string> =
    delayMs === undefined ? {} : { [ENDPOINT_REMOVAL_DELAY_ANNOTATION]: delayMs }
  kube.put(configurationStates, { metadata: { name: 'controller', namespace: 'metallb-system', annotations } })
  kube.put(nodes, { metadata: { name: 'b' }, status: { conditions: [{ type: 'Ready', status: 'True' }] } })
  const events = new Listeners<MemberEvent>()
  const verdicts = new Listeners<NodeVerdict>()
  let sent: Uint8Array
  await new AgentNotifier({
    openUdp: async () => ({ send: (bytes: Uint8Array) => (sent = bytes) }) as never,
    port: 7949,
    membership: { members: () => new Set(['a']), subscribe: listener => events.add(listener) },
    nodes: kube.informer(nodes),
    controllerState: kube.informer(configurationStates),
    verdicts: { watch: (_, listener) => verdicts.add(listener) },
    clock,
    log: new FakeLog(),
  }).start()
  events.notify({ kind: 'NodeLeave', node: 'b', address: '' })
  const judge = (code: NodeVerdict['code']) => verdicts.notify({ code, message: '' })
  const after = (ms: number) => {
    clock.advance(ms)
    return decodeNotice(sent)!.get('b')
  }
  return { judge, after, text: () => String.fromCharCode(...sent) }
}

for (const [code, waitMs] of [
  ['unreachable', 3700],
  ['hung', 700],
] as const)
  test(`a node that is ${code} is named at once, and may be paused for ${waitMs} ms more`, async () => {
    const { judge, after } = await start('4000')
    judge(code)
    assert.deepEqual(after(1), { code, mayBePaused: true })
    assert.deepEqual(after(waitMs - 10), { code, mayBePaused: true })
    assert.deepEqual(after(20), { code, mayBePaused: false })
  })

for (const [code, delayMs] of [
  ['stopped', '4000'],
  ['unreachable', undefined],
] as const)
  test(`a node that is ${code} is not paused, with a delay of ${delayMs ?? 0} ms`, async () => {
    const { judge, after } = await start(delayMs)
    judge(code)
    assert.deepEqual(after(1), { code, mayBePaused: false })
  })

test('a second pause gets the whole time again', async () => {
  const { judge, after } = await start('4000')
  judge('unreachable')
  after(3000)
  judge('serving')
  assert.equal(after(1), undefined)
  judge('unreachable')
  assert.equal(after(3000)?.mayBePaused, true)
})
