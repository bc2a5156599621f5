import assert from 'node:assert/strict'
import { test } from 'node:test'
import { node, peer, pool } from '../../testing/kubernetes/cluster-objects.ts'
import { parseObjects } from '../files/index.ts'
import { type CheckOptions, check, checkCluster, requireObjects, type Verdict } from './index.ts'

const OPTIONS: CheckOptions = { namespace: 'lb', mode: 'native' }

/** An object on one line of its own, so that the n-th object of a file is in line 2n-1. */
const one = (kind: string, metadata: string, rest = '', apiVersion = 'metallb.io/v1beta1') =>
  `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {${metadata}}, ${rest}}`
const builtIn = (kind: string, metadata: string, rest = '') => one(kind, metadata, rest, 'v1')
const fileOf = (objects: string[], name = 'x.yaml') => parseObjects(objects.join('\n---\n'), name)

const POOL = one('IPAddressPool', 'name: blue', 'spec: {addresses: [192.0.2.0/24]}')
const L2 = one('L2Advertisement', 'name: all')
const BGP = one('BGPAdvertisement', 'name: all')
const PEER = 'myASN: 64512, peerASN: 64513, peerAddress: 198.51.100.1'
const SIGNED = one('BGPPeer', 'name: tor', `spec: {${PEER}, passwordSecret: {name: bgp}}`, 'metallb.io/v1beta2')

/** As `LINE "MARKED TEXT" SEVERITY KIND PATH`. */
function problemsOf({ problems }: Verdict): string[] {
  return problems.map(({ place, severity, kind, path }) => {
    const at = place ? `${place.line} "${place.text.slice(place.column - 1, place.column - 1 + place.length)}" ` : ''
    return `${at}${severity} ${kind} ${path}`
  })
}

const CASES: [name: string, objects: string[], ...problems: string[]][] = [
  ['a pool and its advertisement', [POOL, L2]],
  ['objects of other kinds, even twice', [POOL, L2, ...Array(2).fill(builtIn('Pod', 'name: a'))]],
  ['a Secret of another namespace', [POOL, L2, builtIn('Secret', 'name: a, namespace: shop')]],
  ['a peer of the old version', [POOL, BGP, one('BGPPeer', 'name: tor', `spec: {${PEER}, holdTime: 30s}`)]],
  [
    'a peer of the old version that cannot be converted',
    [POOL, BGP, one('BGPPeer', 'name: tor', `spec: {${PEER}, nodeSelectors: 7}`)],
    '5 "7" error BGPPeer spec.nodeSelectors',
  ],
  [
    'a pool in another namespace, whose fields are checked too',
    [
      POOL,
      L2,
      one('IPAddressPool', 'name: green, namespace: shop', 'spec: {addresses: [192.0.2.0/24], autoAssign: 7}'),
    ],
    '5 "shop" error IPAddressPool metadata.namespace',
    '5 "7" error IPAddressPool spec.autoAssign',
  ],
  ['a pool twice', [POOL, L2, POOL.replace('/24', '/25')], '5 "blue" error IPAddressPool metadata.name'],
  ...['Node', 'Namespace'].map((kind): (typeof CASES)[number] => [
    `a ${kind} twice`,
    [builtIn(kind, 'name: a'), `{kind: ${kind}, metadata: {name: a}}`],
    `3 "name" warning ${kind} metadata.name`,
  ]),
  ...['Secret', 'ConfigMap', 'ServiceAccount'].map((kind): (typeof CASES)[number] => [
    `the ${kind} of an application twice`,
    [builtIn(kind, 'name: a'), builtIn(kind, 'name: a, labels: {b: c}')],
  ]),
  [
    'the ConfigMap of MetalLB twice',
    [builtIn('ConfigMap', 'name: bgpextras'), builtIn('ConfigMap', 'name: bgpextras, labels: {b: c}')],
    '3 "bgpextras" error ConfigMap metadata.name',
  ],
  [
    'the Secret of a peer twice',
    [
      SIGNED,
      ...['a', 'b'].map(password =>
        builtIn('Secret', 'name: bgp', `type: kubernetes.io/basic-auth, stringData: {password: ${password}}`),
      ),
    ],
    '5 "bgp" error Secret metadata.name',
  ],
  ['Jobs with odd names', [one('Job', 'name: 7', '', 'batch/v1'), one('Job', 'generateName: a-', '', 'batch/v1')]],
  ['a number as a name', [POOL, one('L2Advertisement', 'name: 100')], '3 "100" error L2Advertisement metadata.name'],
  [
    'a wrong type, which schema and rules both find',
    [L2, one('IPAddressPool', 'name: blue', 'spec: {addresses: [192.0.2.0/24], autoAssign: 7}')],
    '3 "7" error IPAddressPool spec.autoAssign',
  ],
  [
    'a misspelt field before an address that is none',
    [L2, one('IPAddressPool', 'name: blue', 'spec: {autoAsign: true, addresses: [nonsense]}')],
    '3 "autoAsign" warning IPAddressPool spec.autoAsign',
    '3 "nonsense" error IPAddressPool spec.addresses[0]',
  ],
  ...[
    builtIn('Node', 'name: n1', 'status: {addresses: [{type: InternalIP, address: 192.0.2.1}]}'),
    builtIn('Service', 'name: web', 'spec: {clusterIPs: [192.0.2.1]}'),
    one('ServiceCIDR', 'name: all', 'spec: {cidrs: [192.0.2.0/28]}', 'networking.k8s.io/v1'),
  ].map((user): (typeof CASES)[number] => [
    `a pool with an address of ${user}`,
    [POOL, L2, user],
    '1 "192.0.2.0/24" warning IPAddressPool spec.addresses[0]',
  ]),
  [
    'a peer whose Secret is not among the others',
    [POOL, BGP, SIGNED, builtIn('Secret', 'name: other')],
    '5 "passwordSecret" error BGPPeer spec.passwordSecret',
  ],
]
for (const [name, objects, ...problems] of CASES)
  test(`the problems of ${name}`, () => {
    const verdict = check(fileOf(objects), OPTIONS)
    const valid = !problems.join().includes(' error ')
    assert.deepEqual(problemsOf(verdict), problems)
    assert.deepEqual([verdict.valid, 'config' in verdict, verdict.notes], [valid, valid, []])
  })

