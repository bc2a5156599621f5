/** Secrets that no pattern describes, in every place that a bundle has. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { object } from '../../testing/kubernetes/cluster-objects.ts'
import * as bundle from './index.ts'

const SECRET = '7391846250'
const named = (name: string, more: object = {}) => ({ name, namespace: 'metallb-system', ...more })
const EXTRAS = `key chain main
 key 1
  key-string ${SECRET}
interface eth0
 ip ospf message-digest-key 1 md5 ${SECRET}
router bgp 64512
 neighbor 192.0.2.1 remote-as 64513
 neighbor 192.0.2.1 description ${SECRET}
 neighbor 192.0.2.1 passive ${SECRET}
! the key is ${SECRET}`
const SAID = `% Unknown command:  key-strng ${SECRET}\n% Unknown command: neighbor 192.0.2.1 port 179\n${SECRET}`
const annotations = { 'kapp.k14s.io/original': `{"pw":"${SECRET}"}`, 'metallb.io/mine': SECRET, 'metallb.io/med': '5' }

const places: [place: string, object: KubeObject, kept: string][] = [
  ['annotations', object('metallb.io/v1beta2', 'BGPPeer', named('tor', { annotations })), '"metallb.io/med":"5"'],
  ['annotations of a Secret', object('v1', 'Secret', named('bgp', { annotations })), 'kapp.k14s.io/original'],
  [
    'annotations of a template',
    object('apps/v1', 'DaemonSet', named('speaker'), { spec: { template: { metadata: { annotations } } } }),
    'metallb.io/mine',
  ],
  ['bgpextras', object('v1', 'ConfigMap', named('bgpextras'), { data: { extras: EXTRAS } }), 'remote-as 64513'],
  [
    'other ConfigMaps',
    object('v1', 'ConfigMap', named('config'), { data: { config: `pw: ${SECRET}` }, binaryData: { b: SECRET } }),
    'config',
  ],
  [
    'an FRRConfiguration',
    object('frrk8s.metallb.io/v1beta1', 'FRRConfiguration', named('raw'), { spec: { raw: { rawConfig: EXTRAS } } }),
    'router bgp 64512',
  ],
  [
    'an FRRNodeState',
    object('frrk8s.metallb.io/v1beta1', 'FRRNodeState', named('n1'), {
      status: { runningConfig: EXTRAS, lastReloadResult: SAID, lastConversionResult: 'success' },
    }),
    '"success"',
  ],
  [
    'a condition about sharing',
    object('v1', 'Service', named('web'), { status: { message: `has sharing key "${SECRET}", not "a\\"${SECRET}"` } }),
    'has sharing key',
  ],
  [
    'the container of another program',
    object('v1', 'Pod', named('cni'), {
      spec: { containers: [{ name: 'cni', args: [`--peers=${SECRET}`, SECRET], env: [{ name: 'A', value: SECRET }] }] },
    }),
    '--peers=',
  ],
  [
    'the container of a speaker',
    object('v1', 'Pod', named('speaker', { labels: { component: 'speaker' } }), {
      spec: { containers: [{ name: 'speaker', args: ['--lb-class=blue'], env: [{ name: 'A', value: SECRET }] }] },
    }),
    '--lb-class=blue',
  ],
]

function expectMasked(text: string, kept: string): void {
  assert.ok(!text.includes(SECRET), text)
  assert.ok(text.includes(kept), text)
}

for (const [place, given, kept] of places)
  test(`only what is harmless stays of ${place}`, () => expectMasked(JSON.stringify(bundle.redactObject(given)), kept))

const json = (fields: object) => JSON.stringify({ level: 'error', ...fields })
const logs: [what: string, isOwn: boolean, lines: string, kept: string][] = [
  ['a speaker', true, json({ op: 'reload-validate', output: SAID }), 'reload-validate'],
  ['the reloader', false, `Applying the configuration file\n${SAID}\n[' key-string ${SECRET}',`, 'Applying the'],
  ['frr-k8s', false, json({ msg: 'applying', config: EXTRAS }), 'applying'],
  [
    'FRR',
    false,
    [
      '2026/01/01 10:00:00.123 BGP: [M59KS-A3ZXZ] 192.0.2.1 rcvd UPDATE',
      `2026/01/01 10:00:00.123 BGP: [M7Q4P-46WDR] vty[27]@(config)# description ${SECRET}`,
      `2026/01/01 10:00:00.123 ZEBRA: [VQGCY-EJMN5][EC 100663304] ERROR: No such command on config line 3: a ${SECRET}`,
    ].join('\n'),
    'rcvd UPDATE',
  ],
]
for (const [what, isOwn, lines, kept] of logs)
  test(`only what is harmless stays of the log of ${what}`, () => {
    const log = lines.replace(/^/gm, '2026-01-01T10:00:00.123456789Z ')
    expectMasked(bundle.redactLog(log, isOwn), kept)
  })

test('a line of bgpextras that is not harmless is removed wherever else it is quoted', () => {
  const secrets = bundle.knownSecrets([places[3]![1]], text => text)
  expectMasked(bundle.withoutSecrets(`refused 'key-string ${SECRET}' in router bgp 64512`, secrets), 'router bgp 64512')
})

test('sharing keys become numbers, equal ones the same', () => {
  const services = [SECRET, 'other', SECRET, ''].map(key =>
    object('v1', 'Service', named('web', { annotations: { 'metallb.io/allow-shared-ip': key } })),
  )
  const keys = bundle.redactObjects(services).map(({ metadata }) => metadata.annotations!['metallb.io/allow-shared-ip'])
  assert.deepEqual(keys, ['<key 1>', '<key 2>', '<key 1>', ''])
})
