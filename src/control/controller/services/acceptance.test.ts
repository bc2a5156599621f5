/** The addresses that Services get in typical situations. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { services } from '../../../api/index.ts'
import { REJOIN_WAIT_MS } from '../../../core/allocator/index.ts'
import type { Pool } from '../../../core/config/index.ts'
import { KubeError } from '../../../ports/index.ts'
import { DUAL, pin, poolOf, ServiceSetup, V6 } from '../../../testing/controller/service-setup.ts'

type Example = [name: string, pools: readonly Pool[], run: (setup: ServiceSetup) => Promise<void>]

const tiny = [poolOf('p', ['192.168.1.0/30'])]
const p24 = [poolOf('p', ['10.0.0.0/24'])]
const two = [poolOf('p4', ['10.0.0.0/30']), poolOf('q', ['10.0.1.0/30'], { autoAssign: false })]
const three = [poolOf('p', ['10.0.0.1-10.0.0.3'])]
const mixed = [poolOf('p', ['10.0.0.0/24', 'fd00::/112'])]
const families = [poolOf('p4', ['10.0.0.0/24']), poolOf('p6', ['fd00::/112'])]
const require2 = { cluster: DUAL, policy: 'RequireDualStack' }
const prefer2 = { cluster: DUAL, policy: 'PreferDualStack' }
const failed = (name: string, error: string) =>
  `Warning AllocationFailed Failed to allocate IP for "${name.includes('/') ? name : `d/${name}`}": ${error}`
const cleared = (name: string, error: string) =>
  `Normal ClearAssignment current IP for "d/${name}" not allowed by config, ` +
  `will attempt for new IP assignment: ${error}`
const assigned = (...ips: string[]) => `Normal IPAllocated Assigned IP [${ips.map(ip => `"${ip}"`).join(' ')}]`

/** A new Service with these fields stays pending, with this error. */
function refuses(sketch: Parameters<ServiceSetup['put']>[1], error: string): Example[2] {
  return async setup => {
    await setup.put('N', sketch)
    setup.expectAddresses({ N: '' })
    setup.expectEvents('N', failed('N', error))
  }
}

function grants(sketch: Parameters<ServiceSetup['put']>[1], ips: string, pool?: string): Example[2] {
  return async setup => {
    await setup.put('N', sketch)
    setup.expectAddresses({ N: ips })
    if (pool) assert.equal(setup.poolOf('N'), pool)
  }
}

async function fill(setup: ServiceSetup, names: string, sketch: Parameters<ServiceSetup['put']>[1] = {}) {
  for (const name of names) await setup.put(name, sketch)
}

const basics: Example[] = [
  [
    'addresses are assigned in order, and a pending Service gets an address when another Service is deleted',
    tiny,
    async setup => {
      await setup.put('A')
      assert.deepEqual(setup.resource('A').status?.loadBalancer, { ingress: [{ ip: '192.168.1.0' }] })
      assert.equal(setup.poolOf('A'), 'p')
      setup.expectEvents('A', assigned('192.168.1.0'))
      await fill(setup, 'BCD')
      setup.expectAddresses({ B: '192.168.1.1', C: '192.168.1.2', D: '192.168.1.3' })
      const writes = setup.writes
      await setup.put('E')
      setup.expectAddresses({ E: '' })
      setup.expectEvents('E', failed('E', 'no available IPs'))
      assert.equal(setup.writes, writes + 1) // its condition
      await setup.remove('B')
      setup.expectAddresses({ E: '192.168.1.1' })
      setup.expectEvents('E', assigned('192.168.1.1'))
      await setup.put('A')
      setup.expectEvents('A')
      assert.equal(setup.writes, writes + 2)
    },
  ],
  [
    'entries of a pool are used in the order written',
    [poolOf('p', ['10.0.0.5-10.0.0.6', '10.0.0.1-10.0.0.2'])],
    async setup => {
      await fill(setup, 'ABCDE')
      setup.expectAddresses({ A: '10.0.0.5', B: '10.0.0.6', C: '10.0.0.1', D: '10.0.0.2', E: '' })
    },
  ],
  ['avoidBuggyIPs', [poolOf('p', ['192.168.1.0/30'], { avoidBuggyIPs: true })], grants({}, '192.168.1.1')],
  [
    'avoidBuggyIPs at the end of a range',
    [poolOf('p', ['192.168.0.254-192.168.1.0'], { avoidBuggyIPs: true })],
    async setup => {
      await fill(setup, 'AB')
      setup.expectAddresses({ A: '192.168.0.254', B: '' })
    },
  ],
  ['first IPv6 address', [poolOf('p', ['fd00::/64'])], grants({ cluster: V6 }, 'fd00::')],
  [
    'an IPv6 range over a group boundary',
    [poolOf('p', ['fd00::ffff-fd00::1:2'])],
    async setup => {
      await fill(setup, 'ABCDE', { cluster: V6 })
      setup.expectAddresses({ A: 'fd00::ffff', B: 'fd00::1:0', C: 'fd00::1:1', D: 'fd00::1:2', E: '' })
    },
  ],
  [
    'avoidBuggyIPs does not affect IPv6',
    [poolOf('p', ['fd00::/120'], { avoidBuggyIPs: true })],
    grants({ cluster: V6 }, 'fd00::'),
  ],
  ['wrong family', p24, refuses({ cluster: V6 }, 'no available IPs')],
  [
    'no cluster IP',
    p24,
    async setup => {
      await setup.put('A', { cluster: [] })
      setup.expectAddresses({ A: '' })
      setup.expectEvents('A')
    },
  ],
  ['clusterIP alone', [poolOf('p', ['10.0.0.0/24', 'fd00::/112'])], grants({ cluster: ['fd01::9'] }, 'fd00::')],
  ['headless', p24, refuses({ cluster: ['None'] }, 'IPFamilyForAddresses: Invalid address ["None"]')],
  [
    'headless with an address',
    p24,
    async setup => {
      await setup.put('A', { cluster: ['None'], status: [{ ip: '10.0.0.200' }] })
      assert.equal(setup.ips('A'), '10.0.0.200')
      const error = 'IPFamilyForAddresses: Invalid address ["None"]'
      setup.expectEvents(
        'A',
        `Warning noclusterIPsIPFamily Failed to retrieve ClusterIPs IPFamily for ["None"] None: ${error}`,
      )
    },
  ],
  [
    'a failed write is repeated with the same address',
    p24,
    async setup => {
      setup.kube.fail = verb => {
        if (verb === 'replace/status') throw new KubeError('CONFLICT', 'conflict')
      }
      await setup.put('A')
      setup.expectEvents('A', assigned('10.0.0.0'))
      setup.expectAddresses({ A: '' })
      setup.kube.fail = () => {}
      await setup.put('B')
      setup.clock.advance(5)
      await setup.settle()
      setup.expectAddresses({ A: '10.0.0.0', B: '10.0.0.1' })
      setup.expectEvents('A', assigned('10.0.0.0'))
    },
  ],
  [
    'Services without ports do not share an address',
    p24,
    async setup => {
      await fill(setup, 'AB', { ports: [] })
      setup.expectAddresses({ A: '10.0.0.0', B: '10.0.0.1' })
    },
  ],
]

