import assert from 'node:assert/strict'
import { test } from 'node:test'
import { pin, poolOf } from '../../testing/controller/service-setup.ts'
import { formatAddress, parseAddress } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import { formatReason } from '../reasons/reason.ts'
import { Allocator, explainAllocation, reconcileService, restoreAllocations } from './index.ts'

function serviceOf(name: string, rest: Partial<Service> = {}): Service {
  return {
    key: `d/${name}`,
    namespace: 'd',
    name,
    uid: name,
    resourceVersion: '1',
    created: name,
    labels: {},
    annotations: {},
    type: 'LoadBalancer',
    clusterIPs: ['10.96.0.1'],
    ipFamilyPolicy: 'SingleStack',
    ports: [{ protocol: 'TCP', port: 80 }],
    localTrafficPolicy: false,
    selector: {},
    loadBalancerIP: '',
    ingress: [],
    ...rest,
  }
}

const shows = (ip: string) => ({ ingress: [{ text: ip, address: parseAddress(ip) }] })

function explained(allocator: Allocator, service: Service) {
  const { summary, reasons, addresses, next, ...rest } = explainAllocation(allocator, service)
  const texts = { addresses: addresses.map(formatAddress), next: next.map(formatAddress) }
  return { summary, reasons: reasons.map(formatReason), ...texts, ...rest }
}

const inNamespace = (name: string, message: string) => `IPAddressPool metallb-system/${name} ${message}`

function allocatorOf(...pools: Parameters<Allocator['setPools']>[0]): Allocator {
  const allocator = new Allocator({})
  allocator.setPools(pools)
  return allocator
}

test('a pending Service has one reason for each pool, in the order in which they are tried', () => {
  const allocator = allocatorOf(
    poolOf('full', ['10.0.0.0/32']),
    poolOf('manual', ['10.1.0.0/24'], { autoAssign: false }),
    poolOf('six', ['fd00::/64']),
    poolOf('tenant', ['10.2.0.0/24'], pin({ ns: ['other'] })),
    poolOf('labelled', ['10.3.0.0/24'], pin({ ns: ['d'], app: ['x'], prio: 1 })),
  )
  restoreAllocations(allocator, [serviceOf('A', shows('10.0.0.0'))])
  const pending = explained(allocator, serviceOf('B'))
  assert.equal(pending.summary, 'no available IPs')
  assert.deepEqual(pending.reasons, [
    inNamespace(
      'labelled',
      'spec.serviceAllocation.serviceSelectors: ' +
        'no service selector matches the labels of the service: it needs app=x, and has none of them',
    ),
    inNamespace('tenant', 'spec.serviceAllocation: does not serve namespace "d", only other'),
    'IPAddressPool metallb-system/full: exhausted (1/1 ipv4 addresses in use)',
    inNamespace(
      'manual',
      'spec.autoAssign: not used for automatic assignment, ' +
        'request it with the annotation metallb.io/address-pool: manual',
    ),
    'IPAddressPool metallb-system/six: has no ipv4 addresses',
  ])
  assert.equal(
    reconcileService(allocator, serviceOf('B')).events.at(-1)!.message.includes('does not serve namespace'),
    true,
  )
})

test('a Service with an address has its pool and the Services that share it', () => {
  const allocator = allocatorOf(poolOf('p', ['10.0.0.0/24']))
  const annotations = { 'metallb.io/allow-shared-ip': 'k' }
  const other = serviceOf('B', { ports: [{ protocol: 'TCP', port: 443 }], annotations, ...shows('10.0.0.7') })
  const service = serviceOf('A', { annotations, ...shows('10.0.0.7') })
  restoreAllocations(allocator, [service, other])
  const answer = explained(allocator, service)
  assert.deepEqual([answer.addresses, answer.pool, answer.sharedWith], [['10.0.0.7'], 'p', ['d/B']])
  assert.equal(answer.summary, 'holds 10.0.0.7 from pool p, chosen automatically')
})

test('a Service that can get an address has the next one, and explaining changes nothing', () => {
  const allocator = allocatorOf(poolOf('p', ['10.0.0.0/24']))
  const answer = explained(allocator, serviceOf('A'))
  assert.deepEqual(answer.next, ['10.0.0.0'])
  assert.equal(allocator.allocationOf('d/A'), undefined)
  assert.equal(allocator.usage('p')!.assigned.ipv4, 0n)
})

