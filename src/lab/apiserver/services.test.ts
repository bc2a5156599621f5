import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Fields } from '../../core/collections/fields.ts'
import { Cluster } from './cluster.ts'
import type { KubeJson } from './object.ts'
import { create, patch } from './writes.ts'

const PORTS = [{ port: 80 }]

function cluster(serviceCidrs?: string[]): Cluster {
  const made = new Cluster({ serviceCidrs })
  made.store.put('/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default' } })
  return made
}

function make(on: Cluster, name: string, spec: Fields): KubeJson & { spec: Fields } {
  const resource = on.registry.get('', 'v1', 'services')!
  const body = { metadata: { name }, spec: { ports: structuredClone(PORTS), ...spec } }
  return create(on, resource, 'default', body).object as KubeJson & { spec: Fields }
}

function change(on: Cluster, name: string, spec: Fields, more: Fields = {}): KubeJson & { spec: Fields } {
  const resource = on.registry.get('', 'v1', 'services')!
  const ref = { name, namespace: 'default' }
  const type = 'application/merge-patch+json'
  return patch(on, resource, ref, type, { spec, ...more }, undefined).object as KubeJson & { spec: Fields }
}

const families: [name: string, cidrs: string[] | undefined, spec: Fields, families: string[], policy: string][] = [
  ['a Service is single-stack by default', undefined, {}, ['IPv4'], 'SingleStack'],
  ['the first service CIDR has the primary family', ['fd00::/112', '10.96.0.0/16'], {}, ['IPv6'], 'SingleStack'],
  ['a Service can request one family', undefined, { ipFamilies: ['IPv6'] }, ['IPv6'], 'SingleStack'],
  [
    'a Service with two requested families is dual-stack',
    undefined,
    { ipFamilies: ['IPv6', 'IPv4'] },
    ['IPv6', 'IPv4'],
    'RequireDualStack',
  ],
  [
    'PreferDualStack gets two families on a dual-stack cluster',
    undefined,
    { ipFamilyPolicy: 'PreferDualStack' },
    ['IPv4', 'IPv6'],
    'PreferDualStack',
  ],
  [
    'PreferDualStack gets one family on a single-stack cluster',
    ['10.96.0.0/16'],
    { ipFamilyPolicy: 'PreferDualStack' },
    ['IPv4'],
    'PreferDualStack',
  ],
  [
    'a dual-stack Service can have the secondary family first',
    undefined,
    { ipFamilyPolicy: 'RequireDualStack', ipFamilies: ['IPv6'] },
    ['IPv6', 'IPv4'],
    'RequireDualStack',
  ],
]
for (const [name, cidrs, spec, expected, policy] of families)
  test(name, () => {
    const made = make(cluster(cidrs), 'a', spec)
    assert.deepEqual(made.spec.ipFamilies, expected)
    assert.equal(made.spec.ipFamilyPolicy, policy)
    const ips = made.spec.clusterIPs as string[]
    assert.deepEqual(
      ips.map(ip => (ip.includes(':') ? 'IPv6' : 'IPv4')),
      expected,
    )
    assert.equal(made.spec.clusterIP, ips[0])
  })

const refusals: [name: string, spec: Fields, message: RegExp][] = [
  ['a Service without ports', { ports: [] }, /spec.ports: Required value/],
  [
    'a port out of range',
    { ports: [{ port: 0 }] },
    /spec.ports\[0\].port: Invalid value: 0: must be between 1 and 65535/,
  ],
  ['two unnamed ports', { ports: [{ port: 1 }, { port: 2 }] }, /spec.ports\[0\].name: Required value, spec.ports\[1\]/],
  [
    'a duplicate port name',
    {
      ports: [
        { port: 1, name: 'a' },
        { port: 2, name: 'a' },
      ],
    },
    /spec.ports\[1\].name: Duplicate value: "a"/,
  ],
  [
    'a duplicate port',
    {
      ports: [
        { port: 1, name: 'a' },
        { port: 1, name: 'b' },
      ],
    },
    /spec.ports\[1\]: Duplicate value/,
  ],
  [
    'an unknown protocol',
    { ports: [{ port: 1, protocol: 'ICMP' }] },
    /Unsupported value: "ICMP": supported values: "SCTP", "TCP", "UDP"/,
  ],
  ['an unknown type', { type: 'Balancer' }, /spec.type: Unsupported value: "Balancer"/],
  [
    'a headless load balancer',
    { type: 'LoadBalancer', clusterIP: 'None' },
    /may not be set to 'None' for LoadBalancer/,
  ],
  ['a loadBalancerClass on another type', { loadBalancerClass: 'a/b' }, /spec.loadBalancerClass: Forbidden/],
  [
    'an externalTrafficPolicy on a ClusterIP Service',
    { externalTrafficPolicy: 'Local' },
    /spec.externalTrafficPolicy: Forbidden/,
  ],
  ['a cluster IP outside the CIDR', { clusterIP: '192.0.2.1' }, /not in the valid range/],
  ['a node port out of range', { type: 'NodePort', ports: [{ port: 1, nodePort: 80 }] }, /valid ports is 30000-32767/],
  ['a missing externalName', { type: 'ExternalName' }, /spec.externalName: Required value/],
]
for (const [name, spec, message] of refusals)
  test(`${name} is refused`, () => assert.throws(() => make(cluster(), 'a', spec), { code: 422, message }))

