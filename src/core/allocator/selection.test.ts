import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  allocate,
  allocatorOf,
  annotated,
  dualStack,
  range,
  type ServiceChange,
  service,
} from '../../testing/controller/allocator.ts'
import { pin, poolOf } from '../../testing/controller/service-setup.ts'
import type { Pool } from '../config/index.ts'
import { explainAllocation, restoreAllocations } from './index.ts'

const four = (name: string, rest?: Partial<Pool>) => poolOf(name, ['10.0.0.1/32'], rest)
const six = (name: string, rest?: Partial<Pool>) => poolOf(name, ['fd00::1/128'], rest)
const both = (name: string, rest?: Partial<Pool>) => poolOf(name, ['10.1.0.1/32', 'fd01::1/128'], rest)

const PREFER = dualStack('PreferDualStack')
const REQUIRE = dualStack('RequireDualStack')
const FROM_A = annotated({ 'address-pool': 'a' })
const EXCLUSIVE: Partial<Pool> = { ...pin({ ns: ['default'] }), exclusive: true }
const NO_QUOTA = { quotas: new Map([['default', 0]]) }

/** The outcome is the summary, followed by the reason of each pool. */
const cases: [name: string, pools: Pool[], web: ServiceChange, outcome: string[]][] = [
  [
    'the first pool by name',
    [both('b'), four('a')],
    {},
    ['would get 10.0.0.1 now', 'poolChosen a serves this service', 'notNeeded b could serve, but is not needed'],
  ],
  [
    'PreferDualStack takes a later pool with both families',
    [four('a'), both('b')],
    PREFER,
    [
      'would get 10.1.0.1, fd01::1 now',
      'notNeeded a could serve, but is not needed',
      'poolChosen b serves this service',
    ],
  ],
  [
    'PreferDualStack takes its primary family if no pool has both',
    [four('a'), six('b')],
    { ...PREFER, primaryFamily: 'ipv6' },
    ['would get fd00::1 now', 'notNeeded a could serve, but is not needed', 'poolChosen b serves this service'],
  ],
  [
    'PreferDualStack takes the other family if it must',
    [four('a', { autoAssign: false }), six('b')],
    PREFER,
    [
      'would get fd00::1 now',
      'autoAssignOff a not used for automatic assignment, request it with the annotation metallb.io/address-pool: a',
      'poolChosen b serves this service',
    ],
  ],
  [
    'RequireDualStack takes no addresses of two pools',
    [four('a'), six('b', { autoAssign: false })],
    REQUIRE,
    [
      'no available IPs',
      'familyMissing a has no ipv6 addresses',
      'autoAssignOff b not used for automatic assignment, and has no ipv4 addresses',
    ],
  ],
  [
    'a requested pool lacks a family',
    [six('a')],
    { ...REQUIRE, ...FROM_A },
    ['no available IPs in pool a for dual IPFamily', 'familyMissing a has no ipv4 addresses'],
  ],
  [
    'a requested pool has only the other family',
    [six('a')],
    FROM_A,
    ['no available IPs in pool a for ipv4 IPFamily', 'familyMissing a has no ipv4 addresses'],
  ],
  [
    'a requested pool is empty',
    [poolOf('a', [])],
    { ...PREFER, ...FROM_A },
    ['no available IPs in pool a', 'familyMissing a has no ipv4 and no ipv6 addresses'],
  ],
  [
    'SingleStack with two cluster IPs gets nothing',
    [both('a', { autoAssign: false }), four('b')],
    dualStack('SingleStack'),
    [
      'no available IPs',
      'singleStack a two cluster IPs need ipFamilyPolicy PreferDualStack or RequireDualStack, the service has ' +
        'SingleStack',
      'singleStack b two cluster IPs need ipFamilyPolicy PreferDualStack or RequireDualStack, the service has ' +
        'SingleStack',
    ],
  ],
  [
    'a pool is passed over for its quota or its namespaces',
    [four('a', NO_QUOTA), poolOf('b', ['10.2.0.1/32'], { ...pin({ ns: ['shop'] }), exclusive: true }), both('c')],
    {},
    [
      'would get 10.1.0.1 now',
      'namespaceNotAdmitted b does not serve namespace "default", only shop',
      'quotaReached a quota of namespace "default" reached (0/0 services)',
      'poolChosen c serves this service',
    ],
  ],
  [
    'an exclusive pool keeps its Services from open pools',
    [six('a', EXCLUSIVE), both('b')],
    {},
    [
      'no available IPs',
      'familyMissing a has no ipv4 addresses',
      'exclusivePool b not used: pool a serves this service exclusively',
    ],
  ],
  [
    'a pool without autoAssign is not exclusive',
    [six('a', { ...EXCLUSIVE, autoAssign: false }), both('b', { shareWithinNamespace: true })],
    {},
    [
      'would get 10.1.0.1 now',
      'autoAssignOff a not used for automatic assignment, and has no ipv4 addresses',
      'poolChosen b serves this service, and shares an address only within one namespace',
    ],
  ],
  [
    'a requested address is not in the requested pool',
    [four('a'), both('b')],
    { loadBalancerIP: '10.1.0.1', ...FROM_A },
    [
      'requested loadBalancer IP(s) ["10.1.0.1"] is not compatible with requested address pool a',
      'otherPoolRequested b has ["10.1.0.1"]',
    ],
  ],
  [
    'a Service has what it requested',
    [both('a')],
    { ips: ['10.1.0.1'], loadBalancerIP: '10.1.0.1' },
    ['holds 10.1.0.1 from pool a, as requested', 'poolChosen a serves this service'],
  ],
  [
    'a Service has addresses of the pool that it requested',
    [both('a')],
    { ips: ['10.1.0.1', 'fd01::1'], ...REQUIRE, ...FROM_A },
    ['holds 10.1.0.1, fd01::1 from pool a, the pool requested', 'poolChosen a serves this service'],
  ],
  [
    'other pools cannot serve a Service without a family',
    [four('a'), both('b')],
    { ips: ['10.0.0.1'], clusterIPs: ['None'] },
    [
      'holds 10.0.0.1 from pool a, chosen automatically',
      'poolChosen a serves this service',
      'invalidFamilies b IPFamilyForAddresses: Invalid address ["None"]',
    ],
  ],
  ['there are no pools', [], {}, ['there are no address pools']],
  [
    'the pools are gone',
    [],
    { ips: ['10.0.0.1', 'x', 'fd00::1'] },
    ['there are no address pools: the service keeps 10.0.0.1, fd00::1 until they are back (--no-pools-grace)'],
  ],
]

