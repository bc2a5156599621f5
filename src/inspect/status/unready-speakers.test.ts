/** What the status says about speakers that run in a Pod that is not ready. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { aView } from '../../testing/inspect/diagnosis.ts'
import { FakeLiveCluster } from '../../testing/inspect/fake-live-cluster.ts'
import {
  advertisement,
  announcement,
  node,
  pod,
  pool,
  service,
  slice,
  speakerPod,
  withMetadata,
} from '../../testing/kubernetes/cluster-objects.ts'
import { listCluster } from '../source/index.ts'
import { observe, statusOf } from './index.ts'

const [EARLIER, STARTED, LATER] = ['2027-01-04T04:13:59Z', '2027-01-04T04:14:01Z', '2027-01-04T04:16:07Z']
const FRR = { name: 'frr', ready: false, restartCount: 1 }

function unready(since: string, ready = false, ...others: object[]): KubeObject {
  const running = { name: 'speaker', ready, restartCount: 0, state: { running: { startedAt: STARTED } } }
  const conditions = [{ type: 'Ready', status: 'False', lastTransitionTime: since }]
  return pod('speaker', 'speaker-n1', { conditions, containerStatuses: [running, ...others] }, { nodeName: 'n1' })
}

/** The ServiceL2Status of n1 says that it announces the Service. `view` is the answer of its speaker. */
async function statusWith(objects: KubeObject[], view?: object) {
  const live = new FakeLiveCluster([pod('controller', 'controller'), pool('lan', ['192.0.2.0/28']), advertisement])
  live.put(
    node('n1'),
    service('web', '192.0.2.1'),
    slice('web', 'n1'),
    announcement('ServiceL2Status', 'web', 'n1'),
    ...objects,
  )
  live.podAnswer = ({ name }) => (name === 'speaker-n1' ? view : undefined)
  return statusOf(await observe(live, listCluster(live.kube, live, [], 'status')), { hash: sha256 })
}

const CASES: [what: string, speaker: KubeObject, announces: boolean, view?: object][] = [
  ['was ready and still runs', unready(LATER), true],
  ['has never been ready', unready(EARLIER), false],
  ['was restarted at once after a crash', unready(STARTED), false],
  ['has never been ready, and answers', unready(EARLIER), true, aView('n1')],
  ['is being deleted', withMetadata(unready(LATER), { deletionTimestamp: LATER }), false],
  ['is on a node whose kubelet is silent', unready(LATER, true), false],
  ['is ready, and FRR beside it is not', unready(LATER, true, FRR), true],
  ['is not ready, nor is FRR beside it', unready(LATER, false, FRR), false],
]
for (const [what, speaker, announces, view] of CASES)
  test(`the status of a speaker ${announces ? 'counts' : 'does not count'} if it ${what}`, async () => {
    const { services, problems } = await statusWith([speaker], view)
    assert.deepEqual(services[0]!.layer2, announces ? ['n1'] : [])
    assert.equal(problems.length, 1)
    assert.match(problems[0]!.summary, announces ? /runs, but is not ready/ : /^no speaker is ready:/)
  })

test('the node of a stale speaker is not shown as down', async () => {
  const { nodes } = await statusWith([unready(LATER)])
  assert.deepEqual([nodes[0]!.state, nodes[0]!.layer2], ['unknown', 1])
})

test('the status that a stale speaker cannot delete makes no second owner', async () => {
  const { services } = await statusWith([
    unready(LATER),
    node('n2'),
    speakerPod('n2'),
    announcement('ServiceL2Status', 'web', 'n2'),
  ])
  assert.deepEqual(services[0]!.layer2, ['n2'])
})
