import assert from 'node:assert/strict'
import { test } from 'node:test'
import { UnreadableFile } from '../../ports/index.ts'
import { type Part, parseObjects, usable } from './index.ts'

const POOL = `kind: IPAddressPool
metadata:
  name: blue
  labels: &labels {a.b/c: front, on: x}
  annotations: {<<: *labels, own: y}
spec:
  addresses:
  - 10.0.0.0/24
  - 10.0.1.0/24
  autoAssign:
  copy: *labels
  both: {<<: [{first: 1}, *labels]}
  text: |
    two
    lines
`

const PLACES: [path: string, part: Part | undefined, line: number, marked: string][] = [
  ['', undefined, 1, 'kind: IPAddressPool'],
  ['metadata.name', undefined, 3, 'blue'],
  ['metadata.name', 'key', 3, 'name'],
  ['metadata.labels[a.b/c]', 'value', 4, 'front'],
  ['metadata.labels.on', 'value', 4, 'x'],
  ['metadata.annotations[a.b/c]', 'value', 4, 'front'],
  ['metadata.annotations.missing', 'value', 5, 'annotations'],
  ['spec.addresses', 'value', 7, 'addresses'],
  ['spec.addresses[1]', 'key', 9, '10.0.1.0/24'],
  ['spec.addresses[2]', 'value', 7, 'addresses'],
  ['spec.addresses[0].deeper', 'value', 8, '10.0.0.0/24'],
  ['spec.missing.addresses', 'value', 6, 'spec'],
  ['spec.autoAssign', 'value', 10, ''],
  ['spec.copy[a.b/c]', 'value', 4, 'front'],
  ['spec.both[a.b/c]', 'value', 4, 'front'],
  ['spec.first', 'value', 6, 'spec'],
  ['spec.text', 'value', 13, '|'],
]
for (const [path, part, line, marked] of PLACES)
  test(`the place of the ${part ?? 'value'} of "${path}"`, () => {
    for (const lineBreak of ['\n', '\r\n']) {
      const { column, length, text, ...place } = parseObjects(POOL.replaceAll('\n', lineBreak), 'x.yaml')[0]!.place(
        path,
        part,
      )
      assert.deepEqual([place, text], [{ file: 'x.yaml', line }, POOL.split('\n')[line - 1]])
      assert.deepEqual([text.slice(column - 1, column - 1 + length), length], [marked, marked.length || 1])
    }
  })

const NOT_AN_OBJECT = 'x.yaml:1:1: not a Kubernetes object:'
const REFUSED: [text: string, message: string | RegExp][] = [
  ['hello', `${NOT_AN_OBJECT} there are no fields`],
  ['[1]', `${NOT_AN_OBJECT} there are no fields`],
  ['items: 1', `${NOT_AN_OBJECT} kind is missing`],
  ['Kind: A', `${NOT_AN_OBJECT} kind is missing: write kind, not Kind`],
  ['kind: A\nmetadata:', `${NOT_AN_OBJECT} metadata is empty`],
  ['kind: A\nmetadata: a', `${NOT_AN_OBJECT} metadata has the wrong type`],
  ['kind: A\nmetadata: {Name: a}', `${NOT_AN_OBJECT} metadata.name is missing: write name, not Name`],
  ['apiVersion: metallb.io/v1beta1\nkind: Community', `${NOT_AN_OBJECT} metadata is missing`],
  ['apiVersion: apps/v1\nkind: Deployment', `${NOT_AN_OBJECT} metadata is missing`],
  ['apiVersion: example.com\nkind: A', `${NOT_AN_OBJECT} metadata is missing`],
  [
    'kind: List\nitems:\n- {kind: A, metadata: {name: a}}\n- null',
    'x.yaml:4:3: not a Kubernetes object: there are no fields',
  ],
  ['kind: A\n```\nmetadata: {name: a}', /^x\.yaml:\d:1: (line 2: )?this line is a Markdown fence/],
  [`a: &a ${'x'.repeat(10_000)}\nb: [${'*a, '.repeat(500)}]`, /^x\.yaml:1:1: aliases repeat more than 4 MiB of text/],
  [`- &a x\n${'- *a\n'.repeat(10_000)}`, /^x\.yaml:1:1: this object has more than 10,000 anchors and aliases/],
]
for (const [text, message] of REFUSED)
  test(`refused: ${JSON.stringify(text.slice(0, 70))}`, () => {
    assert.throws(() => parseObjects(text, 'x.yaml'), UnreadableFile)
    assert.throws(() => parseObjects(text, 'x.yaml'), { message })
  })

