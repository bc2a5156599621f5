/** Warnings about Services that no node would announce, or not as their annotations ask. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { EXCLUDE_LABEL } from '../../core/kubernetes/service.ts'
import { node, object, pool, service, speakerPod, withMetadata } from '../../testing/kubernetes/cluster-objects.ts'
import { parseObjects } from '../files/index.ts'
import { type CheckOptions, check, checkCluster, difference, type Verdict } from './index.ts'

const namespace = 'metallb-system'
const LAN = pool('lan', ['192.0.2.0/24'])
const N1 = node('n1')
const ours = (kind: string) => (spec: object) => object('metallb.io/v1beta1', kind, { name: 'lan' }, { spec })
const [layer2, bgp] = [ours('L2Advertisement'), ours('BGPAdvertisement')]
const peer = (spec: object = {}) =>
  object(
    'metallb.io/v1beta2',
    'BGPPeer',
    { name: 'router' },
    { spec: { myASN: 1, peerASN: 2, peerAddress: '198.51.100.1', ...spec } },
  )
const balancer = (name: string, metadata: object = {}, spec: object = {}) =>
  withMetadata(service(name, undefined, { ports: [{ port: name === 'dns' ? 53 : 80 }], ...spec }), metadata)

const EXPOSED = { labels: { exposed: 'lan' } }
const SELECTIVE = { serviceSelectors: [{ matchLabels: EXPOSED.labels }] }
const ON_EDGE = { nodeSelectors: [{ matchLabels: { role: 'edge' } }] }
const ON_CORE = { nodeSelectors: [{ matchLabels: { role: 'core' } }] }
const SHARING = { ...EXPOSED, annotations: { 'metallb.io/allow-shared-ip': 'home' } }
const SHARERS = [balancer('dns', SHARING), balancer('web', SHARING)]
const WEB = balancer('web')
const PREFERRING = balancer('web', { annotations: { 'metallb.io/preferred-node': 'n-1' } })
const THREE = balancer('web', { annotations: { 'metallb.io/addresses-per-family': '3' } })
const DUAL_POOL = pool('lan', ['192.0.2.0/24', '2001:db8::/120'])
const DUAL = balancer('web', {}, { ipFamilyPolicy: 'RequireDualStack', clusterIPs: ['10.96.0.9', 'fd00::9'] })

const filesOf = (objects: readonly KubeObject[]) =>
  parseObjects(objects.map(one => JSON.stringify(one)).join('\n---\n'), 'x.yaml')
const warningsOf = ({ problems }: Verdict) =>
  problems
    .filter(({ kind }) => kind === 'Service')
    .map(({ severity, name, message }) => `${severity} ${name}: ${message}`)
    .join('\n')

const BOTH_SHARERS =
  /^warning dns: no node would announce 192\.0\.2\.0: .*allow-shared-ip is incompatible.*\nwarning web: /
const UNSELECTED = /^warning web: no node would announce \S+ no L2Advertisement for pool lan matches the service$/
const NONE = /^$/

const CASES: [name: string, objects: KubeObject[], warnings: RegExp, options?: Partial<CheckOptions>][] = [
  ['a shared address and serviceSelectors', [LAN, layer2(SELECTIVE), N1, ...SHARERS], BOTH_SHARERS],
  ['the same without Nodes', [LAN, layer2(SELECTIVE), ...SHARERS], BOTH_SHARERS],
  ['a Service that no advertisement selects', [LAN, layer2(SELECTIVE), N1, balancer('dns', EXPOSED), WEB], UNSELECTED],
  ['the same without Nodes', [LAN, layer2(SELECTIVE), WEB], UNSELECTED],
  ['the same before kustomize adds labels', [LAN, layer2(SELECTIVE), WEB], NONE, { needsKustomize: true }],
  ['the same with unread BGPAdvertisements', [LAN, layer2(SELECTIVE), WEB], NONE, { unread: ['BGPAdvertisement'] }],
  ['the same with BGP for it', [LAN, layer2(SELECTIVE), bgp({}), peer(), WEB], NONE],
  ['a Service that no BGPAdvertisement selects', [LAN, bgp(SELECTIVE), peer(), WEB], /no node would announce.*labels/],
  ['an advertisement for other nodes', [LAN, layer2(ON_EDGE), N1, WEB], /no node would announce.*select other nodes/],
  ['a peer for other nodes', [LAN, bgp({}), peer(ON_EDGE), N1, WEB], /no node would announce 192\.0\.2\.0: \w/],
  [
    'different preferences for different nodes, without Nodes',
    [
      LAN,
      bgp({ ...ON_EDGE, localPref: 200 }),
      withMetadata(bgp({ ...ON_CORE, localPref: 100 }), { name: 'core' }),
      peer({ peerASN: 1 }),
      WEB,
    ],
    NONE,
  ],
  ['node selectors without Nodes', [LAN, layer2(ON_EDGE), WEB], NONE],
  ['node selectors of BGP without Nodes', [LAN, bgp(ON_EDGE), peer(ON_EDGE), WEB], NONE],
  [
    'only excluded nodes',
    [LAN, layer2({}), withMetadata(N1, { labels: { [EXCLUDE_LABEL]: '' } }), WEB],
    /no node would announce.*exclude-from-external-load-balancers/,
  ],
  ['one family without a peer', [DUAL_POOL, bgp({}), peer(), N1, DUAL], /no node would announce 2001:db8::: \w/],
  [
    'no endpoints with policy Local',
    [LAN, layer2({}), N1, balancer('web', {}, { externalTrafficPolicy: 'Local' })],
    NONE,
  ],
  ['a speaker that does not run', [LAN, layer2({}), N1, speakerPod('n1', 'Pending'), WEB], NONE],
  ['a pool without any advertisement, which has its own warning', [LAN, N1, WEB], NONE],
  ['another class', [LAN, layer2(SELECTIVE), balancer('web', {}, { loadBalancerClass: 'other' })], NONE],
  ['a preferred node that does not exist', [LAN, layer2({}), N1, PREFERRING], /^warning web: there is no node "n-1"/],
  ['a preferred node without Nodes', [LAN, layer2({}), PREFERRING], NONE],
  ['three addresses in layer 2', [LAN, layer2({}), THREE], /^warning web: in layer 2, (\S+ ){3}share one node/],
  ['three addresses with BGP', [LAN, bgp({}), peer(), THREE], NONE],
  ['one address of each family', [DUAL_POOL, layer2({}), DUAL], NONE],
]
for (const [index, [name, objects, warnings, options]] of CASES.entries())
  test(`${index + 1}: ${name}`, () => {
    const verdict = check(filesOf(objects), { namespace, ...options })
    assert.ok(verdict.valid, JSON.stringify(verdict.problems))
    assert.match(warningsOf(verdict), warnings)
  })

test("a change of the advertisement that ends the answers for a cluster's Services", () => {
  const served = SHARERS.map(one => ({ ...one, status: { loadBalancer: { ingress: [{ ip: '192.0.2.0' }] } } }))
  const cluster = (advertisement: KubeObject) => ({ objects: [LAN, advertisement, N1, ...served], unread: [] })
  const { before, after } = difference(cluster(layer2({})), filesOf([layer2(SELECTIVE)]), { namespace })
  assert.match(warningsOf(before), NONE)
  assert.match(warningsOf(after), BOTH_SHARERS)
  assert.match(warningsOf(checkCluster(cluster(layer2(SELECTIVE)), { namespace })), BOTH_SHARERS)
})
