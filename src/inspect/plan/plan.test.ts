import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { withAssumedFields } from '../explain/index.ts'
import { clusterOf, locate } from '../source/index.ts'
import {
  comparePlans as compareSteps,
  planAssumptions,
  planCluster,
  previewChange,
  runAtOnce,
  withChange,
} from './index.ts'

const options = { hash: sha256 }
const object = (apiVersion: string, kind: string, name: string, rest: object = {}, metadata: object = {}): KubeObject =>
  locate({ apiVersion, kind, metadata: { name, ...metadata }, ...rest } as KubeObject, 'metallb-system')
const ours = (kind: string, name: string, spec: object) => object('metallb.io/v1beta1', kind, name, { spec })
const pool = (addresses: string[], rest: object = {}) => ours('IPAddressPool', 'p', { addresses, ...rest })
const service = (name: string, created: string, ip?: string, spec: object = {}) =>
  object(
    'v1',
    'Service',
    name,
    {
      spec: { type: 'LoadBalancer', clusterIP: '10.96.0.1', ports: [{ port: 80 }], ...spec },
      status: { loadBalancer: ip === undefined ? {} : { ingress: [{ ip }] } },
    },
    { creationTimestamp: created },
  )
const slice = (name: string, ...nodes: string[]) =>
  object(
    'discovery.k8s.io/v1',
    'EndpointSlice',
    `${name}-1`,
    { endpoints: nodes.map(nodeName => ({ addresses: ['10.0.0.1'], nodeName })) },
    { labels: { 'kubernetes.io/service-name': name } },
  )
const nodes = ['n1', 'n2'].map(name => object('v1', 'Node', name))

function planned(objects: readonly KubeObject[], flags: object = {}) {
  const { cluster } = withAssumedFields(clusterOf(objects, 'metallb-system'))
  const plan = planCluster(cluster, { ...options, ...flags })
  assert.equal(plan.kind, 'plan')
  return plan as Extract<typeof plan, { kind: 'plan' }>
}

function addresses(objects: readonly KubeObject[]): Record<string, string> {
  return Object.fromEntries(planned(objects).services.map(({ name, addresses }) => [name, addresses.join(' ')]))
}

const comparePlans = (...plans: Parameters<typeof compareSteps>) =>
  runAtOnce(compareSteps(...plans)).map(({ parts, ...change }) => change)

test('Services with a valid address keep it, and the others get one in order of age', () => {
  const three = pool(['10.0.0.0-10.0.0.2'])
  const late = service('a', '2026-01-03')
  const early = service('b', '2026-01-02')
  const holder = service('c', '2026-01-04', '10.0.0.0')
  assert.deepEqual(addresses([three, late, early, holder]), { a: '10.0.0.2', b: '10.0.0.1', c: '10.0.0.0' })
})

test('an address that one Service releases can go to a waiting one', () => {
  const objects = [
    pool(['10.0.0.0/32']),
    service('gone', '2026-01-02', '10.0.0.0', { loadBalancerIP: '10.9.9.9' }),
    service('waits', '2026-01-01'),
  ]
  assert.deepEqual(addresses(objects), { gone: '', waits: '10.0.0.0' })
})

test('a Service without an address has the reason of each pool', () => {
  const objects = [pool(['10.0.0.0/32']), service('a', '1', '10.0.0.0'), service('b', '2'), ...nodes]
  const [, left] = planned(objects).services
  assert.deepEqual(
    left!.reasons.map(({ code, message }) => `${code} ${message}`),
    ['poolFull exhausted (1/1 ipv4 addresses in use)', 'noIPAllocated the controller has assigned no address yet'],
  )
  assert.deepEqual(
    left!.events.map(({ reason }) => reason),
    ['AllocationFailed'],
  )
})

test('announcements are the layer 2 owner, and the BGP prefixes of nodes with a peer and an endpoint', () => {
  const objects = [
    pool(['10.0.0.0/24']),
    ours('L2Advertisement', 'l2', {}),
    ours('BGPAdvertisement', 'bgp', { aggregationLength: 24 }),
    object('metallb.io/v1beta2', 'BGPPeer', 'tor', { spec: { myASN: 64512, peerASN: 64513, peerAddress: '10.9.0.1' } }),
    service('web', '1', undefined, { externalTrafficPolicy: 'Local', ports: [{ port: 80 }] }),
    slice('web', 'n2'),
    ...nodes,
  ]
  assert.deepEqual(planned(objects).services[0]!.announcements, [
    { protocol: 'layer2', nodes: ['n2'], address: '10.0.0.0', interfaces: 'all' },
    {
      protocol: 'bgp',
      nodes: ['n2'],
      address: '10.0.0.0',
      prefix: '10.0.0.0/24',
      peers: ['tor'],
      advertisement: 'bgp',
    },
  ])
})