const both = 'service can not have both metallb.io/loadBalancerIPs and svc.Spec.LoadBalancerIP'

const requested: Example[] = [
  ['a requested address', two, grants({ lbIP: '10.0.0.2' }, '10.0.0.2', 'p4')],
  ['outside every pool', two, refuses({ lbIP: '10.9.9.9' }, '["10.9.9.9"] is not allowed in config')],
  [
    'the requested address is in use',
    two,
    async setup => {
      await setup.put('A', { lbIP: '10.0.0.2' })
      await refuses({ lbIP: '10.0.0.2' }, `can't change sharing key for "d/N", address also in use by d/A`)(setup)
    },
  ],
  ['requested twice', two, refuses({ lbIP: '10.0.0.1', ips: '10.0.0.1' }, both)],
  [
    'requested twice by a Service that has an address',
    two,
    async setup => {
      await setup.put('A')
      setup.expectEvents('A', assigned('10.0.0.0'))
      await setup.put('A', { lbIP: '10.0.0.1', ips: '10.0.0.1' })
      setup.expectAddresses({ A: '10.0.0.0' })
      setup.expectEvents('A', `Warning LoadBalancerFailed invalid requested loadbalancer IPs: ${both}`)
    },
  ],
  ['not an address', two, refuses({ lbIP: 'foo' }, 'invalid spec.loadBalancerIP "foo"')],
  [
    'one of two is not an address',
    two,
    refuses({ ips: '10.0.0.1,foo' }, 'invalid metallb.io/loadBalancerIPs: "10.0.0.1,foo"'),
  ],
  ['an empty element', two, refuses({ ips: '10.0.0.5,' }, 'invalid metallb.io/loadBalancerIPs: "10.0.0.5,"')],
  ['spaces only', two, refuses({ ips: ' ' }, 'invalid metallb.io/loadBalancerIPs: " "')],
  [
    'two of one family',
    two,
    refuses({ ips: '10.0.0.1,10.0.0.3' }, 'IPFamilyForAddresses: same address family ["10.0.0.1" "10.0.0.3"]'),
  ],
  [
    'three',
    two,
    refuses(
      { ips: '10.0.0.1,fd00::1,fd00::2' },
      'IPFamilyForAddresses: invalid ips length 3 ["10.0.0.1" "fd00::1" "fd00::2"]',
    ),
  ],
  [
    'the other family',
    two,
    refuses({ ips: 'fd00::1' }, 'requested loadBalancer IP(s) ["fd00::1"] does not match the ipFamily of the service'),
  ],
  ['a requested address may be in a pool without autoAssign', two, grants({ lbIP: '10.0.1.1' }, '10.0.1.1', 'q')],
  [
    'the requested address is not in the requested pool',
    two,
    async setup => {
      const error = 'requested loadBalancer IP(s) ["10.0.0.3"] is not compatible with requested address pool q'
      await refuses({ lbIP: '10.0.0.3', pool: 'q' }, error)(setup)
      await setup.put('B', { lbIP: '10.0.0.3' })
      setup.expectAddresses({ B: '10.0.0.3' })
    },
  ],
  [
    'a Service whose new request cannot be met loses its address',
    two,
    async setup => {
      await fill(setup, 'AB')
      setup.expectEvents('B', assigned('10.0.0.1'))
      await setup.put('B', { lbIP: '10.0.0.0' })
      setup.expectAddresses({ A: '10.0.0.0', B: '' })
      setup.expectEvents('B', failed('B', `can't change sharing key for "d/B", address also in use by d/A`))
    },
  ],
  [
    'when a Service changes its address, a pending Service gets the old one',
    two,
    async setup => {
      await setup.put('A')
      await setup.put('W', { lbIP: '10.0.0.0' })
      setup.expectAddresses({ W: '' })
      await setup.put('A', { lbIP: '10.0.0.3' })
      setup.expectAddresses({ A: '10.0.0.3', W: '10.0.0.0' })
    },
  ],
  [
    'a Service keeps its address when the request for it is removed',
    [poolOf('p', ['10.1.0.0/24'])],
    async setup => {
      await setup.put('A', { ips: '10.1.0.4' })
      setup.expectEvents('A', assigned('10.1.0.4'))
      await setup.put('A', { ips: undefined })
      setup.expectAddresses({ A: '10.1.0.4' })
      setup.expectEvents('A')
    },
  ],
  ['leading zeros', p24, refuses({ lbIP: '010.000.000.001' }, 'invalid spec.loadBalancerIP "010.000.000.001"')],
  ['a leading space', p24, refuses({ lbIP: ' 10.0.0.9' }, 'invalid spec.loadBalancerIP " 10.0.0.9"')],
  ['spaces around', mixed, grants({ ...require2, ips: ' 10.0.0.1 ,\tfd00::1 ' }, '10.0.0.1 fd00::1')],
  ['an IPv4-mapped address', p24, grants({ lbIP: '::ffff:10.0.0.3' }, '10.0.0.3')],
  ['IPv6 in long form', mixed, grants({ cluster: V6, lbIP: 'FD00:0:0::000A' }, 'fd00::a')],
  [
    'two addresses are written at once, in the order requested',
    mixed,
    async setup => {
      await setup.put('A', { ...require2, ips: 'fd00::5, 10.0.0.9' })
      setup.expectEvents('A', assigned('fd00::5', '10.0.0.9'))
      await setup.put('A')
      setup.expectAddresses({ A: 'fd00::5 10.0.0.9' })
      assert.equal(setup.writes, 1)
    },
  ],
  [
    'the same with IPv4 first',
    [poolOf('p', ['203.0.113.0/24', '2001:db8::/112'])],
    async setup => {
      await setup.put('A', { ...require2, ips: '203.0.113.9,2001:db8::5' })
      await setup.put('A')
      setup.expectAddresses({ A: '203.0.113.9 2001:db8::5' })
    },
  ],
  [
    'one pool must cover both',
    families,
    refuses({ ...require2, ips: '10.0.0.1,fd00::1' }, '["10.0.0.1" "fd00::1"] is not allowed in config'),
  ],
  [
    'avoidBuggyIPs: an address that ends in 0 is refused',
    [poolOf('p', ['10.0.0.0/24'], { avoidBuggyIPs: true })],
    refuses({ lbIP: '10.0.0.255' }, '["10.0.0.255"] is not allowed in config'),
  ],
  [
    'avoidBuggyIPs: other addresses can be requested',
    [poolOf('p', ['10.0.0.0/24'], { avoidBuggyIPs: true })],
    grants({ lbIP: '10.0.0.254' }, '10.0.0.254'),
  ],
  [
    'one of two requested, RequireDualStack',
    mixed,
    refuses(
      { ...require2, ips: '10.0.0.7' },
      'requested loadBalancer IP(s) ["10.0.0.7"] does not match the ipFamily of the service',
    ),
  ],
  ['one of two requested, PreferDualStack', mixed, grants({ ...prefer2, ips: '10.0.0.7' }, '10.0.0.7 fd00::')],
  [
    'the deprecated prefix',
    p24,
    async setup => {
      await setup.put('A', { annotations: { 'metallb.universe.tf/loadBalancerIPs': '10.0.0.9' } })
      setup.expectAddresses({ A: '10.0.0.9' })
      const key = 'metallb.universe.tf/loadBalancerIPs'
      setup.expectEvents(
        'A',
        assigned('10.0.0.9'),
        `Warning deprecatedAnnotation Service uses deprecated annotation ${key}`,
      )
    },
  ],
  [
    'both prefixes',
    two,
    async setup => {
      await setup.put('A', { pool: 'p4', annotations: { 'metallb.universe.tf/address-pool': 'q' } })
      assert.equal(setup.poolOf('A'), 'p4')
      setup.expectEvents(
        'A',
        assigned('10.0.0.0'),
        'Warning unknownAnnotation metallb.universe.tf/address-pool=q has no effect beside metallb.io/address-pool=p4',
        'Warning deprecatedAnnotation Service uses deprecated annotation',
      )
    },
  ],
  [
    'an empty annotation with the current prefix takes precedence',
    p24,
    grants({ ips: '', annotations: { 'metallb.universe.tf/loadBalancerIPs': '10.0.0.9' } }, '10.0.0.0'),
  ],
  [
    'an invalid value with the deprecated prefix',
    p24,
    refuses(
      { annotations: { 'metallb.universe.tf/loadBalancerIPs': 'bad' } },
      'invalid metallb.io/loadBalancerIPs: "bad"',
    ),
  ],
]