const KINDS: [apiVersion: string | undefined, kind: string, read: string | undefined][] = [
  ['v1', 'node', 'Node'],
  ['v1', 'namespace', 'Namespace'],
  ['v1', 'SECRET', 'Secret'],
  ['v1', 'Configmap', 'ConfigMap'],
  [undefined, 'pod', 'Pod'],
  ['discovery.k8s.io/v1', 'Endpointslice', 'EndpointSlice'],
  ['metallb.io/v1beta1', 'IpAddressPool', 'IPAddressPool'],
  ['v1', 'IpAddressPool', 'IpAddressPool'],
  ['example.com/v1', 'Widget', 'Widget'],
  ['serving.knative.dev/v1', 'Service', undefined],
  ['projectcalico.org/v3', 'BGPPeer', undefined],
]
for (const [apiVersion, kind, read] of KINDS)
  test(`${kind} of ${apiVersion} is ${read ? `read as ${read}` : 'ignored'}`, () => {
    const [found] = parseObjects(JSON.stringify({ apiVersion, kind, metadata: { name: 'a' } }), 'x.json')
    assert.equal(found?.object.kind, read)
  })

const aService = (spec: string) => `kind: Service\nmetadata: {name: web, namespace: null}\nspec: ${spec}`
const aPool = (fields: string) =>
  `apiVersion: metallb.io/v1beta1\nkind: IPAddressPool\nmetadata: {name: blue}\n${fields}`
const use = (...documents: string[]) => usable(parseObjects(documents.join('\n---\n'), 'x.yaml'))

test('all values that Kubernetes knows are usable, also in other kinds and without a spec', () => {
  const specs = [
    '{type: ClusterIP, externalTrafficPolicy: Cluster, ipFamilyPolicy: SingleStack}',
    '{type: NodePort, externalTrafficPolicy: Local, ipFamilyPolicy: PreferDualStack}',
    '{type: ExternalName, ipFamilyPolicy: RequireDualStack}',
    'null',
  ]
  const services = specs.map((spec, index) => aService(spec).replace('web', `web${index}`))
  const { objects, dropped } = use(...services, 'kind: A\nmetadata: {name: a}\nspec: {type: mine}')
  assert.deepEqual([objects.length, dropped], [5, []])
  assert.deepEqual(objects[3], { kind: 'Service', metadata: { name: 'web3' } })
})

test('each field that the API server would refuse has a line, with its place and the remedy', () => {
  const text = 'kind: service\nmetadata: {name: 1e3, namespace: shop}\nspec: {externalTrafficPolicy: Near}'
  const message = [
    'x.yaml:1:7: Service shop/1e3 kind: there is no kind "service": write kind: Service',
    'x.yaml:2:18: Service shop/1e3 metadata.name: ' +
      'YAML reads 1e3 as a number, but it must be a string: write name: "1e3"',
    'x.yaml:3:31: Service shop/1e3 spec.externalTrafficPolicy: ' +
      'there is no externalTrafficPolicy "Near": there are Cluster, Local',
  ].join('\n')
  assert.throws(() => use(text), { message })
  assert.deepEqual(parseObjects(text, 'x.yaml')[0]!.object, {
    kind: 'Service',
    metadata: { name: '1e3', namespace: 'shop' },
    spec: { externalTrafficPolicy: 'Near' },
  })
})

test('a field that the API server would drop is named, but not $patch, nor a value that the rules check', () => {
  const { dropped } = use(aPool('$patch: delete\nspec: {addresses: 7, zzz: 1}'))
  assert.equal(dropped.length, 1)
  assert.match(dropped[0]!, /^x\.yaml:5:27: IPAddressPool blue spec\.zzz: /)
})