test('a change replaces and deletes objects, and keeps fields that only the cluster knows', () => {
  const before = [pool(['10.0.0.0-10.0.0.1']), service('a', '1', '10.0.0.1'), service('b', '2', '10.0.0.0')]
  const bare = object('v1', 'Service', 'a', { spec: { type: 'LoadBalancer', ports: [{ port: 443 }] } })
  const gone = { ...service('b', '2'), $patch: 'delete' } as KubeObject
  const fresh = object('v1', 'Service', 'c', { spec: { type: 'LoadBalancer', ports: [{ port: 80 }] } })
  const after = withChange(before, [bare, gone, fresh])
  assert.deepEqual(addresses(after), { a: '10.0.0.1', c: '10.0.0.0' })
  assert.deepEqual(comparePlans(planned(before).services, planned(after).services), [
    { namespace: 'default', name: 'b', what: 'addresses', kind: 'loses', before: ['10.0.0.0'], after: [] },
    { namespace: 'default', name: 'c', what: 'addresses', kind: 'gains', before: [], after: ['10.0.0.0'] },
  ])
})

test('fields that the API server would add are assumed, and listed', () => {
  const fresh = object('v1', 'Service', 'c', { spec: { type: 'LoadBalancer', ipFamilyPolicy: 'RequireDualStack' } })
  const { assumptions } = withAssumedFields(clusterOf([fresh], 'metallb-system'))
  assert.deepEqual(assumptions, ['Service default/c has no cluster IP yet: IPv4 and IPv6 is assumed'])
  assert.deepEqual(addresses([pool(['10.0.0.0/24', 'fd00::/64']), fresh]), { c: '10.0.0.0 fd00::' })
})

test('a Service of another class is ignored', () => {
  const other = service('x', '1', '10.0.0.9', { loadBalancerClass: 'other' })
  const [plan] = planned([pool(['10.0.0.0/24']), other, ...nodes]).services
  assert.deepEqual([plan!.addresses, plan!.pool, plan!.announcements], [['10.0.0.9'], null, []])
  assert.equal(plan!.reasons[0]!.code, 'otherLoadBalancerClass')
})

const bgp = [
  pool(['10.0.0.0/24']),
  ours('BGPAdvertisement', 'bgp', {}),
  object('metallb.io/v1beta2', 'BGPPeer', 'tor', { spec: { myASN: 64512, peerASN: 64513, peerAddress: '10.9.0.1' } }),
  service('web', '1', '10.0.0.0'),
  slice('web', 'n2'),
]
const speakerOn = (nodeName: string) =>
  object(...(['v1', 'Pod', `speaker-${nodeName}`, { spec: { nodeName }, status: { phase: 'Running' } }] as const), {
    labels: { component: 'speaker' },
    namespace: 'metallb-system',
  })

test('with --drain-cordoned a cordoned node is drained, and the change shows that', () => {
  const cordoned = object('v1', 'Node', 'n2', { spec: { unschedulable: true } })
  const now = planned([...bgp, ...nodes], { drainCordoned: true }).services
  const then = planned([...bgp, nodes[0]!, cordoned], { drainCordoned: true }).services
  assert.deepEqual(comparePlans(now, then), [
    {
      namespace: 'default',
      name: 'web',
      what: 'bgp',
      kind: 'moves',
      before: ['10.0.0.0/32@n1', '10.0.0.0/32@n2'],
      after: ['10.0.0.0/32@n1', '10.0.0.0/32@n2 drained'],
    },
  ])
  const without = planned([...bgp, nodes[0]!, cordoned]).services
  assert.deepEqual(comparePlans(now, without), [], 'without the flag a cordon has no effect')
})

test('a new asPathPrepend is a change', () => {
  const now = planned([...bgp, nodes[1]!]).services
  const then = planned([...bgp.with(1, ours('BGPAdvertisement', 'bgp', { asPathPrepend: 2 })), nodes[1]!]).services
  assert.deepEqual(comparePlans(now, then)[0]?.after, ['10.0.0.0/32@n2 prepend 2'])
})

test('a layer 2 address leaves a drained node, and is marked if it cannot', () => {
  const rest = [pool(['10.0.0.0/24']), ours('L2Advertisement', 'l2', {}), ...bgp.slice(3)]
  const drained = (name: string) => object('v1', 'Node', name, {}, { labels: { 'metallb.io/drain': '' } })
  const ownerAmong = (...all: KubeObject[]) => {
    const [owner] = planned([...rest, ...all]).services[0]!.announcements
    return [owner!.nodes[0], owner!.drained]
  }
  assert.deepEqual(ownerAmong(drained('n1'), nodes[1]!), ['n2', undefined])
  assert.deepEqual(ownerAmong(nodes[0]!, drained('n2')), ['n1', undefined])
  assert.deepEqual(ownerAmong(drained('n2')), ['n2', true])
})