const prioritised = [
  poolOf('p0', ['10.0.1.0/32'], pin({ ns: ['d'], prio: 0 })),
  poolOf('p5', ['10.0.2.0/32'], pin({ ns: ['d'], prio: 5 })),
  poolOf('p2', ['10.0.3.0/32'], pin({ app: ['x'], prio: 2 })),
  poolOf('free', ['10.0.9.0/24']),
]

const pools: Example[] = [
  [
    'autoAssign false',
    [poolOf('p', ['10.0.0.0/24'], { autoAssign: false })],
    async setup => {
      await refuses({}, 'no available IPs')(setup)
      await setup.put('B', { pool: 'p' })
      setup.expectAddresses({ B: '10.0.0.0' })
    },
  ],
  ['unknown pool', two, refuses({ pool: 'nope' }, 'unknown pool "nope"')],
  [
    'requested pool full',
    [poolOf('p', ['10.0.0.0/32'])],
    async setup => {
      await setup.put('A')
      await refuses({ pool: 'p' }, 'no available IPs in pool p')(setup)
    },
  ],
  [
    'requested pool without the family',
    two,
    refuses({ cluster: V6, pool: 'p4' }, 'no available IPs in pool p4 for ipv6 IPFamily'),
  ],
  [
    'another pool requested, then none, then an unknown one',
    two,
    async setup => {
      await setup.put('A')
      await setup.put('A', { pool: 'q' })
      setup.expectAddresses({ A: '10.0.1.0' })
      setup.expectEvents('A', assigned('10.0.0.0'), assigned('10.0.1.0'))
      await setup.put('A', { pool: undefined })
      setup.expectAddresses({ A: '10.0.1.0' })
      setup.expectEvents('A', 'Normal FormerAddressAvailable the service had 10.0.0.0 before')
      await setup.put('A', { pool: 'zzz' })
      setup.expectAddresses({ A: '' })
      setup.expectEvents('A', failed('A', 'unknown pool "zzz"'))
    },
  ],
  [
    'priorities, fall-through, other namespaces',
    prioritised,
    async setup => {
      await fill(setup, 'ABCDE', { app: 'x' })
      assert.deepEqual(
        [...'ABCDE'].map(name => setup.poolOf(name)),
        ['p2', 'p5', 'p0', 'free', 'free'],
      )
      await setup.put('other/F', { app: 'x' })
      assert.equal(setup.poolOf('other/F'), 'free')
      await setup.put('other/G', { pool: 'p5' })
      setup.expectEvents('other/G', failed('other/G', 'no available IPs in pool p5'))
      await setup.put('other/H', { lbIP: '10.0.2.0' })
      setup.expectEvents('other/H', failed('other/H', 'pool p5 not compatible for ip assignment'))
    },
  ],
  [
    'namespace and selector',
    [poolOf('p', ['10.0.0.0/24'], pin({ ns: ['d'], app: ['x'] }))],
    async setup => {
      await setup.put('A')
      await setup.put('B', { app: 'x' })
      await setup.put('o/C', { app: 'x' })
      setup.expectAddresses({ A: '', B: '10.0.0.0', 'o/C': '' })
    },
  ],
  [
    'no Service can use a pool whose namespace selectors match nothing',
    [poolOf('p', ['10.0.0.0/24'], pin({ ns: [] }))],
    async setup => {
      await setup.put('A')
      setup.expectAddresses({ A: '' })
      await setup.put('B', { pool: 'p' })
      setup.expectEvents('B', failed('B', 'pool p not compatible for ip assignment'))
      await setup.put('C', { lbIP: '10.0.0.5' })
      setup.expectEvents('C', failed('C', 'pool p not compatible for ip assignment'))
    },
  ],
  [
    'a pool with an empty serviceAllocation is tried first',
    [poolOf('a', ['10.0.1.0/24']), poolOf('p', ['10.0.0.0/24'], pin({}))],
    grants({}, '10.0.0.0', 'p'),
  ],
  [
    'a pool with serviceAllocation and without autoAssign',
    [poolOf('p', ['10.0.0.0/24'], { ...pin({ ns: ['d'] }), autoAssign: false })],
    async setup => {
      await setup.put('A')
      await setup.put('B', { pool: 'p' })
      await setup.put('o/C', { pool: 'p' })
      setup.expectAddresses({ A: '', B: '10.0.0.0', 'o/C': '' })
      setup.expectEvents('o/C', failed('o/C', 'pool p not compatible for ip assignment'))
    },
  ],
  [
    'a Service loses its address when its labels no longer match the pool',
    [poolOf('p', ['10.0.0.0/24'], pin({ app: ['x'] }))],
    async setup => {
      await setup.put('A', { app: 'x' })
      setup.expectEvents('A', assigned('10.0.0.0'))
      await setup.put('A', { app: 'y' })
      setup.expectAddresses({ A: '' })
      setup.expectEvents('A', cleared('A', 'pool p not compatible for ip assignment'), failed('A', 'no available IPs'))
    },
  ],
  [
    'pools of equal priority are tried by name',
    [
      poolOf('c', ['10.0.3.0/32'], pin({ prio: 7 })),
      poolOf('z', ['10.0.4.0/32'], pin({ prio: 0 })),
      poolOf('b', ['10.0.2.0/32'], pin({ prio: 7 })),
      poolOf('a', ['10.0.1.0/32'], pin({ prio: -1 })),
    ],
    async setup => {
      await fill(setup, 'ABCD')
      assert.deepEqual(
        [...'ABCD'].map(name => setup.poolOf(name)),
        ['b', 'c', 'a', 'z'],
      )
    },
  ],
]

