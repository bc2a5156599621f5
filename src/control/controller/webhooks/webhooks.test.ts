import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { parse, parseAllDocuments } from 'yaml'
import {
  bfdProfiles,
  bgpAdvertisements,
  bgpPeers,
  communities,
  ipAddressPools,
  l2Advertisements,
  nodes,
  type ParseOptions,
} from '../../../api/index.ts'
import type { UsedRange } from '../../../core/allocator/index.ts'
import { parsePrefix, prefixRange } from '../../../core/ip/index.ts'
import type { KubeObject, ResourceType } from '../../../core/kubernetes/object.ts'
import { KubeError } from '../../../ports/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { ENDPOINTS, webhookHandlers } from './index.ts'
import type { Json } from './review.ts'

const NAMESPACE = 'metallb-system'
const TYPES: ResourceType<KubeObject>[] = [
  ipAddressPools,
  bgpPeers,
  bgpAdvertisements,
  l2Advertisements,
  communities,
  bfdProfiles,
  nodes,
]

interface Answer {
  allowed: boolean
  status: { code: number; reason?: string; message?: string }
  warnings?: string[]
  uid: string
}

function open(stored: KubeObject[] = [], given: ParseOptions = {}, used: readonly UsedRange[] = []) {
  const kube = new FakeKube()
  const log = new FakeLog()
  for (const object of stored) put(kube, object)
  const handlers = webhookHandlers({ kube, namespace: NAMESPACE, parse: given, log, used: () => used })
  const review = async (operation: string, object: KubeObject, more: Json = {}): Promise<Answer> => {
    const path = Object.keys(ENDPOINTS).find(name => ENDPOINTS[name]!.kind === object.kind)!
    const which = operation === 'DELETE' ? { oldObject: object } : { object }
    const request = { uid: 'u1', operation, name: object.metadata.name, namespace: NAMESPACE, ...which, ...more }
    const { status, body } = await handlers[path]!({
      apiVersion: 'admission.k8s.io/v1',
      kind: 'AdmissionReview',
      request,
    })
    assert.equal(status, 200)
    return (body as { response: Answer }).response
  }
  return { kube, log, handlers, review }
}

function put(kube: FakeKube, object: KubeObject): void {
  const type = TYPES.find(({ kind }) => kind === object.kind)!
  kube.put(type, { ...object, metadata: { ...(type.namespaced ? { namespace: NAMESPACE } : {}), ...object.metadata } })
}

const objects = (text: string) => parseAllDocuments(text).map(document => document.toJS() as KubeObject)
const POOL = '{kind: IPAddressPool, metadata: {name: web}, spec: {addresses: ["172.20.8.0/24"]}}'
const PEER = (spec: string, name = 'tor1') =>
  `{kind: BGPPeer, metadata: {name: ${name}}, spec: {myASN: 64600, peerASN: 64700, peerAddress: 192.0.2.1${spec}}}`
const SIX = '{kind: IPAddressPool, metadata: {name: six}, spec: {addresses: ["2001:db8:b::/124"]}}'
const NATIVE: ParseOptions = { mode: 'native', strictNative: true }

