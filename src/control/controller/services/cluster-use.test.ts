/** Pools that contain addresses of Nodes. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { nodes } from '../../../api/index.ts'
import { KubeError } from '../../../ports/index.ts'
import { poolOf, ServiceSetup } from '../../../testing/controller/service-setup.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'

const lan = poolOf('lan', ['10.0.0.0-10.0.0.3'])
const nodeAt = (name: string, address: string) => ({
  metadata: { name },
  status: { addresses: [{ type: 'InternalIP', address }] },
})
const WARNING = 'Warning AddressInUse 10.0.0.1 is also used by the cluster itself (node n1)'

function clusterWith(...objects: ReturnType<typeof nodeAt>[]): FakeKube {
  const kube = new FakeKube()
  for (const object of objects) kube.put(nodes, object)
  return kube
}

test("a Node's address is not assigned automatically; a Service that requests one gets it and a warning", async () => {
  const kube = clusterWith(nodeAt('n0', '10.0.0.0'), nodeAt('n1', '10.0.0.1'))
  const setup = await ServiceSetup.of([lan], { kube })
  for (const name of ['A', 'B', 'C']) await setup.put(name)
  await setup.put('named', { ips: '10.0.0.1' })
  setup.expectAddresses({ A: '10.0.0.2', B: '10.0.0.3', C: '', named: '10.0.0.1' })
  setup.expectEvents('named', 'Normal IPAllocated', WARNING)
  setup.expectEvents('A', 'Normal IPAllocated')
  const full = /exhausted \(2\/4 ipv4 addresses in use, 2 used by the cluster itself, as by node n0\)/
  assert.match(setup.resource('C').status!.conditions![0]!.message, full)
})

test('a Service keeps an address of a new Node, with a warning; without the Node it is assigned again', async () => {
  const setup = await ServiceSetup.of([lan])
  for (const name of ['A', 'B']) await setup.put(name)
  setup.expectEvents('B', 'Normal IPAllocated')
  setup.kube.put(nodes, nodeAt('n1', '10.0.0.1'))
  await setup.clock.advanceAsync(1000)
  await setup.settle()
  setup.expectAddresses({ A: '10.0.0.0', B: '10.0.0.1' })
  setup.expectEvents('B', WARNING)
  assert.match(
    setup.resource('B').status!.conditions![0]!.message,
    /^holds 10\.0\.0\.1 from pool lan; 10\.0\.0\.1 is also/,
  )

  await setup.remove('B')
  await setup.put('C')
  setup.expectAddresses({ C: '10.0.0.2' })
  setup.kube.remove(nodes, { name: 'n1' })
  await setup.clock.advanceAsync(1000)
  await setup.put('D')
  setup.expectAddresses({ C: '10.0.0.2', D: '10.0.0.1' })
})

test('a pod network may be very large and may contain a whole pool', async () => {
  const kube = clusterWith()
  kube.put(nodes, { metadata: { name: 'n1' }, spec: { podCIDRs: ['10.0.0.0/8', 'fd00::/64'] } })
  const setup = await ServiceSetup.of([poolOf('wide', ['10.0.0.0/8', '192.0.2.1/32', 'fd00::/63'])], { kube })
  await setup.put('A')
  await setup.put('six', { cluster: ['fd01::1'] })
  setup.expectAddresses({ A: '192.0.2.1', six: 'fd00:0:0:1::' })
})

test('if Nodes cannot be read, addresses are assigned without them', async () => {
  const kube = clusterWith()
  kube.fail = (_, { plural }) => {
    if (plural === 'servicecidrs') throw new KubeError('FORBIDDEN', 'no')
  }
  const informer = kube.informer.bind(kube)
  kube.informer = type => {
    const real = informer(type)
    const silent = type.plural === 'nodes'
    return silent
      ? { ...real, synced: false, whenSynced: () => new Promise(() => {}), list: () => [], subscribe: () => () => {} }
      : real
  }
  const setup = new ServiceSetup({ kube })
  setup.write('A')
  setup.controller.setPools([lan])
  await setup.clock.advanceAsync(5000, 1000)
  await setup.settle()
  setup.expectAddresses({ A: '10.0.0.0' })
  assert.ok(setup.log.lines.some(({ fields }) => /cannot list Nodes/.test(String(fields.msg))))
})
