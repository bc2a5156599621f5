/** Mistakes in files that kubectl would refuse or ignore. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseObjects, usable } from './index.ts'

const read = (text: string) => usable(parseObjects(text, 'x.yaml'))
const kind = (name: string, rest: string) => `apiVersion: v1\nkind: ${name}\nmetadata: {name: a}\n${rest}\n`
const service = (rest: string) => kind('Service', rest)
const POOL =
  'apiVersion: metallb.io/v1beta1\nkind: IPAddressPool\nmetadata: {name: a}\nspec: {addresses: [10.0.0.0/8]}\n'
const SEPARATOR = 'if another object begins here, put a line with --- before it'

const syntax: [name: string, text: string, message: string | RegExp][] = [
  ['a lost separator', POOL + POOL, `x.yaml:5:1: the field apiVersion is given twice: ${SEPARATOR}`],
  ['a lost separator before kind', `${POOL}kind: B`, `x.yaml:5:1: the field kind is given twice: ${SEPARATOR}`],
  ['a repeated field', `${POOL}spec: {}`, 'x.yaml:5:1: the field spec is given twice'],
  ['a repeated inner field', service('spec: [{kind: a, kind: b}]'), 'x.yaml:4:18: the field kind is given twice'],
  ['a repeated field before another error', `${POOL}spec: {}\nb: [`, /^x.yaml:5:1: the field spec/],
  ['a short separator', `${POOL}--\n${POOL}`, /^x.yaml:5:1: the line between two objects is exactly ---/],
  ['a long separator', `${POOL}----\n${POOL}`, /^x.yaml:5:1: the line between two objects is exactly ---/],
  ['an indented separator', `${POOL}  --- \n${POOL}`, /^x.yaml:5:\d: the line between two objects is exactly ---/],
  ['a variable without quotes', service(`spec: [\${LB_RANGE}]`), /^x.yaml:4:\d+: \$\{LB_RANGE\} is a variable/],
  ['a lost separator after another kind', kind('Role', '') + POOL, /the field apiVersion is given twice/],
  ['a line of Jinja', `${POOL}{% endfor %}\n`, /^x.yaml:5:\d: this is a Jinja template/],
  [
    'the start of a here-document',
    `cat <<EOF | kubectl apply -f -\n${POOL}`,
    /^x.yaml:1:1: this line is for the shell/,
  ],
  ['the end of a here-document', `${POOL}EOF\n`, /^x.yaml:5:1: this line is for the shell/],
  ['the group of the old annotations', POOL.replace('.io', '.universe.tf'), /write apiVersion: metallb.io\/v1beta1/],
  ['a variable in a password', service(`spec: {password: \${ab}}`), /^(?!.*\{ab)/],
]
for (const [name, text, message] of syntax)
  test(`${name} is refused`, () => assert.throws(() => read(text), { message }))

test('a repeated label in another kind, and JSON objects without a separator, are read as by kubectl', () => {
  assert.equal(read(kind('DaemonSet', 'spec: {labels: {a: b, a: c}}')).objects.length, 1)
  const json = (name: string) => JSON.stringify({ kind: 'Namespace', metadata: { name } }, null, 2)
  assert.equal(read(`${json('a')}\n${json('b')}\n`).objects.length, 2)
})

test('several merges in one map are no repeated field', () => {
  const { objects } = read('a: &a {kind: A}\nb: &b {metadata: {name: a}}\n<<: *a\n<<: *b\n? [1]\n: 1\n? [2]\n: 2')
  assert.equal(objects[0]?.kind, 'A')
})

const refused: [text: string, line: string][] = [
  [
    service('').replace('a}', 'a, annotations: {metallb.io/allow-shared-ip: true}}'),
    'must be a string, not a boolean: write it in quotes',
  ],
  [service('spec: {externalIPs: 192.0.2.1}'), 'spec.externalIPs: must be a list, not a string: write [192.0.2.1]'],
  [service('spec: {ports: [{port: "80"}]}'), 'spec.ports[0].port: must be a whole number'],
  [service('spec: {ports: [{name: http}]}'), 'spec.ports[0].port: missing required value'],
  [service('spec: {ipFamilies: [ipv6]}'), 'spec.ipFamilies[0]: invalid value "ipv6": did you mean IPv6?'],
  [service('spec: {selector: {version: 1}}'), 'spec.selector[version]: must be a string'],
  [service('status: {loadBalancer: {ingress: [{ip: 1}]}}'), 'status.loadBalancer.ingress[0].ip: must be a string'],
  [service('status: {conditions: [{lastTransitionTime: 1}]}'), 'lastTransitionTime: must be a string'],
  [kind('Node', 'spec: {taints: [null]}'), 'spec.taints[0]: must be an object, not null'],
  [kind('Node', 'spec: {unschedulable: "true"}'), 'spec.unschedulable: must be a boolean'],
  [kind('Node', 'status: {addresses: [{type: InternalIP}]}'), 'status.addresses[0].address: missing required value'],
  [kind('EndpointSlice', 'endpoints: [{addresses: 10.0.0.1}]'), 'endpoints[0].addresses: must be a list'],
  [kind('EndpointSlice', 'endpoints: [{conditions: {ready: "false"}}]'), 'conditions.ready: must be a boolean'],
  [kind('Pod', 'spec: {containers: [{env: [{value: true}]}]}'), 'spec.containers[0].env[0].value: must be a string'],
  [kind('Pod', 'status: {containerStatuses: [1]}'), 'status.containerStatuses[0]: must be an object'],
  [kind('ServiceCIDR', 'spec: {cidrs: 10.96.0.0/16}'), 'spec.cidrs: must be a list'],
  [kind('FRRConfiguration', 'spec: {bgp: {routers: [{neighbors: [{holdTime: 9}]}]}}'), 'holdTime: must be a string'],
  [kind('FRRConfiguration', 'spec: {nodeSelector: {matchExpressions: [{values: a}]}}'), 'values: must be a list'],
]
for (const [text, line] of refused)
  test(`refused: ${line}`, () =>
    assert.throws(
      () => read(text),
      (error: Error) => error.message.includes(line),
    ))

const annotated = (text: string, name: string) => text.replace('a}', `a, annotations: {metallb.io/${name}: a}}`)
const BALANCER = service('spec: {type: LoadBalancer}')
const ignored: [text: string, line: RegExp][] = [
  [service('').replace('a}', 'a, metallb.io/address-pool: a}'), /: indent it below metadata.annotations/],
  [service('spec: {addressPool: a}'), /spec.addressPool: unknown field/],
  [annotated(service(''), 'address-pool'), /on a Service of type ClusterIP: write type: LoadBalancer$/],
  [annotated(kind('Deployment', ''), 'address-pool'), /on a Deployment: it belongs on the Service$/],
  [annotated(BALANCER, 'ip-allocated-from-pool'), /does not choose a pool: .* metallb.io\/address-pool\?$/],
  [
    service('annotations: {a: b}'),
    /^x.yaml:4:1: Service a annotations: unknown field .*: annotations belongs in metadata$/,
  ],
  [service('spec: {annotations: {a: b}}'), /spec.annotations: unknown field .*: annotations belongs in metadata$/],
  [service('type: LoadBalancer'), /: type belongs in spec$/],
  [service('spec: {loadbalancerIP: 192.0.2.1}'), /: did you mean loadBalancerIP\?$/],
  [service('spec: {ports: [{port: 80, targetport: 80}]}'), /: did you mean targetPort\?$/],
  [
    POOL.replace('a}', 'a, annotations: {metallb.io/quota: a}}'),
    /^x.yaml:3:\d+: .*: did you mean metallb.io\/quotas\?$/,
  ],
]
for (const [text, line] of ignored)
  test(`a note: ${line.source}`, () => {
    const { objects, dropped } = read(text)
    assert.deepEqual([objects.length, dropped.length], [1, 1])
    assert.match(dropped[0]!, line)
  })

test('fields of newer releases, numbers as target ports, and what plan says itself get no note', () => {
  for (const text of [
    service('spec: {somethingNew: 1, ports: [{port: 80, targetPort: 80}]}'),
    service('status: {loadBalancer: {ingress: [{ports: []}]}}'),
    service('').replace('a}', 'a, annotations: {metallb.io/pool: a}}'),
    annotated(BALANCER, 'address-pool'),
    annotated(service('spec: {clusterIP: None}'), 'address-pool'),
    annotated(`${BALANCER}status: {loadBalancer: {ingress: [{ip: 10.0.0.1}]}}`, 'ip-allocated-from-pool'),
    kind('Node', 'spec: {podCIDR: 10.0.0.0/24}'),
    kind('constructor', 'spec: 1'),
  ])
    assert.deepEqual(read(text).dropped, [], text)
})

test('fields without a value are dropped, as the API server does', () => {
  const { objects } = read(
    'kind: Service\nmetadata: {name: a, annotations: }\nspec: {ports: [{port: 1, name: }]}\nstatus:',
  )
  assert.deepEqual(objects, [{ kind: 'Service', metadata: { name: 'a' }, spec: { ports: [{ port: 1 }] } }])
})

test('exact copies count once', () => {
  const text = [kind('Namespace', ''), POOL, service('')].join('---\n')
  assert.deepEqual(read(`${text}---\n${text}`), read(text))
})

test('a later Service replaces an earlier one, with a note', () => {
  const later = service('spec: {type: NodePort}').replace('a}', 'a, namespace: default}')
  const { objects, dropped } = read([POOL, service(''), later].join('---\n'))
  assert.deepEqual(objects, read(`${POOL}---\n${later}`).objects)
  assert.deepEqual(dropped, [
    'x.yaml:13:18: Service default/a metadata.name: replaces a different object with this name at x.yaml:8',
  ])
})

test('objects of the configuration, and those of another namespace, kind or group all stay', () => {
  const pairs = [
    [POOL, POOL.replace('/8', '/9')],
    [kind('Secret', ''), kind('Secret', 'data: {}')],
    [kind('ConfigMap', ''), kind('ConfigMap', 'data: {}')],
    [service(''), service('').replace('a}', 'a, namespace: shop}')],
    [service(''), kind('Node', '')],
    [kind('Gateway', '').replace('v1', 'a.io/v1'), kind('Gateway', '').replace('v1', 'b.io/v1')],
  ]
  for (const pair of pairs) assert.equal(read(pair.join('---\n')).objects.length, 2, pair[1])
})