/** The first document is reviewed, the others are stored. */
const cases: [text: string, denied?: string | RegExp, options?: ParseOptions][] = [
  [
    `{kind: IPAddressPool, metadata: {name: newpool}, spec: {addresses: ["172.20.8.128/25"]}}\n---\n${POOL}`,
    /CIDR "172.20.8.128\/25" in pool "newpool" overlaps with already defined CIDR "172.20.8.0\/24"/,
  ],
  [
    '{kind: IPAddressPool, metadata: {name: web}, spec: {addresses: ["172.20.8.0/28"]}}\n---\n' +
      '{kind: BGPAdvertisement, metadata: {name: agg}, spec: {aggregationLength: 24}}',
  ],
  [PEER(', bfdProfile: fast, passwordSecret: {name: x}')],
  [PEER(', password: p, passwordSecret: {name: x}')],
  [PEER(', bfdProfile: fast'), undefined, NATIVE],
  [PEER(', vrf: red'), 'peer 192.0.2.1 has vrf set on native bgp mode', NATIVE],
  [`{kind: BGPAdvertisement, metadata: {name: adv}, spec: {communities: [nowhere]}}\n---\n${POOL}`],
  [
    `{kind: BGPAdvertisement, metadata: {name: adv}, spec: {communities: ["1:2:3"]}}\n---\n${POOL}`,
    /invalid community "1:2:3" in BGP advertisement: invalid community format: 1:2:3/,
  ],
  [
    `{kind: BGPAdvertisement, metadata: {name: adv}, spec: {communities: ["team:a"]}}\n---\n${POOL}\n---\n` +
      '{kind: Community, metadata: {name: c}, spec: {communities: [{name: "team:a", value: "1:1"}]}}',
    'invalid community "team:a" in BGP advertisement',
  ],
  [
    `{kind: BGPAdvertisement, metadata: {name: adv}, spec: {aggregationLength: 16}}\n---\n${POOL}`,
    'invalid aggregation length 16: ' +
      'prefix 24 in this pool is more specific than the aggregation length for addresses 172.20.8.0/24',
  ],
  [`${SIX}\n---\n{kind: BGPAdvertisement, metadata: {name: all}, spec: {}}`, undefined, NATIVE],
  [
    `{kind: BGPAdvertisement, metadata: {name: all}, spec: {}}\n---\n${SIX}`,
    'pool "six" has ipv6 CIDR 2001:db8:b::/124, native bgp mode does not support ipv6',
    NATIVE,
  ],
  [
    '{kind: Community, metadata: {name: two}, spec: {communities: [{name: vip, value: "64600:2"}]}}\n---\n' +
      '{kind: Community, metadata: {name: one}, spec: {communities: [{name: vip, value: "64600:1"}]}}',
    'duplicate definition of community "vip"',
  ],
  [
    `{kind: L2Advertisement, metadata: {name: l}, spec: {ipAddressPools: [q, q]}}\n---\n${POOL}`,
    'duplicate definition of ipAddressPools "q"',
  ],
  ['{kind: BFDProfile, metadata: {name: b}, spec: {detectMultiplier: 1}}'],
  [
    `${PEER('', 'p2')}\n---\n${PEER('', 'p1')}\n---\n{kind: Node, metadata: {name: n1, labels: {rack: r1}}}\n` +
      '---\n{kind: Node, metadata: {name: n2, labels: {rack: r2}}}',
    "peer 192.0.2.1 already exists, FRR mode doesn't support duplicate BGPPeers selecting the same node",
    { mode: 'frr' },
  ],
]
for (const [text, refusal, options] of cases)
  test(`${refusal === undefined ? 'admitted' : 'denied'}: ${text.split('\n')[0]}`, async () => {
    const [object, ...stored] = objects(text)
    const { review } = open(stored, options)
    const { allowed, status } = await review('CREATE', at(object!))
    assert.equal(allowed, refusal === undefined, status.message)
    if (refusal === undefined) return assert.equal(status.code, 200)
    assert.deepEqual([status.code, status.reason], [403, 'Forbidden'])
    assert.match(status.message!, typeof refusal === 'string' ? new RegExp(RegExp.escape(refusal)) : refusal)
  })

const at = (object: KubeObject, namespace = NAMESPACE) => ({ ...object, metadata: { namespace, ...object.metadata } })

test('another namespace is refused on CREATE, and not on UPDATE', async () => {
  const { review } = open()
  const pool = at(parse(POOL), 'default')
  const { status } = await review('CREATE', pool, { namespace: 'default' })
  assert.equal(status.message, 'resource must be created in metallb-system namespace')
  assert.equal((await review('UPDATE', pool, { namespace: 'default' })).allowed, true)
})

test('disableMP causes a warning, also on UPDATE, and other problems are still reported', async () => {
  const { review } = open()
  const warning = "disable mp is deprecated and has no effect since it's the default behavior now"
  for (const operation of ['CREATE', 'UPDATE']) {
    const good = await review(operation, at(parse(PEER(', disableMP: true'))))
    assert.deepEqual([good.allowed, good.warnings], [true, [warning]])
    const bad = await review(operation, at(parse(PEER(', disableMP: true, holdTime: 1s'))))
    assert.deepEqual([bad.allowed, bad.warnings], [false, [warning]])
  }
})

test('a BFDProfile can be deleted when no peer uses it any more', async () => {
  const { kube, review } = open([parse(PEER(', bfdProfile: fast'))])
  const profile = at({ kind: 'BFDProfile', metadata: { name: 'fast' } })
  assert.equal(
    (await review('DELETE', profile)).status.message,
    'failed to delete BFDProfile fast, used by BGPPeer tor1',
  )
  kube.remove(bgpPeers, { namespace: NAMESPACE, name: 'tor1' })
  assert.equal((await review('DELETE', profile)).allowed, true)
})

