import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  address,
  allocatorOf,
  annotated,
  range,
  type ServiceChange,
  service,
} from '../../testing/controller/allocator.ts'
import { pin, poolOf } from '../../testing/controller/service-setup.ts'
import type { Pool } from '../config/index.ts'
import { formatReason } from '../reasons/reason.ts'
import { AllocationRefusal } from './index.ts'

const POOL = 'IPAddressPool metallb-system/p'
const SHARING = 'Service default/first metadata.annotations[metallb.io/allow-shared-ip]'
const POLICY = 'Service default/first spec.externalTrafficPolicy'
const UNLESS = 'unless the pool has the annotation metallb.io/share-local-services'
const IN_USE = `can't change sharing key for "default/web", address also in use by default/first`

const key = (value: string) => annotated({ 'allow-shared-ip': value })
const local = (selector: Record<string, string>) => ({ ...key('k'), localTrafficPolicy: true, selector })
const reserved = (owner: string | undefined, note: string) => ({
  reservations: [{ range: range('10.0.0.1/32'), owner, note }],
})

interface Case {
  name: string
  pool?: Partial<Pool>
  /** Holds 10.0.0.1, unless it names other addresses. */
  first?: ServiceChange
  web?: ServiceChange
  wanted?: string[]
  message?: string
  /** Each is a code, and the reason as it is printed. */
  reasons: string[]
}

const cases: Case[] = [
  {
    name: 'an address that ends in .255',
    pool: { avoidBuggyIPs: true },
    wanted: ['10.0.0.255', 'fd00::1', '10.9.0.1'],
    message: '["10.0.0.255" "fd00::1" "10.9.0.1"] is not allowed in config',
    reasons: [
      `avoidedAddress ${POOL} spec.avoidBuggyIPs: never hands out 10.0.0.255, as it ends in .0 or .255`,
      `inPool ${POOL}: has fd00::1`,
      'notInAnyPool 10.9.0.1 is in no pool',
    ],
  },
  {
    name: 'a pool for other namespaces',
    pool: pin({ ns: ['shop', 'bank'] }),
    message: 'pool p not compatible for ip assignment',
    reasons: [
      `namespaceNotAdmitted ${POOL} spec.serviceAllocation: does not serve namespace "default", only bank, shop`,
    ],
  },
  {
    name: 'a pool for no namespace',
    pool: pin({ ns: [] }),
    reasons: [`namespaceNotAdmitted ${POOL} spec.serviceAllocation: does not serve namespace "default", nor any other`],
  },
  {
    name: 'a pool for other labels, of which only those in the selectors are shown',
    pool: {
      allocation: {
        priority: 0,
        serviceSelectors: [
          { matchLabels: { app: 'db' } },
          { matchExpressions: [{ key: 'test', operator: 'DoesNotExist' }] },
        ],
      },
    },
    web: { labels: { app: 'web', team: 'shop', test: 'yes' } },
    reasons: [
      `labelsNotAdmitted ${POOL} spec.serviceAllocation.serviceSelectors: ` +
        `no service selector matches the labels of the service: it needs app=db, !test, and has app=web,test=yes`,
    ],
  },
  {
    name: 'two addresses of one family',
    wanted: ['10.0.0.1', '10.0.0.2'],
    reasons: ['sameFamily "10.0.0.1" "10.0.0.2" has the same family'],
  },
  {
    name: 'three addresses',
    wanted: ['10.0.0.1', 'fd00::1', '10.0.0.2'],
    reasons: ['tooMany more than two addresses ["10.0.0.1" "fd00::1" "10.0.0.2"]'],
  },
  {
    name: 'more addresses than the annotation asks for',
    web: annotated({ 'addresses-per-family': '2' }),
    wanted: ['10.0.0.1', '10.0.0.2', '10.0.0.3'],
    reasons: ['tooMany more addresses than requested ["10.0.0.1" "10.0.0.2" "10.0.0.3"]'],
  },
  {
    name: 'an address that is reserved for nobody',
    pool: reserved(undefined, ''),
    reasons: [`reserved ${POOL} metadata.annotations[metallb.io/reservations]: "10.0.0.1" is reserved`],
  },
  {
    name: 'an address that is reserved for another Service',
    pool: reserved('shop/dns', 'in the firewall'),
    reasons: [
      `reserved ${POOL} metadata.annotations[metallb.io/reservations]: ` +
        `"10.0.0.1" is reserved for shop/dns (in the firewall)`,
    ],
  },
  {
    name: 'an address beyond the quota',
    pool: { quotas: new Map([['*', 1]]) },
    first: { ips: ['10.0.0.2'] },
    reasons: [
      `quotaReached ${POOL} metadata.annotations[metallb.io/quotas]: ` +
        `quota of namespace "default" reached (1/1 services)`,
    ],
  },
  {
    name: 'sharing without a key',
    first: key('k'),
    message: IN_USE,
    reasons: [`noSharingKey ${SHARING}: holds the address and default/web has no sharing key`],
  },
  ...['metallb.io', 'metallb.universe.tf'].map(prefix => ({
    name: `sharing by the label ${prefix}/allow-shared-ip`,
    first: key('k'),
    web: { labels: { [`${prefix}/allow-shared-ip`]: 'k' } },
    reasons: [
      `noSharingKey ${SHARING}: holds the address and default/web has no sharing key (the key is among its ` +
        `labels, it must be an annotation)`,
    ],
  })),
  {
    name: 'sharing with a Service that has no key',
    first: {},
    web: key('k'),
    reasons: [`noSharingKey ${SHARING}: holds the address and has no sharing key`],
  },
  {
    name: 'sharing with another key',
    first: key('theirs'),
    web: key('mine'),
    reasons: [`sharingKeyDiffers ${SHARING}: has sharing key "theirs", not "mine"`],
  },
  {
    name: 'sharing with another key, which is not shown to another namespace',
    first: key('theirs'),
    web: { ...key('mine'), namespace: 'shop' },
    reasons: [`sharingKeyDiffers ${SHARING}: has another sharing key`],
  },
  {
    name: 'sharing with another traffic policy',
    first: key('k'),
    web: local({ app: 'web' }),
    reasons: [
      `backendsDiffer ${POLICY}: has externalTrafficPolicy Cluster and default/web has Local: ` +
        `to share, both need Cluster, or both Local with one selector, ${UNLESS}`,
    ],
  },
  {
    name: 'sharing with policy Local and another selector',
    first: local({ zone: 'a', app: 'db' }),
    web: local({ app: 'web' }),
    reasons: [
      `backendsDiffer ${POLICY}: selects app=db,zone=a and default/web selects app=web: ` +
        `with externalTrafficPolicy Local both need the same selector, ${UNLESS}`,
    ],
  },
  {
    name: 'sharing with policy Local and another namespace',
    first: local({ app: 'web' }),
    web: { ...local({ app: 'web' }), namespace: 'shop' },
    reasons: [
      `backendsDiffer ${POLICY}: selects other Pods than shop/web: ` +
        `with externalTrafficPolicy Local both need the same namespace, ${UNLESS}`,
    ],
  },
  {
    name: 'sharing between namespaces in a pool that forbids it, whatever the key',
    pool: { shareWithinNamespace: true },
    first: key('theirs'),
    web: { ...key('mine'), namespace: 'shop' },
    reasons: [
      `namespacesDiffer ${POOL} metadata.annotations[metallb.io/share-within-namespace]: ` +
        `shares an address only within one namespace`,
    ],
  },
  {
    name: 'sharing a port',
    first: key('k'),
    web: key('k'),
    message: 'port TCP/80 is already in use on "10.0.0.1"',
    reasons: ['portInUse Service default/first spec.ports: has port TCP/80'],
  },
]