for (const [name, pools, change, outcome] of cases)
  test(name, () => {
    const web = service('web', change)
    const { summary, reasons } = explainAllocation(allocatorOf(pools, [web]), web)
    assert.deepEqual(
      [summary, ...reasons.map(({ code, object, message }) => `${code} ${object?.name} ${message}`)],
      outcome,
    )
  })

test('a full pool says what keeps its unused addresses from the Service', () => {
  const reservations = [{ range: range('10.0.0.1-10.0.0.2'), note: '' }]
  const allocator = allocatorOf([])
  allocator.setPools(
    [poolOf('a', ['10.0.0.1-10.0.0.7', 'fd00::1/128'], { reservations, quarantineMs: 1000 })],
    [
      { range: range('fd00::1/128'), by: 'node six' },
      { range: range('10.0.0.3-10.0.0.5'), by: 'node four' },
    ],
  )
  restoreAllocations(allocator, [service('on-node', { ips: ['10.0.0.5'] })])
  for (const name of ['stays', 'leaves']) allocate(allocator, service(name))
  allocator.release('default/leaves')
  assert.equal(
    explainAllocation(allocator, service('web')).reasons[0]?.message,
    'exhausted (2/7 ipv4 addresses in use, 3 reserved or in quarantine, 2 used by the cluster itself, as by node four)',
  )
})
