/** What explanations say where objects, speakers and the calculation contradict one another. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import {
  advertisement,
  node,
  object,
  pod,
  pool,
  service,
  slice,
  speakerPod,
} from '../../testing/kubernetes/cluster-objects.ts'
import { type Answers, type Cluster, clusterOf } from '../source/index.ts'
import { explainService } from './index.ts'

const ready = (status: string) => [{ type: 'Ready', status, message: 'Kubelet stopped posting node status.' }]
const down = (name: string) => object('v1', 'Node', { name }, { status: { conditions: ready('Unknown') } })
const reportOf = (node: string) =>
  object(
    'metallb.io/v1beta1',
    'ServiceL2Status',
    { name: `l2-${node}` },
    { status: { node, serviceName: 'web', serviceNamespace: 'default' } },
  )

function explain(objects: KubeObject[], answers?: Answers, more: Partial<Cluster> = {}) {
  const cluster = {
    ...clusterOf([pool('lan', ['192.0.2.10-192.0.2.12']), advertisement, ...objects], 'metallb-system'),
    ...more,
  }
  const options = { hash: sha256 }
  const explanation = explainService(cluster, 'default/web', options, answers)
  assert.ok(explanation.kind === 'explained')
  return explanation
}

const announced = [service('web', '192.0.2.10'), slice('web', 'n1')]
const healthy = [node('n1'), node('n2'), speakerPod('n1'), speakerPod('n2'), ...announced]
const [owner, other] = explain(healthy).layer2.order as [string, string]
const silent = [owner, other].map(node => ({ node, error: 'timeout' }))

const announcers: [title: string, objects: KubeObject[], answers: Answers | undefined, summary: string][] = [
  ['the status agrees', [...healthy, reportOf(owner)], undefined, `announced from node ${owner}`],
  [
    'the status names another living node',
    [...healthy, reportOf(other)],
    { views: [], silent },
    `announced from node ${other}, as its ServiceL2Status says; calculated here: node ${owner}`,
  ],
  [
    'the status names a node that is down',
    [...healthy.filter(one => one.kind !== 'Node'), down(owner), node(other), reportOf(owner)],
    undefined,
    `node ${other} takes over from ${owner}, where no speaker is working`,
  ],
  [
    'no speaker answers and there is no ServiceL2Status',
    healthy,
    { views: [], silent },
    `node ${owner} should announce it: no speaker answered, and no ServiceL2Status names another node`,
  ],
]
for (const [title, objects, answers, summary] of announcers)
  test(`who announces: ${title}`, () => assert.equal(explain(objects, answers).layer2.announcers.summary, summary))

test('what is down or not ready is no candidate, and its row says why', () => {
  const reasonsOf = (objects: KubeObject[]) => {
    const { layer2 } = explain([...objects, ...announced])
    const [first, second] = layer2.nodes
    assert.deepEqual([first!.announces, second!.announces], [false, true])
    return first!.reasons.map(({ object, message }) => `${object?.kind ?? ''} ${message}`).at(-1)
  }
  assert.equal(reasonsOf([down('n1'), node('n2')]), 'Node is not ready: Kubelet stopped posting node status.')
  assert.equal(reasonsOf([node('n1'), node('n2'), speakerPod('n1', 'Pending'), speakerPod('n2')]), 'Pod is Pending')
  const frozen = speakerPod('n1', 'Running', ready('False'))
  assert.equal(
    reasonsOf([node('n1'), node('n2'), frozen, speakerPod('n2')]),
    'Pod is not ready: Kubelet stopped posting node status.',
  )
})

test('whose speaker did not answer has a word about that where it announces', () => {
  const { nodes } = explain(healthy, { views: [], silent }).layer2
  const codes = Object.fromEntries(nodes.map(({ node, reasons }) => [node, reasons.map(({ code }) => code)]))
  assert.deepEqual(codes, { [owner]: ['owner', 'speakerSilent'], [other]: ['notOwner', 'electionLost'] })
})

test('where every speaker is down nobody is a candidate', () => {
  const { layer2 } = explain([node('n1'), speakerPod('n1', 'Failed'), ...announced])
  assert.equal(layer2.announcers.summary, 'no node announces it')
})

test('a controller that is not at work is the reason for a missing address', () => {
  const spec = { holderIdentity: 'controller-1', renewTime: '2026-01-01T00:00:00Z' }
  const abandonedLease = { metadata: { namespace: 'metallb-system', name: 'metallb-controller' }, spec }
  const waiting = service('web')
  const frozen = explain([waiting], undefined, { abandonedLease })
  assert.equal(frozen.allocation.summary, 'none, because the controller is not working: next would be 192.0.2.10')
  assert.equal(frozen.controller?.message, 'controller-1 has not renewed it since 2026-01-01T00:00:00Z')
  const pending = explain([waiting, pod('controller', 'c', { phase: 'Pending' })])
  assert.deepEqual([pending.controller?.object?.kind, pending.controller?.message], ['Pod', 'is Pending'])
  assert.equal(explain([waiting, pod('controller', 'c')]).controller, undefined)
})

test('what the status of the Service says against the calculation comes first', () => {
  const condition = { type: 'metallb.io/AddressAllocated', status: 'False', message: 'no available IPs' }
  const refused = { ...service('web'), status: { conditions: [condition] } }
  assert.equal(
    explain([refused]).allocation.summary,
    'the controller says: no available IPs; calculated here: would get 192.0.2.10 now',
  )
  const { summary, reasons } = explain([service('web', '203.0.113.1')]).allocation
  assert.match(summary, /^its status shows 203\.0\.113\.1, which it cannot keep: would get /)
  assert.ok(reasons.length > 1)
})

test('a class counts that no controller here handles, as its Pod says', () => {
  const ofClass = (loadBalancerClass?: string) => service('web', undefined, { loadBalancerClass })
  const controller = (...args: string[]) => pod('controller', 'c', { phase: 'Running' }, { containers: [{ args }] })
  const summaryOf = (...objects: KubeObject[]) => explain(objects).allocation.summary
  assert.match(
    summaryOf(ofClass('other')),
    /no controller of this MetalLB handles class "other", only Services without/,
  )
  assert.match(summaryOf(ofClass(), controller('--lb-class=lb')), /handles Services without a class, only class "lb"$/)
  for (const args of [['--lb-class=lb'], ['-lb-class', 'lb']])
    assert.match(summaryOf(ofClass('lb'), controller(...args)), /^would get /)
})

test('a Service that is not there: others of that name are named', () => {
  const elsewhere = object('v1', 'Service', { name: 'web', namespace: 'shop' })
  const cluster = clusterOf([elsewhere, service('api')], 'metallb-system')
  const options = { hash: sha256 }
  assert.deepEqual(explainService(cluster, 'default/web', options), {
    kind: 'no such service',
    namesakes: ['shop/web'],
  })
})