const reasonsOf = ({ reasons }: AllocationRefusal) => reasons.map(reason => `${reason.code} ${formatReason(reason)}`)

for (const { name, pool, first, web, wanted = ['10.0.0.1'], message, reasons } of cases)
  test(`refused: ${name}`, () => {
    const holders = first ? [service('first', { ips: ['10.0.0.1'], ...first })] : []
    const allocator = allocatorOf([poolOf('p', ['10.0.0.0/24', 'fd00::/120'], pool)], holders)
    const refusal = allocator.check(service('web', web), wanted.map(address))
    assert.ok(refusal instanceof AllocationRefusal)
    assert.deepEqual(reasonsOf(refusal), reasons)
    if (message !== undefined) assert.equal(refusal.message, message)
  })

test('only the Service that released a quarantined address may have it', () => {
  const pool = poolOf('p', ['10.0.0.0/24'], { quarantineMs: 1000 })
  const allocator = allocatorOf([pool], [service('first', { ips: ['10.0.0.1'] })])
  allocator.release('default/first')
  assert.equal(allocator.check(service('first'), [address('10.0.0.1')]), pool)
  assert.deepEqual(reasonsOf(allocator.check(service('web'), [address('10.0.0.1')]) as AllocationRefusal), [
    `quarantined ${POOL} metadata.annotations[metallb.io/quarantine]: ` +
      `"10.0.0.1" is in quarantine, it was released by default/first`,
  ])
})
