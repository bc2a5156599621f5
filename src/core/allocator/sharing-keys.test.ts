import assert from 'node:assert/strict'
import { test } from 'node:test'
import { allocate, allocatorOf, annotated, type ServiceChange, service } from '../../testing/controller/allocator.ts'
import { pin, poolOf } from '../../testing/controller/service-setup.ts'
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

const single = poolOf('single', ['10.1.0.1/32'])
const LOCAL = { localTrafficPolicy: true, selector: { app: 'x' } }

function refusalOf(pool: typeof single, second: typeof tcp): string {
  return reconcileService(allocatorOf([pool], [tcp]), second)
    .events.map(({ message }) => message)
    .join()
}

const REFUSALS: [name: string, protocol: string, change: ServiceChange, cause: RegExp][] = [
  ['another traffic policy', 'UDP', LOCAL, /has externalTrafficPolicy Cluster and \S+ has Local: to share, /],
  ['the same port', 'TCP', {}, /has port TCP\/53/],
  ['the same port, in another namespace', 'TCP', { namespace: 'other' }, /has port TCP\/53/],
  [
    'the same port, and a requested pool',
    'TCP',
    annotated({ 'allow-shared-ip': 'dns', 'address-pool': 'single' }),
    /has port TCP\/53/,
  ],
]
for (const [name, protocol, change, cause] of REFUSALS)
  test(`in a full pool, a Service with ${name} is told why it cannot join the address of its key`, () => {
    const refusal = refusalOf(single, dns('second', protocol, change))
    assert.match(refusal, /no available IPs.*holds 10.1.0.1 with the same sharing key, but .*exhausted/)
    assert.match(refusal, cause)
  })

test('a pool that shares within a namespace, or is closed, does not tell whether a key was guessed', () => {
  const guess = (key: string) => dns('second', 'TCP', { namespace: 'other', ...annotated({ 'allow-shared-ip': key }) })
  const limited = { ...single, shareWithinNamespace: true } as const
  for (const pool of [limited, { ...single, autoAssign: false }])
    assert.equal(refusalOf(pool, guess('dns')), refusalOf(pool, guess('wrong')))
  assert.match(refusalOf(limited, guess('dns')), /only within one namespace/)
})
