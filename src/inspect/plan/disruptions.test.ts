import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import { type KubeObject, LAST_APPLIED } from '../../core/kubernetes/object.ts'
import {
  advertisement,
  node,
  object,
  peer,
  pool,
  service,
  slice,
  withMetadata,
} from '../../testing/kubernetes/cluster-objects.ts'
import { clusterOf } from '../source/index.ts'
import { deletionOf, lackingIn, previewChange } from './index.ts'

const namespace = 'metallb-system'
const ROUTER = { myASN: 64512, peerASN: 64513, peerAddress: '198.51.100.1' }
const router = (spec: object) => peer('router', { ...ROUTER, ...spec })
const routed = (spec = {}) => object('metallb.io/v1beta1', 'BGPAdvertisement', { name: 'routed' }, { spec })
const LAN = pool('lan', ['192.0.2.0/29', '2001:db8::/127'])
const SHRUNK = pool('lan', ['192.0.2.4/30', '2001:db8::/127'])
const fromLan = (one: KubeObject) => withMetadata(one, { annotations: { 'metallb.io/ip-allocated-from-pool': 'lan' } })
const WEB = fromLan(service('web', '192.0.2.1'))
const SIX = fromLan(service('six', '2001:db8::', { clusterIPs: ['fd00::1'] }))
const NODES = [node('n1'), withMetadata(node('n2'), { labels: { rack: 'b' } })]
const WITHOUT_PODS = [LAN, advertisement, router({}), ...NODES, WEB, SIX]
const TODAY = [...WITHOUT_PODS, slice('web', 'n1'), slice('six', 'n1')]

function planned(change: KubeObject[], today = TODAY) {
  const preview = previewChange(clusterOf(today, namespace), change, namespace, { hash: sha256 })
  assert.ok(preview.kind === 'preview')
  return preview
}

function assertDisruptions(change: KubeObject[], today: KubeObject[], expected: RegExp[]): void {
  const messages = planned(change, today).disruptions.map(({ message }) => message)
  assert.equal(messages.length, expected.length, messages.join('\n'))
  for (const [index, pattern] of expected.entries()) assert.match(messages[index]!, pattern)
}

const CHANGES: [name: string, change: KubeObject[], ...expected: RegExp[]][] = [
  ['a wider pool', [pool('lan', ['192.0.2.0/24', '2001:db8::/64'])]],
  [
    'a smaller pool',
    [SHRUNK],
    /web would lose its address: 192\.0\.2\.1 -> 192\.0\.2\.4 \(192\.0\.2\.1 is in no pool\)/,
  ],
  ['a renamed pool', [deletionOf(LAN), withMetadata(LAN, { name: 'office' })]],
  ['a deleted Service', [deletionOf(WEB)], /web would lose its address: 192\.0\.2\.1 -> none \(the Service is deleted/],
  [
    'a move to another node',
    [{ ...advertisement, spec: { nodeSelectors: [{ matchLabels: { rack: 'b' } }] } } as KubeObject],
  ],
  [
    'BGP over IPv4 in place of layer 2',
    [deletionOf(advertisement), routed()],
    /six would lose the last announcement of 2001:db8::/,
  ],
  [
    'a misspelt pool',
    [deletionOf(advertisement), routed({ ipAddressPools: ['lam'] })],
    /six would lose the last announcement .*no L2Advertisement or BGPAdvertisement selects pool lan/,
    /web would lose the last announcement .*no L2Advertisement or BGPAdvertisement selects pool lan/,
  ],
  ['a hold time', [router({ holdTime: '30s' })], /BGPPeer router on n1, n2 would reset, for a change of: hold time$/],
  ['the default hold time', [router({ holdTime: '90s' })]],
  ['settings that keep the session', [router({ connectTime: '5s', password: 'secret' })]],
  ['a peer for fewer nodes', [router({ nodeSelectors: [{ matchLabels: { rack: 'b' } }] })], /router on n1 would end/],
  ['a deleted peer', [deletionOf(router({}))], /router on n1, n2 would end/],
  ['a second peer', [peer('other')]],
]
for (const [name, change, ...expected] of CHANGES)
  test(`${name}: ${expected.length} disruptions, whether the Services have Pods or not`, () => {
    for (const today of [TODAY, WITHOUT_PODS]) assertDisruptions(change, today, expected)
  })

test('of Services without Pods, only those lose their announcement that a selector leaves out', () => {
  const labelled = withMetadata(fromLan(service('kept', '192.0.2.2')), { labels: { public: 'yes' } })
  const selecting = { ...advertisement, spec: { serviceSelectors: [{ matchLabels: { public: 'yes' } }] } }
  assertDisruptions([selecting], [...WITHOUT_PODS, labelled], [/default\/six /, /default\/web /])
})

test('sessions without a written address, and those of files without Nodes, reset too', () => {
  const { peerAddress: _, ...numbers } = ROUTER
  const unnumbered = (spec = {}) => peer('link', { ...numbers, interface: 'eth1', ...spec })
  const gateways = (spec = {}) =>
    withMetadata(peer('gateways', { ...numbers, ...spec }), {
      annotations: { 'metallb.io/peer-from': 'default-gateways' },
    })
  const today = [LAN, unnumbered(), gateways()]
  assert.deepEqual(planned([unnumbered(), gateways()], today).sessions, [])
  assert.deepEqual(planned([unnumbered({ interface: 'eth2' }), gateways({ myASN: 64999 })], today).sessions, [
    { peer: 'gateways', kind: 'resets', settings: ['local ASN'], nodes: [] },
    { peer: 'link', kind: 'resets', settings: ['interface'], nodes: [] },
  ])
})

test('the refusal of a protected pool is foreseen, unless applying the file removes the label', () => {
  const labels = { 'metallb.io/protected': 'true' }
  const byHand = [
    { manager: 'kubectl-label', fieldsV1: { 'f:metadata': { 'f:labels': { 'f:metallb.io/protected': {} } } } },
  ]
  const isRefused = (stored: object, change: KubeObject) =>
    planned([change], [withMetadata(LAN, { labels, ...stored }), ...TODAY.slice(1)]).disruptions[0]?.kind === 'refusal'
  assert.equal(isRefused({}, withMetadata(SHRUNK, { labels })), true)
  assert.equal(isRefused({}, deletionOf(LAN)), true)
  assert.equal(isRefused({}, SHRUNK), false)
  assert.equal(isRefused({ managedFields: byHand }, SHRUNK), true)
  assert.equal(
    isRefused({ managedFields: byHand, annotations: { [LAST_APPLIED]: JSON.stringify(labels) } }, SHRUNK),
    false,
  )
})

test('a new Service that stays pending is not among those that stay as they are', () => {
  const pending = withMetadata(service('new'), { annotations: { 'metallb.io/address-pool': 'absent' } })
  assert.deepEqual([...planned([pending]).unchanged], ['default/six', 'default/web'])
})

test("files lack only MetalLB's configuration, and not what they delete themselves", () => {
  const lacking = lackingIn([LAN, deletionOf(advertisement)], clusterOf(TODAY, namespace), namespace)
  assert.deepEqual(
    lacking.map(({ metadata }) => metadata.name),
    ['router'],
  )
})