test('RequireDualStack is refused on a single-stack cluster', () => {
  const refusal = { code: 422, message: /not configured for dual-stack/ }
  assert.throws(() => make(cluster(['10.96.0.0/16']), 'a', { ipFamilyPolicy: 'RequireDualStack' }), refusal)
})

test('a cluster IP is allocated once and is free again after the Service is deleted', () => {
  const on = cluster(['10.96.0.0/28'])
  const ips = ['a', 'b', 'c'].map(name => make(on, name, { type: 'LoadBalancer' }).spec.clusterIP)
  assert.equal(new Set(ips).size, 3)
  assert.throws(() => make(on, 'd', { clusterIP: ips[0] }), { code: 422, message: /already allocated/ })
  on.store.remove('/services', 'default/a')
  assert.equal(make(on, 'd', { clusterIP: ips[0] }).spec.clusterIP, ips[0])
  for (let left = 3; left < 14; left++) make(on, `s${left}`, {})
  assert.throws(() => make(on, 'last', {}), { code: 422, message: /range is full/ })
})

test('an update keeps allocated addresses and ports, and removes fields that a new type does not have', () => {
  const on = cluster()
  const made = make(on, 'a', { type: 'LoadBalancer', externalTrafficPolicy: 'Local' })
  const health = made.spec.healthCheckNodePort
  assert.ok(Number(health) >= 30000)
  const [port] = made.spec.ports as Fields[]
  const relabelled = change(on, 'a', { clusterIP: null, clusterIPs: null, ports: PORTS, healthCheckNodePort: null })
  assert.equal(relabelled.spec.clusterIP, made.spec.clusterIP)
  assert.equal((relabelled.spec.ports as Fields[])[0]!.nodePort, port!.nodePort)
  assert.equal(relabelled.spec.healthCheckNodePort, health)
  const plain = change(on, 'a', { type: 'ClusterIP' }).spec
  for (const field of ['externalTrafficPolicy', 'healthCheckNodePort', 'allocateLoadBalancerNodePorts'])
    assert.equal(plain[field], undefined, field)
  assert.equal((plain.ports as Fields[])[0]!.nodePort, undefined)
})

test('a Service can change to dual-stack and back', () => {
  const on = cluster()
  const first = make(on, 'a', {}).spec.clusterIP
  const grown = change(on, 'a', { ipFamilyPolicy: 'PreferDualStack' }).spec
  assert.equal((grown.clusterIPs as string[]).length, 2)
  assert.deepEqual(change(on, 'a', { ipFamilyPolicy: 'SingleStack' }).spec.clusterIPs, [first])
})

test('loadBalancerClass and clusterIP cannot change', () => {
  const on = cluster()
  make(on, 'a', { type: 'LoadBalancer', loadBalancerClass: 'x/y' })
  assert.throws(() => change(on, 'a', { loadBalancerClass: 'x/z' }), { code: 422, message: /may not change once set/ })
  assert.throws(() => change(on, 'a', { clusterIP: '10.96.0.99' }), { code: 422, message: /may not change once set/ })
})

test('allocateLoadBalancerNodePorts: false allocates no node ports', () => {
  const made = make(cluster(), 'a', { type: 'LoadBalancer', allocateLoadBalancerNodePorts: false })
  assert.equal((made.spec.ports as Fields[])[0]!.nodePort, undefined)
})

test('ipMode defaults to VIP, and a Service that is no longer a load balancer loses its ingress', () => {
  const on = cluster()
  make(on, 'a', { type: 'LoadBalancer' })
  const resource = on.registry.get('', 'v1', 'services')!
  const ref = { name: 'a', namespace: 'default' }
  const status = {
    loadBalancer: { ingress: [{ ip: '192.0.2.1' }, { ip: '192.0.2.2', ipMode: 'Proxy' }, { hostname: 'h' }] },
  }
  const written = patch(on, resource, ref, 'application/merge-patch+json', { status }, 'status').object
  assert.deepEqual(written.status, {
    loadBalancer: {
      ingress: [{ ip: '192.0.2.1', ipMode: 'VIP' }, { ip: '192.0.2.2', ipMode: 'Proxy' }, { hostname: 'h' }],
    },
  })
  assert.deepEqual(change(on, 'a', { type: 'ClusterIP' }).status, { loadBalancer: {} })
})