const clash = (name: string, others: string) =>
  `can't change sharing key for "${name}", address also in use by ${others}`

const sharing: Example[] = [
  [
    'sharing needs the same key and different ports',
    three,
    async setup => {
      await setup.put('A', { key: 'k' })
      await setup.put('B', { key: 'k', ports: ['TCP/443'] })
      await setup.put('C', { key: 'k' })
      await setup.put('E', { key: 'k', ports: ['UDP/80'] })
      setup.expectAddresses({ A: '10.0.0.1', B: '10.0.0.1', C: '10.0.0.2', E: '10.0.0.1' })
      await setup.put('F', { key: 'z', ports: ['TCP/81'], lbIP: '10.0.0.1' })
      setup.expectEvents('F', failed('F', clash('d/F', 'd/A,d/B,d/E')))
      await setup.put('G', { key: 'k', lbIP: '10.0.0.1' })
      setup.expectEvents('G', failed('G', 'port TCP/80 is already in use on "10.0.0.1"'))
    },
  ],
  [
    'a Service with a sharing key requests the address of one without',
    three,
    async setup => {
      await setup.put('A', { key: 'k' })
      await setup.put('C', { lbIP: '10.0.0.1', ports: ['TCP/1'] })
      setup.expectEvents('C', failed('C', clash('d/C', 'd/A')))
    },
  ],
  [
    'a Service without a sharing key requests the address of one with a key',
    [poolOf('p', ['10.0.0.1/32'])],
    async setup => {
      await setup.put('A')
      await setup.put('B', { key: 'k', ports: ['TCP/443'], lbIP: '10.0.0.1' })
      await setup.put('C', { key: 'k', ports: ['TCP/444'] })
      setup.expectEvents('B', failed('B', clash('d/B', 'd/A')))
      await setup.put('A', { key: 'k' })
      setup.expectAddresses({ A: '10.0.0.1', B: '10.0.0.1', C: '10.0.0.1' })
    },
  ],
  [
    'a shared address is preferred to a lower free one',
    three,
    async setup => {
      await setup.put('A', { key: 'k', lbIP: '10.0.0.2' })
      await setup.put('B', { key: 'k', ports: ['TCP/443'] })
      setup.expectAddresses({ B: '10.0.0.2' })
    },
  ],
  [
    'a Service that shares an address changes its key',
    three,
    async setup => {
      await setup.put('A', { key: 'k' })
      await setup.put('B', { key: 'k', ports: ['TCP/443'] })
      await setup.put('B', { key: 'k2' })
      setup.expectEvents('B', assigned('10.0.0.1'), cleared('B', clash('d/B', 'd/A')), 'Warning WaitingToShare')
      await setup.advance(REJOIN_WAIT_MS)
      setup.expectEvents('B', 'Warning AddressChanged', assigned('10.0.0.2'))
      setup.expectAddresses({ B: '10.0.0.2' })
    },
  ],
  [
    'a Service that shares an address changes to policy Local',
    three,
    async setup => {
      await setup.put('A', { key: 'k' })
      await setup.put('B', { key: 'k', ports: ['TCP/443'] })
      await setup.put('B', { local: 'b' })
      setup.expectEvents('B', assigned('10.0.0.1'), cleared('B', clash('d/B', 'd/A')), 'Warning WaitingToShare')
      await setup.advance(REJOIN_WAIT_MS)
      setup.expectEvents(
        'B',
        'Warning AddressChanged',
        assigned('10.0.0.2'),
        'Warning sharingSplit d/A has the same sharing key',
      )
    },
  ],
  [
    'Services with policy Local share if selector and namespace are the same',
    [poolOf('p', ['10.0.0.1-10.0.0.9'])],
    async setup => {
      await setup.put('A', { key: 'k', local: 'x' })
      await setup.put('B', { key: 'k', ports: ['TCP/443'], local: 'y' })
      await setup.put('n2/C', { key: 'k', ports: ['TCP/444'], local: 'x' })
      await setup.put('E', { key: 'k', ports: ['TCP/445'] })
      await setup.put('F', { key: 'k', ports: ['TCP/446'], local: 'x' })
      setup.expectAddresses({ A: '10.0.0.1', B: '10.0.0.2', 'n2/C': '10.0.0.3', E: '10.0.0.4', F: '10.0.0.1' })
    },
  ],
  [
    'a Service with policy Local and no selector shares with policy Cluster',
    three,
    async setup => {
      await setup.put('A', { key: 'k', local: '' })
      await setup.put('B', { key: 'k', ports: ['TCP/443'] })
      setup.expectAddresses({ B: '10.0.0.1' })
    },
  ],
  [
    'a port that is already in use',
    [poolOf('p', ['10.0.0.1/32'])],
    async setup => {
      await setup.put('A', { key: 'k' })
      await setup.put('B', { key: 'k', ports: ['TCP/443'] })
      await setup.put('B', { ports: ['TCP/80'] })
      setup.expectAddresses({ A: '10.0.0.1', B: '' })
      const port = 'port TCP/80 is already in use on "10.0.0.1"'
      setup.expectEvents('B', assigned('10.0.0.1'), cleared('B', port), 'Warning WaitingToShare')
    },
  ],
  [
    'a pending Service gets the address when another one removes the port',
    [poolOf('p', ['10.0.0.1/32'])],
    async setup => {
      await setup.put('A', { key: 'k' })
      await setup.put('B', { key: 'k' })
      setup.expectAddresses({ B: '' })
      await setup.put('A', { ports: ['TCP/81'] })
      setup.expectAddresses({ A: '10.0.0.1', B: '10.0.0.1' })
    },
  ],
  [
    'empty keys do not share',
    three,
    async setup => {
      await setup.put('A', { key: '' })
      await setup.put('B', { key: '', ports: ['TCP/443'] })
      setup.expectAddresses({ A: '10.0.0.1', B: '10.0.0.2' })
    },
  ],
  [
    'a dual-stack Service shares only one of its addresses',
    [poolOf('p', ['10.0.0.1-10.0.0.3', 'fd00::1-fd00::3'])],
    async setup => {
      await setup.put('A', { key: 'k' })
      await setup.put('B', { ...require2, key: 'k', ports: ['TCP/443'] })
      setup.expectAddresses({ A: '10.0.0.1', B: '10.0.0.1 fd00::1' })
      const usage = setup.controller.usage('p')!
      assert.deepEqual(usage.assigned, { ipv4: 1n, ipv6: 1n })
      assert.deepEqual(usage.available, { ipv4: 2n, ipv6: 2n })
    },
  ],
  [
    'one of the Services that share an address is deleted',
    [poolOf('p', ['10.0.0.0/24'])],
    async setup => {
      await setup.put('A', { key: 'k', lbIP: '10.0.0.9' })
      await setup.put('B', { key: 'k', ports: ['TCP/443'], lbIP: '10.0.0.9' })
      await setup.put('C', { key: 'k', ports: ['TCP/444'], lbIP: '10.0.0.9' })
      await setup.put('B', { lbIP: '10.0.0.8' })
      setup.expectAddresses({ A: '10.0.0.9', B: '10.0.0.8', C: '10.0.0.9' })
      await setup.remove('A')
      setup.expectAddresses({ C: '10.0.0.9' })
      assert.equal(setup.controller.usage('p')!.assigned.ipv4, 2n)
    },
  ],
]