test('if the speaker Pods are known, only their nodes announce', () => {
  const l2 = ours('L2Advertisement', 'l2', {})
  const { announcements } = planned([...bgp, l2, ...nodes, speakerOn('n1')]).services[0]!
  assert.deepEqual(
    announcements.map(({ protocol, nodes }) => `${protocol} ${nodes}`),
    ['layer2 n1', 'bgp n1'],
  )
})

test('a plan lists the assumptions that matter for it', () => {
  const assumptionsOf = (objects: readonly KubeObject[]) => {
    const { cluster, services } = planned(objects)
    return planAssumptions(cluster, services)
  }
  const majority = 'layer 2: speakers see one another (--require-majority), none is held down (--hold-down)'
  const healthy = 'kube-proxy is healthy on every node, and all speakers are of this release'
  assert.deepEqual(assumptionsOf([]), [])
  const metadata = {
    name: 'racks',
    namespace: 'metallb-system',
    annotations: { 'metallb.io/peer-from': 'default-gateways' },
  }
  const gateways = object('metallb.io/v1beta2', 'BGPPeer', 'racks', { metadata, spec: { myASN: 1, peerASN: 2 } })
  assert.match(assumptionsOf([...bgp, gateways, ...nodes]).at(-1)!, /^BGPPeer racks: .* default gateways/)
  assert.deepEqual(assumptionsOf([...bgp, ...nodes, speakerOn('n1')]), [
    healthy,
    'BGP: the sessions with the peers are established',
  ])
  assert.deepEqual(
    assumptionsOf([
      pool(['10.0.0.0/24']),
      ours('L2Advertisement', 'l2', { interfaces: ['eth0'] }),
      ...bgp.slice(3),
      ...nodes,
    ]),
    [
      'a speaker runs on every node',
      healthy,
      majority,
      'layer 2: the interfaces that advertisements select exist and can be used',
    ],
  )
})

test('a Service that requests an address gets it before an older one', () => {
  const objects = [
    service('any', '2026-01-01'),
    service('dns', '2026-01-02', undefined, { loadBalancerIP: '10.0.0.0' }),
    pool(['10.0.0.0-10.0.0.9']),
  ]
  assert.deepEqual(addresses(objects), { any: '10.0.0.1', dns: '10.0.0.0' })
})

test('addresses of nodes, Pod networks and the Service network are assigned only on request', () => {
  const used = [
    object('v1', 'Node', 'n1', {
      spec: { podCIDRs: ['10.0.0.4/31'] },
      status: { addresses: [{ type: 'InternalIP', address: '10.0.0.1' }] },
    }),
    object('networking.k8s.io/v1', 'ServiceCIDR', 'kubernetes', { spec: { cidrs: ['10.0.0.2/31'] } }),
  ]
  const services = [
    service('any', '2026-01-01'),
    service('late', '2026-01-02'),
    service('names', '2026-01-03', undefined, { loadBalancerIP: '10.0.0.1' }),
  ]
  const objects = [pool(['10.0.0.1-10.0.0.6']), ...used, ...services]
  assert.deepEqual(addresses(objects), { any: '10.0.0.6', late: '', names: '10.0.0.1' })
  assert.match(
    planned(objects)
      .warnings.map(({ message }) => message)
      .join(),
    /^10\.0\.0\.1-10\.0\.0\.6 has addresses that the cluster/,
  )
})

for (const node of ['n1', 'n2'])
  test(`a pool with only a floating address of ${node} assigns it, and that node announces it`, () => {
    const metadata = {
      labels: { 'metallb.io/component-type': 'speaker', 'metallb.io/node-name': node },
      annotations: { 'metallb.io/host-addresses': '{"addresses":["192.0.2.5"]}' },
    }
    const report = object('metallb.io/v1beta1', 'ConfigurationState', `speaker-${node}`, {}, metadata)
    const configuration = [pool(['192.0.2.5/32']), ours('L2Advertisement', 'all', {})]
    const [web] = planned([
      ...nodes,
      report,
      ...configuration,
      service('web', '2026-01-01'),
      slice('web', 'n1'),
    ]).services
    assert.deepEqual(web!.announcements[0]!.nodes, [node])
    assert.equal(web!.reasons.at(-1)!.message, `192.0.2.5 is an address of node ${node}, whose kernel answers for it`)
  })

