/** Addresses of pools that Services have in `spec.externalIPs`. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type ServiceResource, services } from '../../../api/index.ts'
import { pin, poolOf, ServiceSetup } from '../../../testing/controller/service-setup.ts'
import { externalAddresses } from '../../shared/cluster-use/index.ts'

const lan = poolOf('lan', ['10.0.0.0-10.0.0.2'])

function putExternal({ kube }: ServiceSetup, name: string, address: string, port = 80): void {
  kube.put(services, { metadata: { namespace: 'd', name }, spec: { externalIPs: [address], ports: [{ port }] } })
}

async function aSecondLater(setup: ServiceSetup): Promise<void> {
  await setup.clock.advanceAsync(1000)
  await setup.settle()
}

test('the next Service skips external IPs at once, and a waiting one gets the address when it is free', async () => {
  const setup = await ServiceSetup.of([lan])
  putExternal(setup, 'dns', '10.0.0.0')
  putExternal(setup, 'ntp', '10.0.0.1')
  for (const name of ['A', 'B']) await setup.put(name)
  setup.expectAddresses({ A: '10.0.0.2', B: '' })
  assert.match(setup.eventsOf('B')[0]!, /2 used by the cluster itself, as by spec.externalIPs of a Service/)
  await aSecondLater(setup)
  await setup.remove('dns')
  await aSecondLater(setup)
  setup.expectAddresses({ A: '10.0.0.2', B: '10.0.0.0' })
})

test('a Service keeps its address when another lists it, and is warned as soon as a port is the same', async () => {
  const setup = await ServiceSetup.of([lan])
  await setup.put('A')
  putExternal(setup, 'dns', '10.0.0.0', 53)
  await aSecondLater(setup)
  setup.expectEvents('A', 'Normal IPAllocated')
  putExternal(setup, 'dns', '10.0.0.0', 80)
  await aSecondLater(setup)
  setup.expectEvents('A', 'Warning AddressInUse 10.0.0.0 is also in the spec.externalIPs of Service d/dns')
  setup.expectAddresses({ A: '10.0.0.0' })
})

test('a pool skips only the external IPs of namespaces that it admits, and the owner is warned of others', async () => {
  const setup = await ServiceSetup.of([poolOf('team', ['10.0.0.0-10.0.0.2'], pin({ ns: ['d'] }))])
  const spec = { externalIPs: ['10.0.0.0', '10.0.0.1', '10.0.0.2'], ports: [{ port: 80 }] }
  setup.kube.put(services, { metadata: { namespace: 'other', name: 'all' }, spec })
  putExternal(setup, 'dns', '10.0.0.0', 53)
  for (const name of ['A', 'B']) await setup.put(name)
  setup.expectAddresses({ A: '10.0.0.1', B: '10.0.0.2' })
  assert.match(setup.eventsOf('A').join(), /AddressInUse 10.0.0.1 is also in .* a Service in another namespace/)
  assert.match(setup.eventsOf('other/all')[0]!, /in pool team: MetalLB does not announce external IPs, and may assign/)
})

test('a later pool skips an external IP too', async () => {
  const setup = await ServiceSetup.of([poolOf('other', ['192.0.2.0/24'])])
  putExternal(setup, 'dns', '10.0.0.0')
  await aSecondLater(setup)
  await setup.setPools(lan)
  await setup.put('A')
  setup.expectAddresses({ A: '10.0.0.1' })
})

test('other changes of Services do not make the controller read all addresses again', async () => {
  const setup = await ServiceSetup.of([lan])
  putExternal(setup, 'dns', '10.0.0.0')
  await aSecondLater(setup)
  let readings = 0
  setup.clusterUse.onChange(() => readings++)
  await setup.put('A')
  await setup.put('A', { ports: ['TCP/81'] })
  putExternal(setup, 'dns', '10.0.0.0')
  await aSecondLater(setup)
  assert.equal(readings, 0)
  for (const name of ['a', 'b', 'c']) putExternal(setup, name, '198.51.100.1')
  await aSecondLater(setup)
  assert.equal(readings, 1, 'addresses outside the pools are read together')
})

test('what a Service has or requests as a load balancer is not external', () => {
  const count = (spec: ServiceResource['spec'], ip?: string, annotations = {}) =>
    externalAddresses({
      metadata: { name: 'a', annotations },
      spec: { externalIPs: ['10.0.0.1', '10.0.0.2', 'no address'], ...spec },
      status: { loadBalancer: { ingress: [{ ip }] } },
    }).length
  assert.equal(count({ type: 'LoadBalancer' }), 2)
  assert.equal(count({ type: 'LoadBalancer' }, '10.0.0.1'), 1)
  assert.equal(count({ type: 'LoadBalancer', loadBalancerIP: '10.0.0.2' }, '10.0.0.1'), 0)
  assert.equal(count({ type: 'LoadBalancer', loadBalancerIP: 'invalid' }), 2)
  assert.equal(count({ type: 'LoadBalancer' }, '', { 'metallb.io/loadBalancerIPs': 'fd00::1, 10.0.0.2' }), 1)
  assert.equal(count({ type: 'ClusterIP', loadBalancerIP: '10.0.0.2' }), 2)
})

test('an address that another load balancer has given out is skipped, and warned of on request', async () => {
  const setup = await ServiceSetup.of([lan])
  setup.kube.put(services, {
    metadata: { namespace: 'd', name: 'other' },
    spec: { type: 'LoadBalancer', loadBalancerClass: 'kube-vip.io/kube-vip-class' },
    status: { loadBalancer: { ingress: [{ ip: '10.0.0.0' }] } },
  })
  await aSecondLater(setup)
  await setup.put('A')
  await setup.put('B', { annotations: { 'metallb.io/loadBalancerIPs': '10.0.0.0' } })
  setup.expectAddresses({ A: '10.0.0.1', B: '10.0.0.0' })
  assert.match(setup.eventsOf('B').join(), /AddressInUse .*a Service of another loadBalancerClass/)
})

test('a Service with an external IP in a pool gets an event that says how to request it', async () => {
  const setup = await ServiceSetup.of([lan])
  putExternal(setup, 'dns', '10.0.0.1')
  putExternal(setup, 'ntp', '198.51.100.1')
  await aSecondLater(setup)
  setup.expectEvents('dns', 'Warning externalIPNotAnnounced in spec.externalIPs, 10.0.0.1 is in pool lan')
  setup.expectEvents('ntp')
})
