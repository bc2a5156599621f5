/** Files with values that are encrypted for Git. The encrypted texts are made up. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseObjects, usable } from '../files/index.ts'
import { check, difference, requireObjects } from './index.ts'

const namespace = 'metallb-system'
const ENC = `"ENC[AES256_GCM,data:bWFkZSB1cA==,iv:${'bWFkZSB1cCB0ZXh0'.repeat(3)},tag:bWFkZSB1cA==,type:str]"`
const VAULT = '"$ANSIBLE_VAULT;1.1;AES256\\n6231"'

/** SOPS gives every document of a file its field, also one without an encrypted value. */
const document = (apiVersion: string, kind: string, metadata: string, fields: string) =>
  `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {${metadata}}, ${fields}, sops: {mac: ${ENC}}}`
const ours = (kind: string, spec: string, metadata = '') =>
  document(`metallb.io/v1beta${kind === 'BGPPeer' ? 2 : 1}`, kind, `name: one, ${metadata}`, `spec: {${spec}}`)
const pool = (addresses: string, more = '') => ours('IPAddressPool', `addresses: [${addresses}], ${more}`)
const layer2 = (spec = '') => ours('L2Advertisement', spec)
const peer = (spec: string, metadata = '') =>
  ours('BGPPeer', `myASN: 1, peerASN: 2, peerAddress: 198.51.100.1, ${spec}`, metadata)
const secret = (fields: string, type = 'kubernetes.io/basic-auth', name = 'key') =>
  document('v1', 'Secret', `name: ${name}`, `type: ${type}, ${fields}`)
const service = (spec: string) => document('v1', 'Service', 'name: web', `spec: {type: LoadBalancer, ${spec}}`)

const LAN = pool('192.0.2.0/24')
const WITH_SECRET = peer('passwordSecret: {name: key}')
const WHOLE = document(ENC, ENC, `name: ${ENC}`, `spec: {addresses: [${ENC}]}`)
const filesOf = (...documents: string[]) => parseObjects(documents.join('\n---\n'), 'x.yaml')

const CASES: [name: string, documents: string[], note: RegExp, problems?: string[]][] = [
  [
    'an address',
    [pool(ENC), layer2()],
    /^x\.yaml:1: spec\.addresses\[0\] of IPAddressPool one is encrypted, and was not/,
  ],
  ['an address in Ansible Vault', [pool(VAULT), layer2()], /addresses\[0\]/],
  ['an address that a Service asks for', [pool(ENC), layer2(), service('loadBalancerIP: 192.0.2.1')], /Services/],
  ["a Service's address", [LAN, layer2(), service(`loadBalancerIP: ${ENC}, ports: [{port: ${ENC}}]`)], /Service web/],
  [
    'numbers and flags',
    [ours('BGPPeer', `myASN: ${ENC}, peerASN: ${ENC}, peerAddress: ${ENC}, ebgpMultiHop: ${ENC}`)],
    /myASN/,
  ],
  ['a reference', [LAN, layer2(`ipAddressPools: [${ENC}]`)], /ipAddressPools\[0\]/],
  ['a profile', [ours('BFDProfile', `receiveInterval: ${ENC}`), peer('bfdProfile: one')], /receiveInterval/],
  ['a password', [peer(`password: ${ENC}`)], /spec\.password of BGPPeer one/],
  ['the data of a Secret', [WITH_SECRET, secret(`data: {password: ${ENC}}`)], /data\.password of Secret key/],
  ['the stringData of a Secret', [WITH_SECRET, secret(`stringData: {password: ${ENC}}`)], /stringData\.password/],
  ['the type of a Secret', [WITH_SECRET, secret(`data: {password: ${ENC}}`, ENC)], /type, data\.password/],
  [
    'keys for TCP-AO',
    [
      peer('', 'annotations: {metallb.io/tcp-ao-secret: key}'),
      secret(`data: {key-1: ${ENC}, algorithm: ${ENC}, current: ${ENC}}`, 'metallb.io/tcp-ao'),
    ],
    /data\.key-1/,
  ],
  ['a whole object', [WHOLE, layer2('ipAddressPools: [lan]')], /^x\.yaml is encrypted as a whole/],
  ['only a whole object', [WHOLE], /as a whole/],
  ['Helm values', [`{addresses: [${ENC}], sops: {mac: ${ENC}}}`], /addresses\[0\]/],
  ["an application's Secret", [LAN, layer2(), secret(`data: {token: ${ENC}}`, 'Opaque', 'app')], /^$/],
  [
    'an address beside mistakes',
    [pool(`${ENC}, 192.0.2.300/32`, 'autoAsign: true'), layer2('ipAddressPools: [one, two]')],
    /addresses\[0\]/,
    ['error spec.addresses[1]', 'warning spec.autoAsign', 'warning spec.ipAddressPools[1]'],
  ],
  [
    'a Secret of the wrong type',
    [WITH_SECRET, secret(`data: {password: ${ENC}}`, 'Opaque')],
    /data\.password/,
    ['error spec.passwordSecret'],
  ],
  [
    'a password beside a Service without an address',
    [LAN, layer2(), peer(`password: ${ENC}`), service('loadBalancerIP: 203.0.113.1')],
    /spec\.password/,
    ['warning spec.loadBalancerIP'],
  ],
]
for (const [name, documents, note, expected = []] of CASES)
  test(`encrypted: ${name}`, () => {
    const files = filesOf(...documents)
    requireObjects(files, [])
    const { problems, notes } = check(files, { namespace })
    assert.deepEqual(
      problems.map(({ severity, path }) => `${severity} ${path}`),
      expected,
    )
    assert.match(notes.filter(text => text.includes('encrypted')).join('\n'), note)
  })

test('the resulting configuration is known only if nothing but passwords is encrypted', () => {
  assert.equal(check(filesOf(peer(`password: ${ENC}`)), { namespace }).config?.bgp?.peers.length, 1)
  assert.equal(check(filesOf(LAN, layer2(`interfaces: [${ENC}]`)), { namespace }).config, undefined)
})

test("a difference neither refuses an encrypted value, nor shows the cluster's", () => {
  const objects = filesOf(LAN, layer2()).map(({ object }) => object)
  const found = difference({ objects, unread: [] }, filesOf(pool(ENC), layer2()), { namespace })
  assert.deepEqual([found.after.problems, found.changes, found.config], [[], [], []])
  assert.deepEqual(found.uncompared, ['IPAddressPool/metallb-system/one'])
})

test('commands that calculate need the settings, and not the passwords', () => {
  assert.throws(() => usable(filesOf(pool(ENC))), /x\.yaml:1:\d+: .*addresses\[0\]: the value is encrypted: decrypt/)
  assert.deepEqual(usable(filesOf(LAN, WITH_SECRET, secret(`data: {password: ${ENC}}`))).dropped, [])
})
