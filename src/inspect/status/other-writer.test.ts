/** Another load balancer keeps rewriting the status of a Service, and the controller has said so in an event. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import { CONFLICT_REMEDY, conflictText } from '../../api/index.ts'
import type { KubeApi } from '../../ports/index.ts'
import {
  advertisement,
  node,
  pod,
  pool,
  service,
  slice,
  speakerPod,
  withMetadata,
} from '../../testing/kubernetes/cluster-objects.ts'
import { evidenceAboutCluster } from '../diagnose/index.ts'
import { clusterOf } from '../source/index.ts'
import { statusOf } from './index.ts'

const namespace = 'metallb-system'
const RUNNING = [pod('controller', 'controller'), node('n1'), speakerPod('n1'), slice('web', 'n1')]
const EVENT = { involvedObject: { uid: 'first' }, message: conflictText('cilium') }

async function problemOf(address: string | undefined, uid = 'first') {
  const web = withMetadata(service('web', address), { uid })
  const cluster = clusterOf([...RUNNING, pool('lan', ['192.0.2.8/30']), advertisement, web], namespace)
  const kube = { list: async () => [EVENT] } as unknown as KubeApi
  const clues = await evidenceAboutCluster({ kube, http: { request: () => assert.fail() }, namespace }, cluster)
  return statusOf({ cluster, clues }, { hash: sha256 }).problems[0]!
}

for (const address of [undefined, '203.0.113.1'])
  test(`the other controller is named if it writes ${address ?? 'no address'}`, async () => {
    const { summary, fix } = await problemOf(address)
    assert.match(summary, /another controller .cilium. keeps replacing .* of this service$/)
    assert.equal(fix, CONFLICT_REMEDY)
  })

test('the event about an earlier Service of the same name does not count', async () => {
  assert.doesNotMatch((await problemOf(undefined, 'second')).summary, /another controller/)
})
