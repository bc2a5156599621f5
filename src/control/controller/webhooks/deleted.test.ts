/** Objects that are being deleted and still exist because of a finalizer. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { bgpPeers, ipAddressPools } from '../../../api/index.ts'
import type { KubeObject, ObjectMeta } from '../../../core/kubernetes/object.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { webhookHandlers } from './index.ts'

const namespace = 'metallb-system'
const finalizers = ['example.org/backup']
const deletionTimestamp = '2026-01-01T00:00:00Z'

const pool = (name: string, address: string, metadata: Partial<ObjectMeta> = {}) => ({
  apiVersion: 'metallb.io/v1beta1',
  kind: 'IPAddressPool',
  metadata: { namespace, name, ...metadata },
  spec: { addresses: [address] },
})

async function review(kube: FakeKube, path: string, request: object): Promise<[allowed: boolean, message?: string]> {
  const handlers = webhookHandlers({ kube, namespace, parse: {}, log: new FakeLog() })
  const body = { apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', request: { uid: 'u', ...request } }
  const reply = await handlers[path]!(body)
  const { response } = reply.body as { response: { allowed: boolean; status: { message?: string } } }
  return response.allowed ? [true] : [false, response.status.message]
}

const update = (kube: FakeKube, oldObject: KubeObject, object: KubeObject) =>
  review(kube, '/validate-metallb-io-v1beta1-ipaddresspool', { operation: 'UPDATE', oldObject, object })

test('a pool with a finalizer that overlaps another can be deleted, and blocks no other pools meanwhile', async () => {
  const kube = new FakeKube()
  const [held, neighbour] = [pool('held', '192.0.2.0/25', { finalizers }), pool('neighbour', '192.0.2.0/24')]
  for (const object of [held, neighbour]) kube.put(ipAddressPools, object)
  const labelled = pool('neighbour', '192.0.2.0/24', { labels: { team: 'a' } })
  assert.match((await update(kube, neighbour, labelled))[1]!, /overlaps/)
  assert.deepEqual(await update(kube, held, pool('held', '192.0.2.0/25')), [true], 'its finalizer can be removed')
  assert.match(
    (await update(kube, held, pool('held', '192.0.2.0/26')))[1]!,
    /overlaps/,
    'a change of its addresses is validated',
  )

  const going = pool('held', '192.0.2.0/25', { finalizers, deletionTimestamp })
  kube.put(ipAddressPools, going)
  assert.deepEqual(await update(kube, going, pool('held', '192.0.2.0/25', { deletionTimestamp })), [true])
  assert.deepEqual(await update(kube, neighbour, labelled), [true])
  const wrong = pool('neighbour', '192.0.2.0/33')
  assert.match((await update(kube, neighbour, wrong))[1]!, /192.0.2.0\/33/, 'errors in the other pool are still found')
})

test('a BGPPeer that is being deleted does not keep its BFDProfile', async () => {
  const kube = new FakeKube()
  const peer = { metadata: { namespace, name: 'tor' }, spec: { bfdProfile: 'fast' } } as never
  const oldObject = { kind: 'BFDProfile', metadata: { namespace, name: 'fast' } }
  const remove = () => review(kube, '/validate-metallb-io-v1beta1-bfdprofile', { operation: 'DELETE', oldObject })
  kube.put(bgpPeers, peer)
  assert.match((await remove())[1]!, /used by BGPPeer tor/)
  kube.put(bgpPeers, { ...(peer as KubeObject), metadata: { namespace, name: 'tor', deletionTimestamp } } as never)
  assert.deepEqual(await remove(), [true])
})