const clashes: [name: string, mine: Partial<Service>, theirs: Partial<Service>, cause: RegExp][] = [
  ['no key here', {}, { annotations: { 'metallb.io/allow-shared-ip': 'k' } }, /d\/N has no sharing key$/],
  [
    'the key among the labels',
    { labels: { 'metallb.io/allow-shared-ip': 'k' } },
    { annotations: { 'metallb.io/allow-shared-ip': 'k' } },
    /the key is among its labels, it must be an annotation/,
  ],
  ['no key there', { annotations: { 'metallb.io/allow-shared-ip': 'k' } }, {}, /Service d\/H .*has no sharing key$/],
  [
    'another key',
    { annotations: { 'metallb.io/allow-shared-ip': 'k' } },
    { annotations: { 'metallb.io/allow-shared-ip': 'l' } },
    /has sharing key "l", not "k"$/,
  ],
  [
    'another backend',
    { annotations: { 'metallb.io/allow-shared-ip': 'k' } },
    { annotations: { 'metallb.io/allow-shared-ip': 'k' }, localTrafficPolicy: true, selector: { app: 'x' } },
    new RegExp(
      'has externalTrafficPolicy Local and d/N has Cluster: ' +
        'to share, both need Cluster, or both Local with one selector',
    ),
  ],
  [
    'another selector',
    { annotations: { 'metallb.io/allow-shared-ip': 'k' }, localTrafficPolicy: true, selector: { app: 'y' } },
    { annotations: { 'metallb.io/allow-shared-ip': 'k' }, localTrafficPolicy: true, selector: { app: 'x' } },
    /selects app=x and d\/N selects app=y: with externalTrafficPolicy Local both need the same selector/,
  ],
]

for (const [name, mine, theirs, cause] of clashes)
  test(`an address in use names the precise cause: ${name}`, () => {
    const allocator = allocatorOf(poolOf('p', ['10.0.0.0/24']))
    restoreAllocations(allocator, [serviceOf('H', { ...theirs, ...shows('10.0.0.1') })])
    const service = serviceOf('N', { ...mine, loadBalancerIP: '10.0.0.1', ports: [{ protocol: 'TCP', port: 443 }] })
    const { summary, reasons } = explained(allocator, service)
    assert.equal(summary, `can't change sharing key for "d/N", address also in use by d/H`)
    assert.match(reasons[0]!, cause)
  })

test('addresses of two pools, or of none', () => {
  const allocator = allocatorOf(poolOf('p4', ['10.0.0.0/24']), poolOf('p6', ['fd00::/112']))
  const dual = { clusterIPs: ['10.96.0.1', 'fd01::1'], ipFamilyPolicy: 'RequireDualStack' as const }
  const asks = (ips: string) => serviceOf('A', { ...dual, annotations: { 'metallb.io/loadBalancerIPs': ips } })
  assert.deepEqual(explained(allocator, asks('10.0.0.1,fd00::1')).reasons, [
    'IPAddressPool metallb-system/p4: has 10.0.0.1',
    'IPAddressPool metallb-system/p6: has fd00::1',
  ])
  assert.deepEqual(explained(allocator, asks('10.9.9.9,fd00::1')).reasons, [
    '10.9.9.9 is in no pool',
    'IPAddressPool metallb-system/p6: has fd00::1',
  ])
})

test('the result has the reasons of every step', () => {
  const allocator = allocatorOf(poolOf('a', ['10.0.0.0/32'], pin({ ns: ['other'] })), poolOf('b', ['10.1.0.0/24']))
  const codes = (service: Service) => reconcileService(allocator, service).reasons.map(({ code }) => code)
  assert.deepEqual(codes(serviceOf('A', shows('10.0.0.0'))), ['namespaceNotAdmitted'])
  assert.deepEqual(codes(serviceOf('B', { clusterIPs: ['fd01::1'] })), ['namespaceNotAdmitted', 'familyMissing'])
  assert.deepEqual(codes(serviceOf('C', { loadBalancerIP: '10.1.0.9', ...shows('10.1.0.8') })), [
    'differentIPRequested',
  ])
  assert.deepEqual(codes(serviceOf('D', { loadBalancerIP: 'x', ...shows('10.1.0.7') })), ['invalidRequest'])
  assert.deepEqual(codes(serviceOf('E', { clusterIPs: ['None'], ...shows('10.1.0.6') })), ['invalidFamilies'])
  assert.deepEqual(codes(serviceOf('F', { type: 'ClusterIP' })), ['notLoadBalancer'])
  const prefer = { clusterIPs: ['10.96.0.1', 'fd01::1'], ipFamilyPolicy: 'PreferDualStack' as const }
  assert.deepEqual(codes(serviceOf('G', prefer)), ['familyMissing'])
})