test('the load balancer class is read from the Pod of the controller', () => {
  const spec = { containers: [{ args: ['--lb-class=lan'] }] }
  const controller = object(
    'v1',
    'Pod',
    'controller-1',
    { spec },
    { labels: { component: 'controller' }, namespace: 'metallb-system' },
  )
  const ofClass = service('a', '2026-01-01', undefined, { loadBalancerClass: 'lan' })
  const others = service('b', '2026-01-02')
  assert.deepEqual(addresses([pool(['10.0.0.0/32']), controller, others, ofClass]), { a: '10.0.0.0', b: '' })
})

const annotated = (one: KubeObject, name: string, value: string, namespace = one.metadata.namespace) => ({
  ...one,
  metadata: { ...one.metadata, namespace, annotations: { [`metallb.io/${name}`]: value } },
})

test('Local Services that share an address are planned on their common node, or left out', () => {
  const sharer = (name: string, day: number, externalTrafficPolicy: string) => {
    const spec = { ports: [{ port: day }], selector: { app: name }, externalTrafficPolicy }
    return annotated(service(name, `2026-01-0${day}`, undefined, spec), 'allow-shared-ip', 'k')
  }
  const { services } = planned([
    annotated(pool(['10.0.0.0/32']), 'share-local-services', 'true'),
    ours('L2Advertisement', 'all', {}),
    ours('BGPAdvertisement', 'all', {}),
    object('metallb.io/v1beta2', 'BGPPeer', 'tor', { spec: { myASN: 1, peerASN: 2, peerAddress: '192.0.2.1' } }),
    sharer('a', 1, 'Cluster'),
    sharer('b', 2, 'Local'),
    sharer('c', 3, 'Local'),
    slice('a', 'n1'),
    slice('b', 'n2'),
    slice('c', 'n1'),
    ...nodes,
  ])
  assert.deepEqual(
    services.map(({ announcements }) => announcements.map(one => `${one.protocol} ${one.nodes}`).join(', ')),
    ['layer2 n2, bgp n2', 'layer2 n2, bgp n2', ''],
  )
  assert.match(JSON.stringify(services[2]!.reasons), /lets Local Services .* Pod affinity/)
})

test('a pool that limits sharing to one namespace says so, and the Service of another namespace moves', () => {
  const { services } = planned([
    annotated(pool(['10.0.0.0/31']), 'share-within-namespace', 'true'),
    annotated(service('first', '2026-01-01', '10.0.0.0'), 'allow-shared-ip', 'k', 'a'),
    annotated(service('second', '2026-01-02', '10.0.0.0', { ports: [{ port: 81 }] }), 'allow-shared-ip', 'k', 'b'),
  ])
  assert.deepEqual(
    services.map(({ addresses }) => addresses),
    [['10.0.0.0'], ['10.0.0.1']],
  )
  for (const { reasons } of services)
    assert.match(JSON.stringify(reasons), /shares an address only within one namespace/)
})

test('with DHCP a Service keeps a leased address, loses another one, and waits for a lease', () => {
  const annotations = { 'metallb.io/dhcp-interface': 'eth0' }
  const leased = object(
    'metallb.io/v1beta1',
    'IPAddressPool',
    'p',
    { spec: { addresses: ['10.0.0.0/24'] } },
    { annotations },
  )
  const times = Object.fromEntries(['renewedAt', 'renewAt', 'rebindAt', 'expiresAt'].map(name => [name, '2026-01-01']))
  const status = { address: '10.0.0.7', server: '10.0.0.1', serverMAC: '02:00:00:00:00:01', ...times }
  const lease = object('metallb.io/v1beta1', 'DHCPLease', 'a.default', { spec: { service: 'default/a' }, status })
  const all = [
    leased,
    service('a', '2026-01-01', '10.0.0.7'),
    service('b', '2026-01-01', '10.0.0.8'),
    service('c', '2026-01-01'),
  ]
  assert.deepEqual(addresses([...all, lease]), { a: '10.0.0.7', b: '', c: '' })
  assert.equal(planned([...all, lease]).services[2]!.reasons[0]!.code, 'waitingForLease')
  // Files without leases do not say that there are none.
  assert.deepEqual(addresses(all), { a: '10.0.0.7', b: '10.0.0.8', c: '' })
})

test('turning DHCP on takes the addresses of the pool away', () => {
  const before = pool(['10.0.0.0/24'])
  const after = { ...before, metadata: { ...before.metadata, annotations: { 'metallb.io/dhcp-interface': 'eth0' } } }
  const cluster = clusterOf([before, service('a', '2026-01-01', '10.0.0.7')], 'metallb-system')
  const preview = previewChange(cluster, [after], 'metallb-system', options)
  assert.ok(preview.kind === 'preview')
  assert.deepEqual([preview.plan.services[0]!.addresses, preview.changes.length], [[], 1])
})
