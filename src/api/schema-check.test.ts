import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { KubeObject } from '../core/kubernetes/object.ts'
import { checkSchema, isOurs } from './schema-check.ts'

const object = (kind: string, spec?: object, version = 'v1beta1', name = 'a') =>
  ({ apiVersion: `metallb.io/${version}`, kind, metadata: { name }, ...(spec ? { spec } : {}) }) as KubeObject
const peer = (more: object, version = 'v1beta2') =>
  object('BGPPeer', { myASN: 64600, peerASN: 64700, peerAddress: '192.0.2.1', ...more }, version)

const examples: [name: string, object: KubeObject, findings: string[]][] = [
  [
    'an aggregation length of 0',
    object('BGPAdvertisement', { aggregationLength: 0 }),
    ['error spec.aggregationLength'],
  ],
  ['port 0 in v1beta2', peer({ peerPort: 0 }), ['error spec.peerPort']],
  ['port 20000 in v1beta2', peer({ peerPort: 20000 }), ['error spec.peerPort']],
  ['port 0 in v1beta1', peer({ peerPort: 0 }, 'v1beta1'), []],
  ['port 20000 in v1beta1', peer({ peerPort: 20000 }, 'v1beta1'), ['error spec.peerPort']],
  [
    'a weight above 100, and no preference',
    object('L2Advertisement', { preferredNodeSelectors: [{ weight: 101 }] }),
    ['error spec.preferredNodeSelectors[0].preference', 'error spec.preferredNodeSelectors[0].weight'],
  ],
  ['a pool without spec', object('IPAddressPool'), ['error spec']],
  ['a pool with an empty spec', object('IPAddressPool', {}), ['error spec.addresses']],
  ['a pool without addresses', object('IPAddressPool', { addresses: [] }), []],
  ['a multiplier of 1', object('BFDProfile', { detectMultiplier: 1 }), ['error spec.detectMultiplier']],
  [
    'a local preference beyond 32 bits',
    object('BGPAdvertisement', { localPref: 3000000000 }),
    ['error spec.localPref'],
  ],
  ['a BGPPeer without spec', object('BGPPeer', undefined, 'v1beta2'), []],
  [
    'an expression without values',
    peer({ nodeSelectors: [{ matchExpressions: [{ key: 'k', operator: 'In' }] }] }, 'v1beta1'),
    ['error spec.nodeSelectors[0].matchExpressions[0].values'],
  ],
  [
    'v1beta1 expression with an empty list',
    peer({ nodeSelectors: [{ matchExpressions: [{ key: 'k', operator: 'In', values: [] }] }] }, 'v1beta1'),
    ['error spec.nodeSelectors[0].matchExpressions[0].values'],
  ],
  ['a field that is not known', peer({ vfr: 'red' }), ['warning spec.vfr did you mean vrf?']],
  ['a field of the other version', peer({ vrf: 'red' }, 'v1beta1'), ['warning spec.vrf']],
  ['a kind with a typing error', object('IPAddresPool', {}), ['error kind did you mean IPAddressPool?']],
  [
    'a version that does not exist',
    object('IPAddressPool', { addresses: [] }, 'v1'),
    ['error apiVersion write apiVersion: metallb.io/v1beta1'],
  ],
  ['text in place of a list', object('IPAddressPool', { addresses: 'a' }), ['error spec.addresses write [a]']],
  ['a number in quotes', peer({ myASN: '64600' }), ['error spec.myASN write 64600 without quotes']],
  [
    'a number in place of text',
    peer({ holdTime: 90 }),
    ['error spec.holdTime write it in quotes: YAML reads it as another type'],
  ],
  ['an invalid name', object('Community', {}, 'v1beta1', 'My_Pool'), ['error metadata.name']],
]
for (const [name, given, findings] of examples)
  test(name, () => {
    const found = checkSchema(given).map(({ severity, path, hint }) => [`${severity} ${path}`, hint ?? ''])
    assert.equal(found.length, findings.length, JSON.stringify(found))
    for (const [index, [head, hint]] of found.entries())
      assert.ok(
        findings[index] === head || findings[index] === `${head} ${hint}`,
        `${findings[index]} is not ${head} ${hint}`,
      )
  })

test('objects with a missing or misspelled API group are checked by their kind', () => {
  const metadata = { name: 'a' }
  assert.ok(isOurs({ apiVersion: 'metalb.io/v1beta1', kind: 'Community', metadata }))
  assert.ok(isOurs({ apiVersion: 'v1', kind: 'Community', metadata }))
  assert.ok(isOurs({ apiVersion: 'metallb.io/v1beta1', kind: 'Nonsense', metadata }))
  assert.ok(isOurs({ kind: 'Community', metadata }))
  assert.ok(!isOurs({ apiVersion: 'example.com/v1', kind: 'Community', metadata }))
  assert.ok(!isOurs({ apiVersion: 'metallb.io/v1beta1', kind: 'MetalLB', metadata }))
})