test('a pool may be deleted', async () => {
  assert.equal((await open([parse(POOL)]).review('DELETE', at(parse(POOL)))).allowed, true)
})

test('an invalid duration is refused with code 400', async () => {
  const { status } = await open().review('CREATE', at(parse(PEER(', holdTime: soon'))))
  assert.equal(status.code, 400)
  assert.equal(status.message, 'BGPPeer tor1 spec.holdTime: time: invalid duration "soon"')
})

test('every problem is reported with object, field and hint, and the refusal is logged', async () => {
  const { review, log } = open([parse(POOL)])
  const pool = parse('{kind: IPAddressPool, metadata: {name: bad}, spec: {addresses: ["172.20.8.1", "172.20.8.0/25"]}}')
  const { status } = await review('CREATE', at(pool))
  const [head, ...lines] = status.message!.split('\n')
  assert.equal(head, '2 problems:')
  assert.match(lines[0]!, /^- IPAddressPool metallb-system\/bad spec\.addresses\[0\]: .*\(.+\)$/)
  assert.match(lines[1]!, /^- IPAddressPool metallb-system\/bad spec\.addresses\[1\]: .*overlaps/)
  const { level, fields } = log.lines.at(-1)!
  assert.deepEqual([level, fields.msg, fields.webhook], ['error', 'invalid configuration', 'IPAddressPool'])
})

test('the stored object of the same name is replaced', async () => {
  const { review } = open([parse(POOL)])
  assert.equal((await review('UPDATE', at(parse(POOL)))).allowed, true)
})

test('if objects cannot be read, the request is denied with their kind', async () => {
  const { kube, review } = open()
  kube.fail = () => {
    throw new KubeError('SERVER', 'etcd is unreachable')
  }
  const { allowed, status } = await review('CREATE', at(parse(POOL)))
  assert.equal(allowed, false)
  assert.equal(status.message, 'failed to get existing IPAddressPool objects: etcd is unreachable')
})

test('objects are converted in order, and the answer has the version of the review', async () => {
  const { handlers } = open()
  const metadata = { name: 'old', uid: 'x', labels: { a: 'b' } }
  const object = {
    apiVersion: 'metallb.io/v1beta1',
    kind: 'BGPPeer',
    metadata,
    spec: { myASN: 64600, peerASN: 64700, peerAddress: '192.0.2.1' },
  }
  const request = {
    uid: 'u',
    desiredAPIVersion: 'metallb.io/v1beta2',
    objects: [object, { ...object, metadata: { name: 'b' } }],
  }
  const apiVersion = 'apiextensions.k8s.io/v1beta1'
  const { status, body } = await handlers['/convert']!({ apiVersion, kind: 'ConversionReview', request })
  assert.equal(status, 200)
  const { response, ...envelope } = body as Json & { response: Json & { convertedObjects: KubeObject[] } }
  assert.deepEqual(envelope, { apiVersion, kind: 'ConversionReview' })
  assert.deepEqual([response.uid, response.result], ['u', { status: 'Success' }])
  assert.deepEqual(response.convertedObjects[0], { ...object, apiVersion: 'metallb.io/v1beta2' })
  assert.equal(response.convertedObjects[1]!.metadata.name, 'b')

  const same = { ...request, desiredAPIVersion: 'metallb.io/v1beta1' }
  const refused = await handlers['/convert']!({ apiVersion, kind: 'ConversionReview', request: same })
  const { result } = (refused.body as { response: { result: { status: string; message: string } } }).response
  assert.deepEqual([refused.status, result.status], [200, 'Failure'])
  assert.match(result.message, /conversion is not allowed between same type/)
})