const hi = poolOf('hi', ['10.0.0.0/24'], pin({ ns: ['d'], prio: 1 }))
const lo = poolOf('lo', ['10.1.0.0/24', 'fd00::/112'], pin({ ns: ['d'], prio: 9 }))
const open = poolOf('o', ['10.2.0.0/24', 'fd02::/112'])

/** X takes .0 and goes, A is left on .1. */
async function secondInLine(setup: ServiceSetup) {
  await fill(setup, 'XA')
  await setup.remove('X')
  setup.expectEvents('A', assigned('10.0.0.1'))
}

const families5: Example[] = [
  [
    'one cluster IP, RequireDualStack',
    mixed,
    async setup => {
      await setup.put('A', { policy: 'RequireDualStack' })
      setup.expectAddresses({ A: '' })
      setup.expectEvents(
        'A',
        'Warning not enough clusterips Service requires dual stack but not enough clusterips [10.96.0.1]',
      )
    },
  ],
  [
    'IPv4 first',
    [poolOf('p', ['fd00::/112', '10.0.0.0/24'])],
    grants(
      { cluster: ['fd01::1', '10.96.0.1'], families: ['IPv6', 'IPv4'], policy: 'RequireDualStack' },
      '10.0.0.0 fd00::',
    ),
  ],
  ['one pool for each family', families, refuses(require2, 'no available IPs')],
  [
    'PreferDualStack accepts one address, and one event names the missing family',
    families,
    async setup => {
      await setup.put('A', prefer2)
      await setup.put('A')
      setup.expectAddresses({ A: '10.0.0.0' })
      const missing = 'cannot assign additional IP in PreferDualStack: no available IPs in pool p4 for ipv6 IPFamily'
      setup.expectEvents('A', assigned('10.0.0.0'), `Normal AdditionalAssignFailed ${missing}`)
    },
  ],
  ['the primary family', families, grants({ ...prefer2, families: ['IPv6', 'IPv4'] }, 'fd00::', 'p6')],
  [
    'both addresses come from one pool',
    families,
    refuses({ ...require2, pool: 'p4' }, 'no available IPs in pool p4 for dual IPFamily'),
  ],
  ['one from the requested pool', families, grants({ ...prefer2, pool: 'p6' }, 'fd00::', 'p6')],
  ['a dual-stack pool is preferred to one of higher priority', [hi, lo], grants(prefer2, '10.1.0.0 fd00::', 'lo')],
  ['SingleStack', [hi, lo], grants({}, '10.0.0.0', 'hi')],
  ['RequireDualStack', [hi, lo], grants(require2, '10.1.0.0 fd00::', 'lo')],
  ['pools with serviceAllocation are exhausted first', [hi, open], grants(prefer2, '10.0.0.0', 'hi')],
  ['RequireDualStack also tries pools without serviceAllocation', [hi, open], grants(require2, '10.2.0.0 fd02::', 'o')],
  [
    'one family is exhausted, then has a free address',
    [poolOf('p', ['10.0.0.1/32', 'fd00::1-fd00::9'])],
    async setup => {
      await setup.put('A')
      await setup.put('C', prefer2)
      await setup.put('B', require2)
      setup.expectAddresses({ A: '10.0.0.1', B: '', C: 'fd00::1' })
      await setup.remove('A')
      setup.expectAddresses({ B: '', C: 'fd00::1 10.0.0.1' })
      setup.expectEvents(
        'C',
        assigned('fd00::1'),
        'Normal AdditionalAssignFailed',
        'Normal IPAllocated Assigned additional IP "10.0.0.1"',
      )
    },
  ],
  [
    'the pool gains a family and loses it',
    p24,
    async setup => {
      await setup.put('A', prefer2)
      await setup.setPools(...mixed)
      setup.expectAddresses({ A: '10.0.0.0 fd00::' })
      setup.expectEvents(
        'A',
        assigned('10.0.0.0'),
        'Normal AdditionalAssignFailed',
        'Normal IPAllocated Assigned additional IP "fd00::"',
      )
      await setup.setPools(...p24)
      setup.expectAddresses({ A: '10.0.0.0' })
      setup.expectEvents(
        'A',
        cleared('A', '["10.0.0.0" "fd00::"] is not allowed in config'),
        'Normal AdditionalAssignFailed',
      )
    },
  ],
  [
    'PreferDualStack moves to a pool with both families when its own loses one',
    [poolOf('a', ['10.0.0.0/24', 'fd00::/112']), poolOf('b', ['10.1.0.0/24', 'fd02::/112'])],
    async setup => {
      await setup.put('A', prefer2)
      await setup.put('pinned', { ...prefer2, pool: 'a' })
      await setup.setPools(poolOf('a', ['fd00::/112']), poolOf('b', ['10.1.0.0/24', 'fd02::/112']))
      setup.expectAddresses({ A: '10.1.0.0 fd02::', pinned: 'fd00::1' })
    },
  ],
  [
    'SingleStack, PreferDualStack and back keep the address',
    mixed,
    async setup => {
      await secondInLine(setup)
      await setup.put('A', prefer2)
      setup.expectAddresses({ A: '10.0.0.1 fd00::' })
      await setup.put('A', { cluster: ['10.96.0.1'], policy: 'SingleStack' })
      setup.expectAddresses({ A: '10.0.0.1' })
    },
  ],
  [
    'RequireDualStack keeps the address',
    mixed,
    async setup => {
      await secondInLine(setup)
      await setup.put('A', require2)
      setup.expectAddresses({ A: '10.0.0.1 fd00::' })
    },
  ],
  [
    'RequireDualStack takes another pool if the current one has only one family',
    [poolOf('a', ['10.0.0.0/24']), poolOf('b', ['10.1.0.0/24', 'fd00::/112'])],
    async setup => {
      await setup.put('A')
      await setup.put('A', require2)
      setup.expectAddresses({ A: '10.1.0.0 fd00::' })
    },
  ],
  [
    'PreferDualStack with one cluster IP needs one address',
    mixed,
    async setup => {
      await setup.put('A', { policy: 'PreferDualStack' })
      await setup.put('A')
      setup.expectAddresses({ A: '10.0.0.0' })
      setup.expectEvents('A', assigned('10.0.0.0'))
      assert.equal(setup.writes, 1)
    },
  ],
  ['two cluster IPs, no policy', mixed, refuses({ cluster: DUAL }, 'no available IPs')],
  [
    'only one of two addresses is requested',
    mixed,
    async setup => {
      await setup.put('A', { ...prefer2, ips: '10.0.0.7', status: [{ ip: '10.0.0.7' }] })
      await setup.put('A')
      setup.expectAddresses({ A: '10.0.0.7 fd00::' })
      setup.expectEvents('A', 'Normal IPAllocated Assigned additional IP "fd00::"')
    },
  ],
  [
    'an address of the wrong family',
    mixed,
    async setup => {
      await setup.put('A', { status: [{ ip: 'fd00::1' }] })
      setup.expectAddresses({ A: '10.0.0.0' })
      setup.expectEvents('A', assigned('10.0.0.0'))
    },
  ],
]

