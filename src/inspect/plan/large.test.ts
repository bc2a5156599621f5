import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import { DRAIN_LABEL } from '../../core/kubernetes/service.ts'
import {
  advertisement,
  node,
  object,
  peer,
  pool,
  service,
  slice,
  withMetadata,
} from '../../testing/kubernetes/cluster-objects.ts'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { clusterOf } from '../source/index.ts'
import { planCluster, previewChange, previewSteps, runInSlices, withChange } from './index.ts'

const NAMESPACE = 'metallb-system'
const FORTY = Array.from({ length: 40 }, (_, index) => index)
const OBJECTS = [
  pool('all', ['10.1.0.0/16']),
  advertisement,
  peer('router'),
  object('metallb.io/v1beta1', 'BGPAdvertisement', { name: 'all' }),
  ...FORTY.flatMap(index => [node(`n${index}`), service(`s${index}`, `10.1.0.${index}`), slice(`s${index}`, 'n0')]),
]
const CLUSTER = clusterOf(OBJECTS, NAMESPACE)
const drained = (name: string) => withMetadata(node(name), { labels: { [DRAIN_LABEL]: '' } })

test('the second plan of a preview repeats few hashes, and has the owners of a fresh plan', () => {
  const change = FORTY.slice(0, 5).flatMap(index => [drained(`n${index}`), node(`new${index}`)])
  let hashes = 0
  const hash = (text: string) => {
    hashes++
    return sha256(text)
  }
  const preview = previewChange(CLUSTER, change, NAMESPACE, { hash })
  const fresh = planCluster(clusterOf(withChange(OBJECTS, change), NAMESPACE), { hash: sha256 })
  assert.ok(preview.kind === 'preview' && fresh.kind === 'plan')
  assert.ok(preview.changes.some(({ what }) => what === 'layer2'))
  assert.deepEqual(
    preview.plan.services.map(one => one.announcements),
    fresh.services.map(one => one.announcements),
  )
  assert.ok(hashes < 1.5 * 40 * 40, `${hashes} hashes`)
})

test('a short change names the nodes that differ, a full one all', () => {
  const routes = (detail: 'full' | 'short') => {
    const preview = previewChange(CLUSTER, [drained('n7')], NAMESPACE, { hash: sha256 }, detail)
    return preview.kind === 'preview' ? preview.changes.find(({ what }) => what === 'bgp') : undefined
  }
  assert.deepEqual(routes('short')?.after, ['10.1.0.0/32@(39 other nodes)', '10.1.0.0/32@n7 drained'])
  assert.deepEqual(new Set(routes('short')?.parts?.after.nodes), new Set(['(39 other nodes)', 'n7 drained']))
  assert.deepEqual(routes('short')?.parts?.before.addresses, ['10.1.0.0/32'])
  assert.equal(routes('full')?.after.length, 40)
})

test('a long preview pauses for other work', async () => {
  const clock = new FakeClock()
  const hash = (text: string) => {
    clock.advance(1)
    return sha256(text)
  }
  const preview = runInSlices(previewSteps(CLUSTER, [], NAMESPACE, { hash }), clock)
  assert.deepEqual([clock.armed, clock.monotonic() - new FakeClock().monotonic()], [1, 80])
  await clock.advanceAsync(5000, 1)
  assert.equal((await preview).kind, 'preview')
})