test('a pool with autoAssign off has that as its reason', () => {
  const prefer = { clusterIPs: ['10.96.0.1', 'fd01::1'], ipFamilyPolicy: 'PreferDualStack' as const }
  const manual = poolOf('four', ['10.0.0.0/24'], { autoAssign: false })
  const messagesOf = (pool: typeof manual, service: Service) =>
    reconcileService(allocatorOf(pool), service).events[0]!.message
  assert.match(
    messagesOf(manual, serviceOf('A', prefer)),
    /spec\.autoAssign: not used .* with the annotation metallb\.io\/address-pool: four/,
  )
  const six = poolOf('six', ['fd00::/112'], { autoAssign: false })
  assert.match(
    messagesOf(six, serviceOf('A')),
    /spec\.autoAssign: not used for automatic assignment, and has no ipv4 addresses/,
  )
})

const single = { clusterIPs: ['10.96.0.3'] }
const both = { clusterIPs: ['10.96.0.3', 'fd01::1'] }
const mismatches: [ips: string, service: Partial<Service>, difference: string][] = [
  [
    '10.0.0.5,fd00::5',
    { ...single, ipFamilyPolicy: 'PreferDualStack' },
    'the service has IPv4 only (cluster IP 10.96.0.3): name 10.0.0.5 alone, ' +
      'or give the cluster an IPv6 service network: ipFamilyPolicy PreferDualStack got no IPv6 cluster IP',
  ],
  [
    '10.0.0.5,fd00::5',
    single,
    'the service has IPv4 only (cluster IP 10.96.0.3): ' +
      'name 10.0.0.5 alone, or set spec.ipFamilyPolicy to PreferDualStack',
  ],
  [
    'fd00::5',
    single,
    'the service has IPv4 only (cluster IP 10.96.0.3): name an IPv4 address, ' +
      'or create the service with spec.ipFamilies [IPv6]',
  ],
  [
    'fd00::5',
    { ...both, ipFamilyPolicy: 'RequireDualStack' },
    'the service has IPv4 and IPv6 (cluster IPs 10.96.0.3, ' +
      'fd01::1) with ipFamilyPolicy RequireDualStack: name one address of each',
  ],
]
for (const [ips, service, difference] of mismatches)
  test(`a request for ${ips} of the wrong family: ${difference.slice(16, 80)}`, () => {
    const allocator = allocatorOf(poolOf('p', ['10.0.0.0/24', 'fd00::/112']))
    const { reasons } = explained(
      allocator,
      serviceOf('A', { ...service, annotations: { 'metallb.io/loadBalancerIPs': ips } }),
    )
    assert.deepEqual(reasons, [difference])
  })

test('the reason names the pool and field that prevent the request', () => {
  const allocator = allocatorOf(poolOf('a', ['10.0.0.0/24'], { avoidBuggyIPs: true }), poolOf('b', ['10.1.0.0/24']))
  restoreAllocations(allocator, [
    serviceOf('H', { annotations: { 'metallb.io/allow-shared-ip': 'k' }, ...shows('10.1.0.1') }),
  ])
  const reasons = (rest: Partial<Service>) => explained(allocator, serviceOf('A', rest)).reasons
  assert.deepEqual(reasons({ annotations: { 'metallb.io/address-pool': 'c' } }), ['the pools are a, b'])
  assert.deepEqual(reasons({ loadBalancerIP: '10.0.0.255' }), [
    'IPAddressPool metallb-system/a spec.avoidBuggyIPs: never hands out 10.0.0.255, as it ends in .0 or .255',
  ])
  assert.deepEqual(reasons({ loadBalancerIP: '10.0.0.1', annotations: { 'metallb.io/address-pool': 'b' } }), [
    'IPAddressPool metallb-system/a: has ["10.0.0.1"]',
  ])
  assert.deepEqual(reasons({ loadBalancerIP: '10.1.0.1', annotations: { 'metallb.io/allow-shared-ip': 'k' } }), [
    'Service d/H spec.ports: has port TCP/80',
  ])
})