const lifecycle: Example[] = [
  [
    'the pool is renamed',
    p24,
    async setup => {
      await setup.put('A')
      setup.expectEvents('A', assigned('10.0.0.0'))
      await setup.setPools(poolOf('new', ['10.0.0.0/24']))
      setup.expectAddresses({ A: '10.0.0.0' })
      assert.equal(setup.poolOf('A'), 'new')
      setup.expectEvents('A')
      assert.equal(setup.controller.usage('p'), undefined)
      assert.equal(setup.controller.usage('new')!.assigned.ipv4, 1n)
    },
  ],
  [
    'the range shrinks',
    p24,
    async setup => {
      await setup.put('A')
      await setup.setPools(poolOf('p', ['10.0.0.1-10.0.0.9']))
      setup.expectAddresses({ A: '10.0.0.1' })
      setup.expectEvents(
        'A',
        assigned('10.0.0.0'),
        cleared('A', '["10.0.0.0"] is not allowed in config'),
        assigned('10.0.0.1'),
      )
    },
  ],
  [
    'all pools are deleted and created again',
    p24,
    async setup => {
      await fill(setup, 'AB')
      await setup.remove('A')
      setup.expectEvents('B', assigned('10.0.0.1'))
      await setup.setPools()
      setup.expectAddresses({ B: '' })
      setup.expectEvents('B', 'Warning AllocationFailed Failed to allocate IP for "d/B": there are no address pools')
      await setup.setPools(...p24)
      setup.expectAddresses({ B: '10.0.0.1' })
    },
  ],
  [
    'the pool is split, then the old one requested',
    p24,
    async setup => {
      await setup.put('B')
      await setup.put('A', { lbIP: '10.0.0.200' })
      await setup.setPools(poolOf('lo', ['10.0.0.0/25']), poolOf('hi', ['10.0.0.128/25']))
      setup.expectAddresses({ A: '10.0.0.200', B: '10.0.0.0' })
      assert.deepEqual([setup.poolOf('A'), setup.poolOf('B')], ['hi', 'lo'])
      for (const name of ['lo', 'hi']) {
        assert.equal(setup.controller.usage(name)!.assigned.ipv4, 1n)
        assert.equal(setup.controller.usage(name)!.available.ipv4, 127n)
      }
      await setup.put('B', { pool: 'p' })
      setup.expectAddresses({ B: '' })
      setup.expectEvents('B', assigned('10.0.0.0'), failed('B', 'unknown pool "p"'))
    },
  ],
  [
    'avoidBuggyIPs is switched on',
    p24,
    async setup => {
      await setup.put('A')
      await setup.setPools(poolOf('p', ['10.0.0.0/24'], { avoidBuggyIPs: true }))
      setup.expectAddresses({ A: '10.0.0.1' })
      setup.expectEvents('A', assigned('10.0.0.0'), cleared('A', '["10.0.0.0"] is not allowed'), assigned('10.0.0.1'))
    },
  ],
  [
    'autoAssign is switched off',
    p24,
    async setup => {
      await setup.put('A')
      await setup.setPools(poolOf('p', ['10.0.0.0/24'], { autoAssign: false }))
      setup.expectAddresses({ A: '10.0.0.0' })
    },
  ],
  [
    "the pool's serviceAllocation selects other Services",
    p24,
    async setup => {
      await setup.put('A')
      await setup.setPools(poolOf('p', ['10.0.0.0/24'], pin({ ns: ['zz'] })), poolOf('q', ['10.1.0.0/24']))
      setup.expectAddresses({ A: '10.1.0.0' })
      setup.expectEvents(
        'A',
        assigned('10.0.0.0'),
        cleared('A', 'pool p not compatible for ip assignment'),
        assigned('10.1.0.0'),
      )
    },
  ],
  [
    'a pending Service gets the address of one that becomes ClusterIP',
    [poolOf('p', ['10.0.0.0/32'])],
    async setup => {
      await fill(setup, 'AB')
      setup.expectEvents('A', assigned('10.0.0.0'))
      await setup.put('A', { type: 'ClusterIP' })
      setup.expectAddresses({ A: '', B: '10.0.0.0' })
      setup.expectEvents('A')
    },
  ],
  [
    'another client edits status and annotation',
    p24,
    async setup => {
      await setup.put('A')
      setup.expectEvents('A', assigned('10.0.0.0'))
      await setup.put('A', { status: [{ ip: '10.0.0.77' }] })
      setup.expectAddresses({ A: '10.0.0.77' })
      setup.expectEvents('A')
      await setup.put('A', { status: [] })
      setup.expectAddresses({ A: '10.0.0.0' })
      setup.expectEvents('A', assigned('10.0.0.0'))
      await setup.put('A', { annotations: { 'metallb.io/ip-allocated-from-pool': 'stale' } })
      setup.expectEvents('A')
      assert.equal(setup.poolOf('A'), 'p')
    },
  ],
  [
    'two of one family in the status',
    p24,
    async setup => {
      await setup.put('A', { status: [{ ip: '10.0.0.1' }, { ip: '10.0.0.2' }] })
      const error = 'IPFamilyForAddresses: same address family ["10.0.0.1" "10.0.0.2"]'
      const event = `Warning nolbIPsIPFamily Failed to retrieve LBIPs IPFamily for ["10.0.0.1" "10.0.0.2"]: ${error}`
      setup.expectEvents('A', event, assigned('10.0.0.0'))
    },
  ],
  [
    'invalid entries in the status',
    p24,
    async setup => {
      await setup.put('A', { status: [{ ip: 'junk' }] })
      const error = '["<nil>"]: IPFamilyForAddresses: Invalid address ["<nil>"]'
      setup.expectEvents(
        'A',
        `Warning nolbIPsIPFamily Failed to retrieve LBIPs IPFamily for ${error}`,
        assigned('10.0.0.0'),
      )
      setup.expectAddresses({ A: '10.0.0.0' })
    },
  ],
  ['only a hostname', p24, grants({ status: [{ hostname: 'lb.example' }] }, '10.0.0.0')],
  [
    'a ClusterIP Service that still has an address and an annotation',
    p24,
    async setup => {
      const annotations = { 'metallb.io/ip-allocated-from-pool': 'p' }
      await setup.put('A', { type: 'ClusterIP', status: [{ ip: '1.2.3.4' }], annotations })
      setup.expectAddresses({ A: '' })
    },
  ],
  [
    'ipMode Proxy is reset with an event, unless the Service has another class',
    p24,
    async setup => {
      const status = [{ ip: '10.0.0.0', ipMode: 'Proxy', hostname: 'lb.example' }]
      const ingress = () => setup.resource('A').status?.loadBalancer?.ingress
      await setup.put('A')
      await setup.put('A', { status })
      assert.deepEqual(ingress(), [{ ip: '10.0.0.0', hostname: 'lb.example' }])
      setup.expectEvents('A', assigned('10.0.0.0'), 'Warning IPModeReset Reset ipMode Proxy of ["10.0.0.0"]')
      await setup.put('A', { status, cls: 'other' })
      assert.deepEqual(ingress(), status)
    },
  ],
  [
    'a program that keeps setting ipMode Proxy is reported, and slowed down',
    p24,
    async setup => {
      const status = [{ ip: '10.0.0.0', ipMode: 'Proxy' }]
      for (let round = 0; round < 25; round++) await setup.put('A', { status })
      assert.deepEqual(setup.resource('A').status?.loadBalancer?.ingress, status)
      assert.match(setup.eventsOf('A').join(), /Warning StatusContested/)
    },
  ],
  [
    'ipMode VIP is kept and nothing is written',
    p24,
    async setup => {
      const annotations = { 'metallb.io/ip-allocated-from-pool': 'p' }
      await setup.put('A', { status: [{ ip: '10.0.0.3', ipMode: 'VIP' }], annotations })
      assert.equal(setup.writes, 0)
      await setup.put('A', { ...prefer2, annotations })
      await setup.setPools(...mixed)
      const ingress = [{ ip: '10.0.0.3', ipMode: 'VIP' }, { ip: 'fd00::' }]
      assert.deepEqual(setup.resource('A').status?.loadBalancer?.ingress, ingress)
    },
  ],
  [
    'an address that is in no pool',
    p24,
    async setup => {
      await setup.put('A', { status: [{ ip: '1.2.3.4' }] })
      setup.expectAddresses({ A: '10.0.0.0' })
      setup.expectEvents('A', cleared('A', '["1.2.3.4"] is not allowed in config'), assigned('10.0.0.0'))
    },
  ],
]

