import assert from 'node:assert/strict'
import { test } from 'node:test'
import { nodes } from '../../../api/index.ts'
import type { SpeakerLiveness } from '../../../ports/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeNodePorts } from '../../../testing/speaker/fake-node-ports.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { SpeakerNodes } from './index.ts'

/** The speaker on node a starts while node b is suspect. Neither the Node nor the members change afterwards. */
function besideSuspect() {
  const clock = new FakeClock()
  const kube = new FakeKube()
  const ports = new FakeNodePorts(clock)
  const peer = { liveness: 'suspect' as SpeakerLiveness }
  kube.put(nodes, { metadata: { name: 'b' }, status: { addresses: [{ type: 'InternalIP', address: '192.0.2.2' }] } })
  const verdicts = new SpeakerNodes({
    node: 'a',
    membership: { members: () => new Set(['a', 'b']), livenessOf: () => peer.liveness, subscribe: () => () => {} },
    nodes: kube.informer(nodes),
    portProbe: ports.portProbe,
    clock,
  })
  verdicts.start()
  const wait = (ms: number) => clock.advanceAsync(ms, 50)

  async function verdictAfterDeath(): Promise<string | undefined> {
    let code: string | undefined
    peer.liveness = 'dead'
    ports.answer = () => undefined
    verdicts.watch('b', verdict => {
      code = verdict.code
    })
    await wait(2000)
    return code
  }
  return { verdicts, ports, peer, wait, verdictAfterDeath }
}

test('a member that is suspect at first is probed once it is alive, so that its death is proven', async () => {
  const { ports, peer, wait, verdictAfterDeath } = besideSuspect()
  await wait(5000)
  assert.deepEqual(ports.probes, [])
  peer.liveness = 'alive'
  await wait(5000)
  assert.deepEqual(ports.probes, ['192.0.2.2 10250', '192.0.2.2 10256'])
  assert.equal(await verdictAfterDeath(), 'unreachable')
})

test('a member is probed again after a failure that did not end its membership', async () => {
  const { verdicts, ports, peer, wait } = besideSuspect()
  peer.liveness = 'alive'
  await wait(1000)
  peer.liveness = 'suspect'
  ports.answer = () => undefined
  const endWatch = verdicts.watch('b', () => {})
  await wait(2000)
  endWatch()
  peer.liveness = 'alive'
  await wait(2000)
  assert.deepEqual(verdicts.nodesBlocking('probes'), ['b'])
})
