import assert from 'node:assert/strict'
import { test } from 'node:test'
import { allocate, allocatorOf, annotated, type ServiceChange, service } from '../../testing/allocator.ts'
import { pin, poolOf } from '../../testing/service-setup.ts'
import { reconcileService } from './index.ts'

const [a, b] = [poolOf('a', ['10.0.0.0/30']), poolOf('b', ['10.1.0.0/30'])]
const dns = (name: string, protocol: string, change: ServiceChange = {}) =>
  service(name, { ports: [{ protocol, port: 53 }], ...annotated({ 'allow-shared-ip': 'dns' }), ...change })
const tcp = dns('tcp', 'TCP', { ips: ['10.1.0.1'] })

test('a Service joins the address of its sharing key, although a lower one or an earlier pool is free', () => {
  for (const pools of [[b], [a, b]])
    assert.deepEqual(allocate(allocatorOf(pools, [tcp]), dns('udp', 'UDP')), ['10.1.0.1'])
})

test('a sharing key opens no pool, and draws no Service out of a pool that selects it', () => {
  const closed = [a, { ...b, autoAssign: false }]
  const selected = [{ ...a, ...pin({}) }, b]
  for (const pools of [closed, selected])
    assert.deepEqual(allocate(allocatorOf(pools, [tcp]), dns('udp', 'UDP')), ['10.0.0.0'])
})

const APART = { ips: ['10.1.0.0'] }
const WARNINGS: [name: string, protocol: string, change: ServiceChange, warning: RegExp][] = [
  ['were split earlier', 'UDP', APART, /tcp has the same sharing key but another address, 10.1.0.1: to share one, /],
  ['have the same port', 'TCP', {}, /: both have port TCP\/53$/],
  ['differ in policy', 'UDP', { localTrafficPolicy: true, selector: { app: 'x' } }, /: it has externalTrafficPolicy/],
  ['share', 'UDP', {}, /^$/],
  ['are apart on request', 'UDP', { loadBalancerIP: '10.1.0.0' }, /^$/],
  ['are in different namespaces', 'TCP', { namespace: 'other' }, /^$/],
]
for (const [name, protocol, change, warning] of WARNINGS)
  test(`the warning for Services with one key that ${name}`, () => {
    const { events } = reconcileService(allocatorOf([b], [tcp]), dns('second', protocol, change))
    assert.match(events.find(({ reason }) => reason === 'sharingSplit')?.message ?? '', warning)
  })

test('the warning ends when the other Service has lost its address', () => {
  const udp = dns('udp', 'UDP', { ips: ['10.0.0.0'] })
  const [released, shrunk] = [allocatorOf([a, b], [tcp, udp]), allocatorOf([a, b], [tcp, udp])]
  released.release(tcp.key)
  shrunk.setPools([a])
  for (const allocator of [released, shrunk]) assert.deepEqual(reconcileService(allocator, udp).events, [])
})
