import assert from 'node:assert/strict'
import { test } from 'node:test'
import { address, allocate, allocatorOf, annotated, service } from '../../testing/controller/allocator.ts'
import { aPool } from '../../testing/speaker/cluster-state.ts'
import { reconcileService } from '../allocator/index.ts'
import type { PoolDhcp } from '../config/index.ts'
import { LeaseGrants } from './index.ts'

const FIXED = aPool({ name: 'a', entries: ['10.0.0.0/29'] })
const LEASED = aPool({ name: 'b', entries: ['10.1.0.0/29'], dhcp: { interface: 'eth0' } as PoolDhcp })

test('with DHCP the last address chooses the pool, and only a lease gives an address', () => {
  const web = service('web', { annotations: { 'controller.metallb.io/last-ips': 'default/web=10.1.0.2' } })
  const allocator = allocatorOf([FIXED, LEASED])
  allocator.setGrants(new LeaseGrants([{ service: 'other/owner', address: address('10.1.0.2') }]))
  assert.deepEqual(allocate(allocator, web), [])
  allocator.setGrants(new LeaseGrants([{ service: web.key, address: address('10.1.0.3') }]))
  assert.deepEqual(allocate(allocator, web), ['10.1.0.3'])
})

test('a shared address takes further Services only while its lease lasts', () => {
  const sharer = (port: number, loadBalancerIP?: string) =>
    service(`port-${port}`, {
      ...annotated({ 'allow-shared-ip': 'key' }),
      ports: [{ protocol: 'TCP', port }],
      ...(loadBalancerIP && { loadBalancerIP }),
    })
  const [first, second, withOwnLease] = [sharer(80), sharer(81), sharer(82)]
  const allocator = allocatorOf([LEASED])
  allocator.setGrants(new LeaseGrants([{ service: first.key, address: address('10.1.0.2') }]))
  assert.deepEqual(allocate(allocator, first), ['10.1.0.2'])
  assert.deepEqual(allocate(allocator, second), ['10.1.0.2'])

  // The holders keep the address until they are reconciled, and other Services may come first.
  const holders = allocator.setGrants(new LeaseGrants([{ service: withOwnLease.key, address: address('10.1.0.3') }]))
  assert.deepEqual(holders, [first.key, second.key])
  assert.deepEqual(allocate(allocator, sharer(83, '10.1.0.2')), [])
  assert.deepEqual(allocate(allocator, sharer(84)), [])
  assert.deepEqual(allocate(allocator, withOwnLease), ['10.1.0.3'])
})

test('a Service that asks for 0.0.0.0 is told how to ask MetalLB for DHCP', () => {
  const annotations = { 'kube-vip.io/loadbalancerIPs': '0.0.0.0' }
  const { events } = reconcileService(allocatorOf([FIXED]), service('web', { loadBalancerIP: '0.0.0.0', annotations }))
  const [own, other] = events.map(({ message }) => message)
  assert.match(own!, /0.0.0.0 means DHCP to other load balancers, and is in no pool: remove the request/)
  assert.match(other!, /asks kube-vip for DHCP.*: remove it, and for DHCP use a pool with metallb.io\/dhcp-interface;/)
})
