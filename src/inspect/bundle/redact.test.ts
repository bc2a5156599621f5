/** What exactly stays and what goes. harmless.test.ts looks for one secret in every place. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { object } from '../../testing/kubernetes/cluster-objects.ts'
import { maskArgument } from './harmless.ts'
import {
  fitInto,
  isOwnContainer,
  knownSecrets,
  redactJson,
  redactLog,
  redactObject,
  redactObjects,
  redactText,
} from './index.ts'

const GONE = '<redacted>'

const KEPT_ANNOTATIONS = [
  'metallb.universe.tf/address-pool',
  'metallb.io/quarantine',
  'metallb.io/ttl-security',
  'metallb.io/as-path-prepend',
  'metallb.io/report-request',
  'metallb.io/unreachable-nodes',
  'metallb.io/speaker-state',
  'metallb.io/kube-proxy-replacement',
  'prometheus.io/port',
  'meta.helm.sh/release-name',
  'deployment.kubernetes.io/revision',
  'kubectl.kubernetes.io/restartedAt',
  'endpoints.kubernetes.io/last-change-trigger-time',
]

function annotationsAfter(names: string[]): string[] {
  const annotations = Object.fromEntries(names.map(name => [name, 'value']))
  return Object.values(redactObjects([{ metadata: { name: 'web', annotations } }])[0]!.metadata.annotations)
}

test('known annotations stay, and none whose name only contains theirs', () => {
  const kept = [...KEPT_ANNOTATIONS, 'certificate-sha256.metallb.io/uid']
  const key = 'metallb.io/allow-shared-ip'
  const similar = [
    ...[...kept, key].map(name => `my.${name}`),
    ...[...KEPT_ANNOTATIONS, key].map(name => `${name}-key`),
  ]
  assert.deepEqual(new Set(annotationsAfter(kept)), new Set(['value']))
  assert.deepEqual(new Set(annotationsAfter(similar)), new Set([GONE]))
})

const variables = (value: string, ...names: string[]) => names.map(name => ({ name, value }))
const HARMLESS_VARIABLES = variables('stays', 'METALLB_ML_LABELS', 'FRR_LOGGING_LEVEL', 'SPEAKER_IMAGE')
const OTHER_VARIABLES = ['MY_METALLB_HOST', 'METALLB_HOST_KEY']
const EXTRAS = 'router bgp 1\n key-string abc'
const MASKED_EXTRAS = `router bgp 1\n ${GONE}`

const FIELDS: [kind: string, given: object, clean?: object][] = [
  ['Secret', { stringData: { a: 'abc' }, data: null }, { stringData: { a: '<3 characters>' }, data: {} }],
  [
    'ConfigMap',
    { data: { 'excludel2.yaml': 'docker.*', 'frr.conf': EXTRAS, config: 'abc' } },
    { data: { 'excludel2.yaml': 'docker.*', 'frr.conf': MASKED_EXTRAS, config: '<3 characters>' } },
  ],
  ['Other', { data: { a: 'stays' }, password: '', token: null, port: 179, list: [null, 1], value: 'stays' }],
  ['Other', { tokenFile: 'stays', myToken: 'stays', annotations: 'stays', args: 'stays' }],
  ['Other', { Token: 'a', secretkey: 'a', caBundle: 'a' }, { Token: GONE, secretkey: GONE, caBundle: GONE }],
  [
    'Other',
    { extras: EXTRAS, lastConversionResult: 'abc', output: 'abc' },
    { extras: MASKED_EXTRAS, lastConversionResult: GONE, output: GONE },
  ],
  ['Community', { spec: { communities: [{ name: 'no-export', value: '65535:65281' }] } }],
  [
    'Pod',
    { env: [...HARMLESS_VARIABLES, ...variables('abc', ...OTHER_VARIABLES)], command: ['/bin/sh', 'abc'] },
    { env: [...HARMLESS_VARIABLES, ...variables(GONE, ...OTHER_VARIABLES)], command: ['/bin/sh', GONE] },
  ],
]
for (const [kind, given, clean] of FIELDS)
  test(`${Object.keys(given).join(', ')} of the kind ${kind} ${clean ? 'are masked' : 'stay'}`, () => {
    const [before, after] = [given, clean ?? given].map(fields => object('v1', kind, { name: 'x' }, fields))
    assert.deepEqual(redactObject(before!), after)
  })

const ARGUMENTS: [given: string, masked: string][] = [
  ['--no-color', '--no-color'],
  ['/usr/bin/frr_init.sh', '/usr/bin/frr_init.sh'],
  ['--key=abc', `--key=${GONE}`],
  ['abc--key=', GONE],
  ['abc/def', GONE],
  ['/Secret1', GONE],
]
for (const [given, masked] of ARGUMENTS)
  test(`the argument ${given} of another program`, () => assert.equal(maskArgument(given), masked))

const CONTAINERS: [labels: Record<string, string> | undefined, container: string, isOwn: boolean][] = [
  [{ component: 'controller' }, 'controller', true],
  [{ component: 'operator' }, 'operator', true],
  [{ 'app.kubernetes.io/component': 'return-path' }, 'return-path', true],
  [{ component: 'speaker' }, 'frr-metrics', true],
  [{ component: 'speaker' }, 'frr', false],
  [{ component: 'frr-k8s' }, 'frr-metrics', false],
  [undefined, 'controller', false],
]
for (const [labels, container, isOwn] of CONTAINERS)
  test(`the container ${container} of ${JSON.stringify(labels)} is ${isOwn ? '' : 'not '}ours`, () => {
    assert.equal(isOwnContainer({ metadata: { name: 'x', labels } }, container), isOwn)
  })

const TEXTS: [name: string, text: string, clean?: string][] = [
  ['a private key that is cut off', '-----BEGIN PRIVATE KEY-----\nMHcC', GONE],
  ['a padded bearer token', 'bearer   abcdef123456== ok', `bearer ${GONE} ok`],
  ['a short word after bearer', 'the bearer of it'],
  ['a password in JSON', '{"password" : "a\\"b", "x": 1}', `{"password" : "${GONE}", "x": 1}`],
  ['a password in compact JSON', '{"password":"ab"}', `{"password":"${GONE}"}`],
  ['sharing keys', 'has sharing key "ab", not "cd".', `has sharing key ${GONE}, not ${GONE}.`],
  ['a long token', `token=${'A'.repeat(200)} ok`, `token=${GONE} ok`],
  ['a CA in JSON', `"caBundle":  "${'A'.repeat(200)}"`, `"caBundle":  "${GONE}"`],
  ['a word after token', 'token: expired'],
]
for (const [name, text, clean = text] of TEXTS) test(`in text: ${name}`, () => assert.equal(redactText(text), clean))

test('of the log of another program, the times and the usual fields stay', () => {
  const usual = { level: 'info', ts: 1, caller: 'a.go', controller: 'c', op: 'o', event: 'e', msg: 'm' }
  const logWith = (secret: string, ...texts: string[]) =>
    [JSON.stringify({ ...usual, config: secret }), ...texts].map(line => `2026-01-01T10:00:00Z ${line}`).join('\n')
  const log = logWith('abc', '{"cut off', '[1]')
  assert.equal(redactLog(log, false), logWith(GONE, GONE, GONE))
  assert.equal(redactLog(log, true), log)
  assert.equal(redactLog('abc 2026-01-01T10:00:00Z x', false), GONE)
})

test('in a file of JSON, pairs of name and value stay, and arguments do not', () => {
  const fields = { name: 'a', value: 'b', args: ['c'] }
  assert.deepEqual(JSON.parse(redactJson(JSON.stringify(fields))), { ...fields, args: [GONE] })
})

const named = (kind: string, fields: object): KubeObject => object('v1', kind, { name: 'x' }, fields)
const SECRETS: [name: string, KubeObject, values: string[], unsearchable?: string[]][] = [
  [
    'a Secret, encoded and not, without its certificates',
    named('Secret', { data: { 'ca.crt': btoa('public'), 'ca.crt.key': btoa('abcd\n'), pin: btoa('123'), none: '' } }),
    ['YWJjZAo=', 'abcd', 'MTIz'],
    ['Secret x pin'],
  ],
  [
    'variables, but not those that say where a secret is',
    named('Pod', {
      spec: {
        env: [
          ...variables('short', 'DB_PASS'),
          ...variables('the-longest', 'FILE_KEY'),
          ...variables('harmless', 'SECRET_NAME', 'key_path', 'HOME'),
          { name: 'TOKEN', valueFrom: null },
        ],
      },
    }),
    ['the-longest', 'short'],
  ],
  [
    'unknown commands of FRR, unless they are short or one word',
    named('FRRConfiguration', {
      spec: { password: {}, raw: { rawConfig: ' key 1234\n key 123\nsegment-routing\nrouter bgp 1' } },
    }),
    ['key 1234'],
  ],
]
for (const [name, given, values, unsearchable = []] of SECRETS)
  test(`secrets to search for: ${name}`, () => assert.deepEqual(knownSecrets([given], atob), { values, unsearchable }))

test('the places of secrets that cannot be searched for are sorted', () => {
  const peer = object('v1', 'BGPPeer', { name: 'tor' }, { spec: { password: 'a' } })
  const { unsearchable } = knownSecrets([named('Secret', { data: { pin: 'YQ' } }), peer], atob, ['abc'])
  assert.deepEqual(unsearchable, ['BGPPeer tor', 'Secret x pin', 'the kubeconfig'])
})

const SIZES: [most: number, lines: number[]][] = [
  [170, [10, 1, 4]],
  [169, [9, 1, 4]],
  [110, [3, 1, 4]],
  [100, [3, 1, 3]],
  [20, [0, 0, 0]],
]
for (const [most, lines] of SIZES)
  test(`of ${most} characters, logs of 10, 1 and 4 lines keep ${lines.join(', ')}`, () => {
    const logs = [10, 1, 4].map((count, index) => [`logs/${index}`, '123456789\n'.repeat(count)] as const)
    const { files, shortened } = fitInto(new Map([['summary.md', 'x'.repeat(20)], ...logs]), most)!
    assert.deepEqual(
      logs.map(([name]) => files.get(name)!.length / 10),
      lines,
    )
    assert.deepEqual(
      shortened,
      logs.flatMap(([name, text]) => (files.get(name) === text ? [] : name)),
    )
  })