for (const [name, given, run] of [...basics, ...requested, ...pools, ...sharing, ...families5, ...lifecycle]) {
  test(name, async () => {
    const setup = await ServiceSetup.of(given)
    await run(setup)
    await setup.controller.stop()
  })
}

/** Services that exist before the controller starts. */
const starts: [name: string, pool: Pool, before: Record<string, string>, after: Record<string, string>][] = [
  [
    'a Service with an address in its status comes first',
    poolOf('p', ['10.0.0.5/32']),
    { A: '', B: '10.0.0.5' },
    { A: '', B: '10.0.0.5' },
  ],
  [
    'the oldest of two Services with the same address keeps it',
    poolOf('p', ['10.0.0.5-10.0.0.7']),
    { N: '', A: '10.0.0.5', B: '10.0.0.5' },
    { A: '10.0.0.5', B: '10.0.0.6', N: '10.0.0.7' },
  ],
  [
    'other Services keep their addresses',
    poolOf('p', ['10.0.0.5-10.0.0.9']),
    { A: '10.0.0.5', B: '10.0.0.5', C: '10.0.0.6' },
    { A: '10.0.0.5', B: '10.0.0.7', C: '10.0.0.6' },
  ],
  [
    'an address that is in no pool is replaced by a free one',
    poolOf('p', ['10.0.0.5-10.0.0.9']),
    { A: '172.16.0.1', C: '10.0.0.5' },
    { A: '10.0.0.6', C: '10.0.0.5' },
  ],
]

