import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseService } from '../../api/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import {
  advertisement,
  node,
  object,
  peer,
  pool,
  service,
  withMetadata,
} from '../../testing/kubernetes/cluster-objects.ts'
import { ENTRY_LABEL } from './change.ts'
import { plan } from './plan.ts'

const ALL = '192.0.2.0/24'
const LOW = '192.0.2.0/25'
const HIGH = '192.0.2.128/25'
const FREE = '203.0.113.0/24'
const ROUTER = { myASN: 64512, peerASN: 64513, peerAddress: '198.51.100.1' }
const PROFILE = object('metallb.io/v1beta1', 'BFDProfile', { name: 'fast' }, { spec: {} })
const WITH_BFD = peer('router', { ...ROUTER, bfdProfile: 'fast' })

const own = (one: KubeObject, entry = one.metadata.name) => withMetadata(one, { labels: { [ENTRY_LABEL]: entry } })
const LAN = own(pool('lan', [ALL]))
const AGGREGATE = object(
  'metallb.io/v1beta1',
  'BGPAdvertisement',
  { name: 'wide' },
  { spec: { aggregationLength: 24 } },
)
const BROKEN = pool('broken', ['wrong'])

/** A Service has an address in LOW, and another one only a host name. */
function stepsOf(stored: KubeObject[], wanted: KubeObject[]): string {
  const named = { ...service('cloud'), status: { loadBalancer: { ingress: [{ hostname: 'example.com' }] } } }
  const services = [service('web', '192.0.2.1'), named].map(one => parseService(one))
  const steps = plan({ stored, wanted, services, nodes: [node('n1')], parse: { mode: 'native' } })
  return steps.map(({ action, object }) => `${action} ${object.metadata.name}`).join(', ')
}

const PLANS: [what: string, stored: KubeObject[], wanted: KubeObject[], steps: string][] = [
  ['a new installation', [], [advertisement, WITH_BFD, LAN, PROFILE], 'apply fast, apply lan, apply router, apply all'],
  ["a pool with the name of another's advertisement", [advertisement], [pool('all', [ALL])], 'apply all'],
  ['a changed pool', [LAN], [pool('lan', [LOW])], 'apply lan'],
  ['a renamed pool', [LAN], [pool('new', [ALL])], 'delete lan, apply new'],
  [
    'a renamed pool among other changes',
    [LAN, own(advertisement)],
    [PROFILE, pool('new', [ALL])],
    'apply fast, delete lan, apply new, delete all',
  ],
  [
    'an aggregate that a removed pool does not fit',
    [own(pool('small', [HIGH]))],
    [AGGREGATE],
    'delete small, apply wide',
  ],
  ['the repair of an invalid entry', [own(BROKEN)], [pool('broken', [ALL])], 'apply broken'],
  ['a new warning beside an old error', [WITH_BFD], [peer('twin', { ...ROUTER, holdTime: '9s' })], 'apply twin'],
  ['free addresses that move', [LAN], [pool('apps', [HIGH]), pool('lan', [LOW])], 'apply lan, apply apps'],
  ['removed entries', [own(PROFILE), own(WITH_BFD)], [LAN], 'apply lan, delete router, delete fast'],
  ["others' objects, and a copy of ours", [advertisement, own(pool('copy', [LOW]), 'lan')], [], ''],
  ["an old error in another's object", [WITH_BFD], [LAN], 'apply lan'],
  ['a peer with a Secret', [], [peer('router', { ...ROUTER, passwordSecret: { name: 'key' } })], 'apply router'],
]
for (const [what, stored, wanted, steps] of PLANS)
  test(`the steps for ${what}`, () => assert.equal(stepsOf(stored, wanted), steps))

const REFUSALS: [what: string, stored: KubeObject[], wanted: KubeObject[], message: RegExp][] = [
  ['a wrong range', [LAN], [pool('lan', ['192.0.2.300/32'])], /IPAddressPool lan spec\.addresses\[0\]: .*invalid/],
  [
    'a misspelt field',
    [],
    [peer('router', { ...ROUTER, holdtime: '9s' })],
    /BGPPeer router spec\.holdtime: .*holdTime/,
  ],
  ['a second mistake', [], [peer('router', { ...ROUTER, a: 1, b: 2 })], /spec\.a: .*\nBGPPeer router spec\.b: /],
  ['an invalid pool that is stored already', [own(BROKEN)], [BROKEN], /IPAddressPool broken spec\.addresses\[0\]/],
  [
    "the name of another's object",
    [pool('lan', [ALL])],
    [LAN],
    /IPAddressPool lan metadata\.name: it exists already.*helm-entry=lan/,
  ],
  ["an overlap with another's pool", [pool('other', [LOW])], [LAN], /overlaps/],
  ['a missing profile, which the webhook admits', [], [WITH_BFD], /spec\.bfdProfile/],
  ["the removal of what another's object needs", [own(PROFILE), WITH_BFD], [], /spec\.bfdProfile/],
  [
    "a move of a Service's address",
    [LAN],
    [pool('apps', [FREE, LOW]), pool('lan', [HIGH])],
    /IPAddressPool apps spec\.addresses: .*would lose them/,
  ],
  [
    'a change that no order admits',
    [own(pool('a', [HIGH])), own(pool('b', [FREE]))],
    [pool('a', [FREE]), pool('b', [HIGH])],
    /overlaps.*To move addresses/,
  ],
]
for (const [what, stored, wanted, message] of REFUSALS)
  test(`${what} is refused`, () => assert.throws(() => stepsOf(stored, wanted), message))
