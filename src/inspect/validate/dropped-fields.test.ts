import assert from 'node:assert/strict'
import { test } from 'node:test'
import { addressPools, communities, frrConfigurations } from '../../api/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { KubeError } from '../../ports/index.ts'
import { FakeKube } from '../../testing/kubernetes/fake-kube.ts'
import { checkCluster, withDroppedFields } from './index.ts'

const stored = (namespace: string, spec: object) => ({ metadata: { namespace, name: 'a' }, spec }) as KubeObject

test('each field of a newer release is named once, also of frr-k8s in another namespace', async () => {
  const kube = new FakeKube()
  const objects = [kube.put(communities, stored('lb', { wide: true }))]
  kube.put(frrConfigurations, stored('other', { bgp: { routers: [{ asn: 1, evpn: {}, srv6: {} }] } }))
  const { valid, problems } = await withDroppedFields(checkCluster({ objects, unread: [] }, { namespace: 'lb' }), kube)
  assert.deepEqual(
    problems.map(({ kind, path }) => `${kind} ${path}`),
    ['Community spec.wide', 'FRRConfiguration spec.bgp.routers[0].srv6'],
  )
  for (const { message } of problems) assert.match(message, /applying them drops it/)
  assert.ok(valid)
})

test('a kind that may not be listed gets a note, and one that the cluster lacks gets none', async () => {
  const kube = new FakeKube()
  kube.fail = (_, { kind }) => {
    throw new KubeError(kind === 'BGPPeer' ? 'FORBIDDEN' : 'NOT_FOUND', 'no')
  }
  const { notes } = await withDroppedFields({ valid: true, problems: [], notes: [] }, kube)
  assert.match(notes.join(), /^BGPPeer could not be listed/)
})

test('an AddressPool of 0.13 is named, with the way to replace it', async () => {
  const kube = new FakeKube()
  kube.put(addressPools, stored('lb', { addresses: ['192.0.2.0/24'] }))
  const { problems } = await withDroppedFields({ valid: true, problems: [], notes: [] }, kube)
  assert.partialDeepStrictEqual(problems, [{ kind: 'AddressPool', name: 'a', severity: 'warning' }])
  assert.match(problems[0]!.hint!, /create an IPAddressPool/)
})