for (const [name, pool, before, after] of starts)
  test(name, async () => {
    const setup = new ServiceSetup()
    for (const [service, ip] of Object.entries(before)) setup.write(service, { status: ip ? [{ ip }] : [] })
    await setup.settle()
    assert.equal(setup.writes, 0) // nothing is written before a configuration is in force
    await setup.setPools(pool)
    setup.expectAddresses(after)
    await setup.controller.stop()
  })

test('a Service that is created before the first configuration gets its address later', async () => {
  const setup = new ServiceSetup()
  await setup.put('A')
  assert.equal(setup.metrics.series.get('metallb_k8s_client_updates_total'), 1)
  setup.expectEvents('A')
  await setup.setPools(...p24)
  setup.expectAddresses({ A: '10.0.0.0' })
})

test('only Services of the class get addresses', async () => {
  for (const lbClass of ['', 'foo']) {
    const setup = await ServiceSetup.of(p24, { lbClass })
    await setup.put('A')
    await setup.put('B', { cls: 'foo' })
    await setup.put('C', { cls: 'bar' })
    setup.expectAddresses({ A: lbClass === '' ? '10.0.0.0' : '', B: lbClass === 'foo' ? '10.0.0.0' : '', C: '' })
  }
})

test('a Service that changes its type or class releases its address', async () => {
  const setup = await ServiceSetup.of([poolOf('p', ['10.0.0.0/32'])], { lbClass: 'foo' })
  await setup.put('A', { cls: 'foo' })
  await setup.put('B', { cls: 'foo' })
  await setup.put('A', { cls: undefined, type: 'ClusterIP' })
  setup.expectAddresses({ A: '', B: '10.0.0.0' })
  await setup.put('B', { cls: 'other' })
  assert.equal(setup.ips('B'), '10.0.0.0')
  assert.equal(setup.poolOf('B'), undefined)
  assert.equal(setup.controller.usage('p')!.services, 0)
})

test('deleting a Service without an address writes nothing', async () => {
  const setup = await ServiceSetup.of([], { conditions: false })
  await setup.put('A')
  await setup.remove('A')
  assert.equal(setup.writes, 0)
})

test('a stale cache does not move a Service', async () => {
  const setup = await ServiceSetup.of(three)
  await fill(setup, 'AB')
  await setup.remove('A')
  const stale = { ...setup.resource('B'), status: {}, metadata: { ...setup.resource('B').metadata, annotations: {} } }
  setup.kube.put(services, stale)
  await setup.settle()
  setup.expectAddresses({ B: '10.0.0.1' })
})