test('a duplicate names the first definition, and a misplaced object the namespace', () => {
  const files = [
    ...fileOf([L2, POOL], 'a.yaml'),
    ...fileOf([POOL.replace('/24', '/25'), one('Community', 'name: c, namespace: shop')], 'b.yaml'),
  ]
  const [duplicate, misplaced] = check(files, OPTIONS).problems.map(({ place, severity, path, ...rest }) => rest)
  assert.deepEqual(duplicate, {
    kind: 'IPAddressPool',
    namespace: 'lb',
    name: 'blue',
    message: 'duplicate definition of IPAddressPool "blue", which is defined at a.yaml:3:72 already',
    hint: 'applied in this order the later one replaces the earlier one: keep one, or rename one',
  })
  assert.deepEqual(
    [misplaced?.message, misplaced?.hint],
    ['resource must be created in lb namespace', 'MetalLB reads only objects in its own namespace, which -n sets'],
  )
})

test('problems are sorted by file and line, and those of objects in the cluster come last', () => {
  const bad = (name: string) => one('IPAddressPool', `name: ${name}`, 'spec: {addresses: [nonsense]}')
  const files = [
    ...fileOf([bad('z'), bad('w')], 'b.yaml'),
    ...fileOf([L2, bad('x')], 'a.yaml'),
    ...fileOf([bad('c')], 'c.yaml'),
  ]
  const { problems } = check([{ object: pool('live', ['nonsense']) }, ...files], OPTIONS)
  assert.deepEqual(
    problems.map(({ name }) => name),
    ['x', 'z', 'w', 'c', 'live'],
  )
})

test('a character that only looks right is named in the hint', () => {
  const dashed = one('IPAddressPool', 'name: blue', 'spec: {addresses: [192.0.2.1\u2013192.0.2.9]}')
  assert.match(check(fileOf([L2, dashed]), OPTIONS).problems[0]!.hint!, /U\+2013/)
})

test('the mode decides what is valid', () => {
  const files = fileOf([
    one('BGPPeer', 'name: tor', `spec: {${PEER}, bfdProfile: fast}`),
    one('BFDProfile', 'name: fast'),
  ])
  assert.deepEqual([check(files, OPTIONS).valid, check(files, { ...OPTIONS, strictNative: true }).valid], [true, false])
})

test('without any Secret, those of peers are not checked, and that is said', () => {
  const unsigned = one('BGPPeer', 'name: other', 'spec: {myASN: 1, peerASN: 2, peerAddress: 198.51.100.2}')
  const { valid, notes } = check(fileOf([POOL, BGP, unsigned, SIGNED]), OPTIONS)
  assert.deepEqual(
    [valid, notes],
    [true, ['no Secret is among the objects, so the password Secrets of peers are not checked']],
  )
})

test('references to kinds of a cluster that could not be read are not checked, and that is said', () => {
  const spec = {
    myASN: 1,
    peerASN: 2,
    peerAddress: '198.51.100.1',
    bfdProfile: 'fast',
    passwordSecret: { name: 'bgp' },
  }
  const objects = [peer('tor', spec), node('n1')]
  assert.equal(checkCluster({ objects, unread: ['Secret'] }, OPTIONS).valid, false)
  const { valid, notes } = checkCluster({ objects, unread: ['BFDProfile', 'Secret'] }, OPTIONS)
  const note = 'objects could not be read, references to them are not checked'
  assert.deepEqual([valid, notes], [true, [`BFDProfile ${note}`, `Secret ${note}`]])
})

test('files without objects of MetalLB are refused, with what they contain', () => {
  const others = [...'AABCDEF'].map(kind => builtIn(kind, 'name: a'))
  assert.throws(() => requireObjects([], ['a note']), {
    message: 'the files contain no Kubernetes objects, so nothing was checked\na note',
  })
  assert.throws(() => requireObjects(fileOf(others), []), /contain no MetalLB objects, only A, B, C, D, E, so/)
  assert.doesNotThrow(() => requireObjects(fileOf([...others, POOL]), []))
})