test('the manifest has the operations of all endpoints, and deletions succeed if no webhook can be reached', () => {
  const manifest = parseAllDocuments(readFileSync('deploy/manifests/webhooks.yaml', 'utf8')).map(d => d.toJS())
  const { webhooks } = manifest.find(({ kind }) => kind === 'ValidatingWebhookConfiguration')
  const sent: Record<string, string[]> = {}
  for (const { clientConfig, rules, failurePolicy, sideEffects } of webhooks) {
    const { path } = clientConfig.service
    const { plural, version } = TYPES.find(type => type.kind === ENDPOINTS[path]!.kind)!
    const [{ operations, ...rule }] = rules
    assert.deepEqual(rule, { apiGroups: ['metallb.io'], apiVersions: [version], resources: [plural] })
    assert.deepEqual([rules.length, sideEffects], [1, 'None'])
    assert.equal(failurePolicy, operations.includes('DELETE') ? 'Ignore' : 'Fail')
    sent[path] = [...(sent[path] ?? []), ...operations]
  }
  assert.deepEqual(
    sent,
    Object.fromEntries(Object.entries(ENDPOINTS).map(([path, { operations }]) => [path, [...operations]])),
  )
})

test('a pool with addresses that the cluster itself uses is accepted with a warning', async () => {
  const range = prefixRange(parsePrefix('172.20.8.11/32')!)
  const { review } = open([], {}, [{ range, by: 'node n1' }])
  const { allowed, warnings } = await review('CREATE', at(parse(POOL)))
  assert.equal(allowed, true)
  assert.deepEqual(warnings, ['172.20.8.0/24 has addresses that the cluster uses itself: 172.20.8.11 (node n1)'])
  assert.equal((await review('CREATE', at(parse(SIX)))).warnings, undefined)
})

const ECHO = [
  SIX,
  PEER(', bfdProfile: echo'),
  '{kind: BGPAdvertisement, metadata: {name: all}, spec: {}}',
  '{kind: BFDProfile, metadata: {name: echo}, spec: {echoMode: true}}',
].map((text): KubeObject => parse(text))
for (const last of ECHO)
  test(`a ${last.kind} that brings BFD echo and an IPv6 pool together is admitted with a warning`, async () => {
    const { review } = open(ECHO.filter(other => other !== last))
    for (const operation of ['CREATE', 'UPDATE']) {
      const { allowed, warnings = [] } = await review(operation, at(last))
      assert.deepEqual([allowed, warnings.length], [true, 1])
      assert.match(warnings[0]!, /^speakers keep their last valid configuration .* bfd echo enabled/)
    }
  })

const L2 = (spec: string) => `{kind: L2Advertisement, metadata: {name: l2}, spec: {${spec}}}`
const LOCAL_PREF = (value: number) =>
  `{kind: BGPAdvertisement, metadata: {name: p${value}}, spec: {localPref: ${value}}}`
const NODE = '{kind: Node, metadata: {name: n1, labels: {rack: r1}}}'
const WARNINGS: [what: string, object: string, stored: string[], warnings: RegExp][] = [
  [
    'a list as one interface',
    L2('interfaces: ["eth0,eth1"]'),
    [],
    /^[^\n]*"eth0,eth1" is not the name of an interface.*$/,
  ],
  ['a selector without a node', L2('nodeSelectors: [{matchLabels: {rack: r2}}]'), [NODE], /no Node has rack=r2/],
  ['a peer in a pool', PEER(''), [POOL.replace('172.20.8', '192.0.2')], /^IPAddressPool .* address of BGPPeer tor1.*$/],
  ['a pool for which advertisements conflict', POOL, [LOCAL_PREF(1), LOCAL_PREF(2), NODE], /^speakers keep .*local/],
  ['an error that the object already had', PEER(', bfdProfile: x'), [PEER(', bfdProfile: x')], /^speakers keep /],
  ['a pool before its advertisement', POOL, [], /^$/],
  ['an advertisement before its peer', LOCAL_PREF(1), [], /^$/],
  ['an earlier mistake in another object', POOL, [L2('interfaces: ["eth*"]')], /^$/],
]
for (const [what, object, stored, expected] of WARNINGS)
  test(`${what} gets ${expected.test('') ? 'no' : 'a'} warning`, async () => {
    const { allowed, warnings = [] } = await open(stored.map(text => parse(text))).review('UPDATE', at(parse(object)))
    assert.ok(allowed)
    assert.match(warnings.join('\n'), expected)
  })

test('a pool with a list of interfaces is refused, and a stored one does not block others', async () => {
  const pool = parse(POOL)
  pool.metadata.annotations = { 'metallb.io/dhcp-interface': 'eth0,enp1s0' }
  const { status } = await open().review('CREATE', at(pool))
  assert.match(status.message ?? '', /"eth0,enp1s0" is not the name of an interface/)
  assert.ok((await open([pool]).review('CREATE', at(parse(SIX)))).allowed)
})
