import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { advertisement, object, peer, pool, withMetadata } from '../../testing/kubernetes/cluster-objects.ts'
import { FIELD_MANAGER, withEntryLabel } from './change.ts'
import { editsOf, formatEdit, withEdits } from './edits.ts'

const LAN = withEntryLabel(pool('lan', ['192.0.2.0/25', '192.0.2.128/25']))
const EMPTY = withEntryLabel(pool('lan', []))

function editsFrom(stored: KubeObject[], wanted: KubeObject[], former = stored) {
  return editsOf({ stored, wanted, nodes: [], services: [], parse: {} }, former)
}

const WORDS: [stored: KubeObject[], wanted: KubeObject[], edits: string[]][] = [
  [[LAN, advertisement], [LAN], []],
  [
    [],
    [advertisement, LAN],
    ['create IPAddressPool lan with 192.0.2.0/25, 192.0.2.128/25', 'create L2Advertisement all'],
  ],
  [
    [LAN, withEntryLabel(advertisement)],
    [],
    ['delete IPAddressPool lan with 192.0.2.0/25, 192.0.2.128/25', 'delete L2Advertisement all'],
  ],
  [[LAN], [EMPTY], ['change IPAddressPool lan from 192.0.2.0/25, 192.0.2.128/25 to no range']],
  [[EMPTY], [LAN], ['change IPAddressPool lan from no range to 192.0.2.0/25, 192.0.2.128/25']],
  [[peer('router', { password: 'old' })], [peer('router', { password: 'new' })], ['change BGPPeer router']],
]
for (const [stored, wanted, edits] of WORDS)
  test(`the edits: ${edits.join('; ') || 'none'}`, () =>
    assert.deepEqual(editsFrom(stored, wanted).map(formatEdit), edits))

test('an entry has changed if it differs from the former one, whatever is stored', () => {
  assert.equal(editsFrom([LAN], [EMPTY], [LAN])[0]!.hasEntryChanged, true)
  assert.equal(editsFrom([LAN], [EMPTY], [EMPTY])[0]!.hasEntryChanged, false)
})

test('the edits replace, add and remove their objects, and leave the others', () => {
  const stored = [advertisement, LAN, withEntryLabel(peer('old'))]
  assert.deepEqual(withEdits(stored, editsFrom(stored, [peer('new'), LAN])), [advertisement, LAN, peer('new')])
})

const withSpec = (spec: object) => object('metallb.io/v1beta1', 'IPAddressPool', { name: 'lan' }, { spec })
const PRIORITY = { 'f:spec': { 'f:serviceAllocation': { 'f:priority': {} } } }
const NAMESPACES = { 'f:spec': { 'f:serviceAllocation': { 'f:namespaces': {} } } }
const BOTH_FIELDS = { priority: 1, namespaces: ['a'] }

/** The stored pool has both fields, and the entry neither. */
const APPLIED: [what: string, owners: [manager: string, fieldsV1?: object][], left: object | undefined][] = [
  ['nobody', [['kubectl']], BOTH_FIELDS],
  [
    'only the Job',
    [
      [FIELD_MANAGER, PRIORITY],
      ['kubectl', { 'f:spec': {} }],
    ],
    undefined,
  ],
  [
    'the Job and kubectl',
    [
      [FIELD_MANAGER, PRIORITY],
      ['kubectl', PRIORITY],
    ],
    BOTH_FIELDS,
  ],
  [
    'the Job, beside one of kubectl',
    [
      [FIELD_MANAGER, PRIORITY],
      ['kubectl', NAMESPACES],
    ],
    { namespaces: ['a'] },
  ],
]
for (const [what, owners, left] of APPLIED)
  test(`a field that the entry lacks was set by ${what}`, () => {
    const managedFields = owners.map(([manager, fieldsV1]) => ({ manager, fieldsV1 }))
    const stored = withMetadata(withSpec({ serviceAllocation: BOTH_FIELDS }), { managedFields } as object)
    const [edit] = editsFrom([stored], [withSpec({ autoAssign: false })])
    const expected = { autoAssign: false, ...(left && { serviceAllocation: left }) }
    assert.deepEqual((edit!.after as { spec?: object }).spec, expected)
  })

test('a value of another type replaces the stored one', () => {
  const [edit] = editsFrom([withSpec({ serviceAllocation: BOTH_FIELDS })], [withSpec({ serviceAllocation: 'wrong' })])
  assert.partialDeepStrictEqual(edit!.after, { spec: { serviceAllocation: 'wrong' } })
})

test('the owner that release 0.4.0 has set is no edit', () => {
  const stored = withMetadata(LAN, {
    ownerReferences: [{ apiVersion: 'v1', kind: 'Secret', name: 'any', uid: '1' }],
    managedFields: [
      { manager: FIELD_MANAGER, fieldsV1: { 'f:metadata': { 'f:ownerReferences': {}, 'f:labels': {} } } },
    ],
  } as object)
  assert.deepEqual(editsFrom([stored], [LAN]), [])
})
