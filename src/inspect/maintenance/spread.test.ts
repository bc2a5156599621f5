import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import { recordsOf, services } from '../../api/index.ts'
import { RECORDS } from '../../core/kubernetes/service-records.ts'
import { KubeError } from '../../ports/index.ts'
import { aSituation } from '../../testing/inspect/maintenance.ts'
import { FakeKube } from '../../testing/kubernetes/fake-kube.ts'
import { spreadChange } from './index.ts'

const WEB = { name: 'web', ip: '10.0.0.1' }
const REF = { namespace: 'default', name: 'web' }
const ELECTED = aSituation({ services: [WEB] }).ownerOf('default/web')!
const OTHER = ELECTED === 'n1' ? 'n2' : 'n1'

function announcedBy(node: string, recordedOwner?: string) {
  return aSituation({ services: [{ ...WEB, recordedOwner }], announces: { [node]: ['web'] } })
}

function setUp(owner: string) {
  const kube = new FakeKube()
  const { annotation, condition: type } = RECORDS.layer2Owner
  const conditions = [{ type, status: 'True', reason: 'Annotated', message: owner, lastTransitionTime: '' }]
  kube.put(services, { metadata: { ...REF, annotations: { team: 'a', [annotation]: owner } }, status: { conditions } })
  const before = announcedBy(owner, owner)
  const change = spreadChange({ hash: sha256 })
  change.check(before)
  return { kube, before, change }
}

test('the record and its copy are removed, also if another write comes between', async t => {
  const { kube, change } = setUp(OTHER)
  t.mock.method(kube, 'replace', () => Promise.reject(new KubeError('CONFLICT', 'changed')), { times: 1 })
  assert.match(await change.apply(kube), /^1 Service:/)
  assert.deepEqual(recordsOf(kube.peek(services, REF)!), { annotations: { team: 'a' }, records: undefined })
})

test('a Service that is on its node already is not written', async () => {
  const { kube, change } = setUp(ELECTED)
  await change.apply(kube)
  assert.deepEqual(kube.calls, [])
})

for (const [name, now, kind] of [
  ['the address has not moved yet', announcedBy(OTHER), 'waiting'],
  ['the address has moved', announcedBy(ELECTED), 'done'],
  ['the old owner is recorded again', announcedBy(OTHER, OTHER), 'blocked'],
] as const)
  test(`spread is ${kind} when ${name}`, async () => {
    const { before, change } = setUp(OTHER)
    const { outcome } = await change.progress(before, now, { connections: async () => undefined })
    assert.equal(outcome.kind, kind)
  })
