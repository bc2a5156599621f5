import assert from 'node:assert/strict'
import { test } from 'node:test'
import { endpointSlices, nodes, SERVICE_NAME_LABEL, services } from '../../../api/index.ts'
import { Listeners } from '../../../core/collections/listeners.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import { type Datagram, type Detour, silent } from '../../../ports/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { NOTICE } from '../../shared/node-verdict/index.ts'
import { AvoidDeadNodes, type AvoidDeadNodesOptions } from './controller.ts'

const PORT = 7949
const PODS = { a: '10.0.1.1', b: '10.0.2.1', dead: '10.0.3.1' }

test("a dead node's Pod is avoided for 10 s after it has left its slice, and a living node's is not used", async () => {
  const kube = new FakeKube()
  const clock = new FakeClock()
  const datagrams = new Listeners<Datagram>()
  let installed: readonly Detour[] = []
  const metadata = { namespace: 'shop', name: 'web', labels: { [SERVICE_NAME_LABEL]: 'web' } }
  const setEndpoints = (...nodeNames: (keyof typeof PODS)[]) => {
    const endpoints = nodeNames.map(nodeName => ({ nodeName, addresses: [PODS[nodeName]] }))
    kube.put(endpointSlices, { metadata, addressType: 'IPv4', ports: [{ port: 8080 }], endpoints })
  }
  const status = { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } }
  kube.put(services, { metadata, spec: { type: 'LoadBalancer', ports: [{ port: 80 }] }, status })
  setEndpoints('a', 'b', 'dead')
  new AvoidDeadNodes({
    node: 'a',
    lbClass: '',
    port: PORT,
    services: kube.informer(services),
    slices: kube.informer(endpointSlices),
    nodes: kube.informer(nodes),
    kernel: { install: (detours: Detour[]) => (installed = detours), renewLease() {}, releaseFlows: async () => {} },
    socket: { receive: (listener: (datagram: Datagram) => void) => datagrams.add(listener) },
    dataPlane: { current: () => ({ kind: 'netfilter' }) },
    problems: { update: (problems: unknown[]) => assert.deepEqual(problems, []) },
    watches: {},
    verdictChanges: new Listeners(),
    metrics: new FakeMetrics(),
    log: silent,
    clock,
  } as unknown as AvoidDeadNodesOptions).start()

  /** The speaker repeats its verdict each second. */
  async function rulesAfter(seconds: number): Promise<string[]> {
    const data = Uint8Array.from('failed nodes\ndead unreachable\n', character => character.charCodeAt(0))
    for (let second = 0; second < seconds; second++) {
      datagrams.notify({ data, from: NOTICE.speakerAddress, port: PORT })
      await clock.advanceAsync(1000)
    }
    const textOf = (backends: Detour['dead']) => backends.map(({ address }) => formatAddress(address))
    return installed.map(({ dead, targets }) => `${textOf(dead)} to ${textOf(targets)}`)
  }

  assert.deepEqual(await rulesAfter(1), [`${PODS.dead} to ${PODS.a},${PODS.b}`])
  setEndpoints('a')
  assert.deepEqual(await rulesAfter(9), [`${PODS.dead} to ${PODS.a}`])
  assert.deepEqual(await rulesAfter(2), [])
})
