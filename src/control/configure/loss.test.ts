import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { advertisement, pool, withMetadata } from '../../testing/kubernetes/cluster-objects.ts'
import { FIELD_MANAGER, nameOf } from './change.ts'
import type { Edit } from './edits.ts'
import { formatOffers, type Harm, type Loss, LossRefused, permits } from './loss.ts'

const OLD = pool('lan', ['192.0.2.0/25'])
const NEW = pool('lan', ['192.0.2.128/25'])
const ADDRESS: Loss = { service: 'default/web', address: '192.0.2.1', what: 'address', replacement: '192.0.2.128' }
const ANNOUNCEMENT: Loss = { service: 'default/web', address: '192.0.2.1', what: 'announcement' }

function editOf(before: KubeObject | undefined, after: KubeObject | undefined): Edit {
  return { name: nameOf((before ?? after)!), before, after, hasEntryChanged: true }
}

const RENUMBERING: Harm = { edits: [editOf(OLD, NEW)], losses: [ADDRESS] }
const SILENCING: Harm = { edits: [editOf(advertisement, undefined)], losses: [ANNOUNCEMENT] }
const BOTH: Harm = { edits: [...RENUMBERING.edits, ...SILENCING.edits], losses: [ADDRESS, ANNOUNCEMENT] }

const codeOf = (harm: Harm) => /change-[\da-f]+$/.exec(new LossRefused(harm).message)![0]

test('a refusal names the losses, their reason, and both ways to go on', () => {
  const harm = { ...RENUMBERING, losses: [ADDRESS, { ...ANNOUNCEMENT, cause: 'no pool' }] }
  assert.deepEqual(new LossRefused(harm).message.split('\n'), [
    'Service default/web would lose its address: 192.0.2.1 -> 192.0.2.128.',
    'Service default/web would lose the last announcement of 192.0.2.1 (no pool).',
    'That is because the values would:',
    '- change IPAddressPool lan from 192.0.2.0/25 to 192.0.2.128/25',
    'If you do not want that, keep the old entries and ranges: a list replaces the former one, ' +
      'and helm upgrade needs --reset-then-reuse-values.',
    `If you do, repeat the command with --set acceptLoss=${codeOf(harm)}`,
  ])
})

test('the remedy depends on the edits and the losses', () => {
  const creation = editOf(undefined, NEW)
  assert.match(new LossRefused(SILENCING).message, /BGP needs a BGPAdvertisement and a BGPPeer/)
  assert.match(new LossRefused({ edits: [creation], losses: [ADDRESS] }).message, /add a range/)
  assert.match(new LossRefused({ edits: [creation, ...SILENCING.edits], losses: [ADDRESS] }).message, /keep the old e/)
})

test('the warning of skipped edits names the command and each consent', () => {
  assert.deepEqual(formatOffers([BOTH, RENUMBERING, SILENCING]).split('\n'), [
    'IPAddressPool lan is left as it is, and differs from the values.',
    'L2Advertisement all is left as it is, and differs from the values.',
    'Service default/web would lose its address: 192.0.2.1 -> 192.0.2.128.',
    'Service default/web would lose the last announcement of 192.0.2.1.',
    'That is because the values would:',
    '- change IPAddressPool lan from 192.0.2.0/25 to 192.0.2.128/25',
    '- delete L2Advertisement all',
    'If you do not want that, make the values match the cluster.',
    'If you do, run metallbctl install, npm run deploy or helm upgrade --reset-then-reuse-values ' +
      `with --set acceptLoss=${codeOf(BOTH)}`,
    `To only change IPAddressPool lan from 192.0.2.0/25 to 192.0.2.128/25, use --set acceptLoss=${codeOf(RENUMBERING)}`,
    `To only delete L2Advertisement all, use --set acceptLoss=${codeOf(SILENCING)}`,
  ])
})

test('a consent ends when the object or the losses change, but not with its status', () => {
  const withPool = (metadata: object): Harm => ({ ...RENUMBERING, edits: [editOf(withMetadata(OLD, metadata), NEW)] })
  const writtenBy = (manager: string) => ({ managedFields: [{ manager, time: '2026-01-01T00:00:00Z' }] })
  const consent = codeOf(RENUMBERING)
  assert.ok(permits(consent, withPool({ resourceVersion: '7', ...writtenBy('controller') })))
  for (const harm of [
    withPool({ uid: 'another' }),
    withPool({ generation: 2 }),
    withPool(writtenBy(FIELD_MANAGER)),
    { ...RENUMBERING, losses: [ANNOUNCEMENT] },
    { ...RENUMBERING, edits: [editOf(OLD, undefined)] },
  ])
    assert.ok(!permits(consent, harm))
})
