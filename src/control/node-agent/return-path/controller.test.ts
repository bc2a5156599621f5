/** When the controller uses the kernel. test/e2e/node-agent shows what the real kernel then does. */
import assert from 'node:assert/strict'
import { mock, test } from 'node:test'
import { bgpPeers, nodes, services } from '../../../api/index.ts'
import { type Address, formatAddress } from '../../../core/ip/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { ReturnPathController } from './controller.ts'

test('2 s after a kernel error, the agent writes all rules again and withdraws the problem', async () => {
  const clock = new FakeClock()
  const kube = new FakeKube()
  const kernel = {
    read: () => ({ links: [], neighbors: [], defaultRoutes: [], senders: [] }),
    hasChanged: () => false,
    install: mock.fn((_paths: object, _addresses: Address[]) => []),
    setAddresses: () => assert.fail('refused'),
  }
  let problems: { code: string }[] = []
  const hasKernelError = () => problems.some(({ code }) => code === 'kernelError')
  new ReturnPathController({
    clock,
    kernel,
    lbClass: '',
    reservation: { mask: 0xf0, firstTable: 1000, priority: 100 },
    services: kube.informer(services),
    nodes: kube.informer(nodes),
    peers: kube.informer(bgpPeers),
    dataPlane: { current: () => ({ kind: 'netfilter' }) },
    metrics: new FakeMetrics(),
    problems: { update: (current: typeof problems) => (problems = current) },
  } as never).start()
  await clock.advanceAsync(800, 100)
  kernel.install.mock.resetCalls()

  const status = { loadBalancer: { ingress: [{ ip: '192.0.2.200' }] } }
  kube.put(services, { metadata: { name: 'web', namespace: 'default' }, spec: { type: 'LoadBalancer' }, status })
  await clock.advanceAsync(400, 100)
  clock.advance(1999)
  assert.deepEqual([hasKernelError(), kernel.install.mock.callCount()], [true, 0])
  clock.advance(1)
  assert.deepEqual(kernel.install.mock.calls[0]?.arguments[1].map(formatAddress), ['192.0.2.200'])
  assert.equal(hasKernelError(), false)
})
