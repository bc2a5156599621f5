import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { object } from '../../testing/kubernetes/cluster-objects.ts'
import { fitInto, knownSecrets, leaksIn, Pseudonyms, redactObject, redactText, withoutSecrets } from './index.ts'

const decode = (text: string) => Buffer.from(text, 'base64').toString()
const encode = (text: string) => Buffer.from(text).toString('base64')
const named = (name: string) => ({ name, namespace: 'metallb-system' })

const objects: KubeObject[] = [
  object('v1', 'Secret', named('memberlist'), { data: { secretkey: encode('memberlist-key-1') } }),
  object('metallb.io/v1beta2', 'BGPPeer', named('tor'), {
    spec: { peerAddress: '192.0.2.1', password: 'hunter2!', passwordSecret: { name: 'bgp' } },
  }),
  object('v1', 'Pod', named('speaker-1'), {
    spec: {
      containers: [
        {
          env: [
            { name: 'API_TOKEN', value: 'abc123xyz' },
            { name: 'METALLB_NODE_NAME', value: 'n1' },
          ],
        },
      ],
    },
  }),
]

test('secrets leave objects, and what refers to them stays', () => {
  const [secret, peer, pod] = objects.map(redactObject) as [KubeObject, KubeObject, KubeObject]
  assert.deepEqual(secret, { ...objects[0], data: { secretkey: '<24 characters>' } })
  assert.deepEqual((peer as { spec?: object }).spec, {
    peerAddress: '192.0.2.1',
    password: '<redacted>',
    passwordSecret: { name: 'bgp' },
  })
  const text = JSON.stringify(pod)
  assert.ok(!text.includes('abc123xyz') && text.includes('n1'))
})

test('the copy that kubectl keeps is dropped, because it holds what the object held before', () => {
  const annotations = {
    'kubectl.kubernetes.io/last-applied-configuration': '{"password":"old"}',
    'metallb.io/med': '5',
  }
  assert.deepEqual(redactObject(object('v1', 'Node', { name: 'n1', annotations })).metadata.annotations, {
    'metallb.io/med': '5',
  })
})

const texts: [name: string, text: string, clean: string][] = [
  ['FRR', ' neighbor 192.0.2.1 password hunter2\n', ' neighbor 192.0.2.1 password <redacted>\n'],
  ['FRR, cleaned before', 'neighbor a password <retracted>', 'neighbor a password <retracted>'],
  ['a bearer token', 'Authorization: Bearer abcdef123456', 'Authorization: Bearer <redacted>'],
  ['a service account token', 'token eyJhbGciOiJSUzI1.eyJpc3MiOiJr.c2lnbmF0dXJl is', 'token <redacted> is'],
  ['a private key', 'a\n-----BEGIN EC PRIVATE KEY-----\nMHcC\n-----END EC PRIVATE KEY-----\nb', 'a\n<redacted>\nb'],
]
for (const [name, text, clean] of texts) test(`in text: ${name}`, () => assert.equal(redactText(text), clean))

test('known secrets are removed wherever they occur, and found if they are not', () => {
  const secrets = knownSecrets(objects, decode, ['my-own-token'])
  const log = 'peer said hunter2! and abc123xyz, key memberlist-key-1, by my-own-token'
  assert.deepEqual(
    leaksIn(
      new Map([
        ['log', log],
        ['other', 'nothing'],
      ]),
      secrets,
    ),
    ['log'],
  )
  const clean = withoutSecrets(log, secrets)
  assert.equal(clean, 'peer said <redacted> and <redacted>, key <redacted>, by <redacted>')
  assert.deepEqual(leaksIn(new Map([['log', clean]]), secrets), [])
})

test('a password that is a word of the cluster cannot be searched for, and that is said', () => {
  const weak = object('metallb.io/v1beta2', 'BGPPeer', named('weak'), { spec: { password: 'metallb' } })
  const { values, unsearchable } = knownSecrets([weak], decode)
  assert.deepEqual([values, unsearchable], [[], ['BGPPeer metallb-system/weak']])
})

const pseudonyms = () =>
  new Pseudonyms([
    object('v1', 'Node', { name: 'fra1-rack7' }),
    object('v1', 'Service', { name: 'payroll', namespace: 'hr' }),
    object('v1', 'Service', { name: 'payroll-test', namespace: 'hr' }),
    object('v1', 'Service', { name: 'status', namespace: 'hr' }, { status: {} }),
    object('v1', 'Namespace', { name: 'hr' }),
    object('v1', 'Namespace', { name: 'kube-system' }),
  ])

const renamed: [text: string, anonymous: string][] = [
  [
    'speaker-fra1-rack7 announces hr/payroll, not hr/payroll-test',
    'speaker-node-1 announces namespace-1/service-1, not namespace-1/service-2',
  ],
  ['payrolls in kube-system', 'payrolls in kube-system'],
  ['"addresses":["198.18.4.10-198.18.5.9","198.18.4.0/22"]', '"addresses":["10.1.4.10-10.1.5.9","10.1.4.0/22"]'],
  [
    'via 203.0.113.1 in 10.0.0.0/8, not 127.0.0.1 or 169.254.1.1',
    'via 10.1.113.1 in 10.0.0.0/8, not 127.0.0.1 or 169.254.1.1',
  ],
  ['[2001:67c:1::10]:179 fe80::1 at 07:55:19', '[2001:db8:1::10]:179 fe80::1 at 07:55:19'],
  ['52:54:00:12:34:56 asks ff:ff:ff:ff:ff:ff', '02:00:00:00:00:01 asks ff:ff:ff:ff:ff:ff'],
  ['peerASN: 3320, myASN: 64512, AS 3320', 'peerASN: 4200000001, myASN: 64512, AS 4200000001'],
]
for (const [text, anonymous] of renamed)
  test(`anonymous: ${text}`, () => assert.equal(pseudonyms().in(text), anonymous))

test('a name that is also a field cannot be replaced, and that is said', () => {
  assert.deepEqual(pseudonyms().kept, ['status'])
  assert.equal(pseudonyms().in('status: {}'), 'status: {}')
})

test('the oldest lines of the longest logs are left out where a report would be too long', () => {
  const files = new Map([
    ['summary.md', 'x'.repeat(10)],
    ['logs/a.log', 'short\n'],
    ['logs/b.log', 'old line\nnew line\n'],
  ])
  assert.deepEqual(fitInto(files, 100), { files, shortened: [] })
  const { files: fitted, shortened } = fitInto(files, 30)!
  assert.deepEqual(
    [shortened, fitted.get('logs/b.log'), fitted.get('logs/a.log')],
    [['logs/b.log'], 'new line\n', 'short\n'],
  )
  assert.equal(fitInto(files, 9), undefined)
})
