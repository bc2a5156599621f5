import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { formatReason } from '../../core/reasons/reason.ts'
import { node, pod, speakerPod } from '../../testing/kubernetes/cluster-objects.ts'
import { clusterOf } from '../source/index.ts'
import { controllerTrouble, membersOf, whyIdle } from './index.ts'

const SCHEDULED = { type: 'PodScheduled', status: 'True', message: 'fine' }
const NOT_READY = [SCHEDULED, { type: 'Ready', status: 'False' }]
const container = (state: object | undefined, more: object = {}) => ({
  name: 'speaker',
  restartCount: 0,
  state,
  ...more,
})
const KILLED = { terminated: { reason: 'OOMKilled', exitCode: 137 } }

const PODS: [status: object | undefined, why?: string][] = [
  [undefined],
  [
    {
      conditions: [
        { type: 'Other', status: 'False' },
        { type: 'Ready', status: 'True' },
      ],
    },
  ],
  [
    { conditions: NOT_READY, containerStatuses: [container({ running: {} }, { lastState: {} }), container(undefined)] },
    'is not ready',
  ],
  [{ phase: 'Pending', containerStatuses: [container({ waiting: { reason: 'ContainerCreating' } })] }, 'is Pending'],
  [
    {
      phase: 'Pending',
      conditions: [...NOT_READY, { type: 'PodScheduled', status: 'False', message: 'no free ports' }],
    },
    'is Pending: no free ports',
  ],
  [
    { phase: 'Pending', containerStatuses: [container({ waiting: { reason: 'ErrImagePull', message: 'not found' } })] },
    'is Pending: container speaker ErrImagePull (not found), never restarted',
  ],
  [
    { phase: 'Failed', containerStatuses: [container(KILLED, { restartCount: 1 })] },
    'is Failed: container speaker OOMKilled, exit code 137, restarted once',
  ],
  [
    {
      conditions: NOT_READY,
      containerStatuses: [
        container({ waiting: { reason: 'CrashLoopBackOff' } }, { lastState: KILLED, restartCount: 5 }),
      ],
    },
    'is not ready: container speaker CrashLoopBackOff, exit code 137, restarted 5 times',
  ],
]
for (const [status, why] of PODS)
  test(`a Pod ${why ?? `with the status ${JSON.stringify(status)} works`}`, () => {
    const reason = whyIdle({ metadata: { namespace: 'lb', name: 'p' }, status })
    assert.equal(reason && `${reason.code} ${formatReason(reason)}`, why && `podNotReady Pod lb/p: ${why}`)
  })

const clusterWith = (...objects: KubeObject[]) => clusterOf(objects, 'metallb-system')

test('one controller that runs is enough, unless nobody holds the Lease', () => {
  const cluster = clusterWith(pod('controller', 'a', { phase: 'Pending' }), pod('controller', 'b'))
  assert.equal(controllerTrouble(cluster), undefined)
  assert.deepEqual(
    controllerTrouble({ ...cluster, abandonedLease: { metadata: { namespace: 'lb', name: 'lease' } } }),
    {
      code: 'leaseAbandoned',
      message: 'nobody holds it',
      object: { kind: 'Lease', namespace: 'lb', name: 'lease' },
      field: 'spec',
    },
  )
})

const nodeThatIs = (name: string, status: string) => ({
  ...node(name),
  status: {
    conditions: [
      { type: 'DiskPressure', status: 'False' },
      { type: 'Ready', status },
    ],
  },
})

const MEMBERS: [name: string, objects: KubeObject[], members: string[] | undefined, ...absent: string[]][] = [
  ['no Pods are known', [nodeThatIs('n1', 'True')], undefined],
  [
    'no Pods are known, and a node is down',
    [node('n1'), nodeThatIs('n2', 'Unknown')],
    ['n1'],
    'nodeNotReady Node n2: is not ready',
  ],
  ['a Pod has no node yet', [node('n1'), pod('speaker', 'new')], []],
  [
    'a failed Pod is left beside its successor',
    [speakerPod('n1'), pod('speaker', 'old', { phase: 'Failed' }, { nodeName: 'n1' })],
    ['n1'],
  ],
]
for (const [name, objects, members, ...absent] of MEMBERS)
  test(`the nodes with a working speaker if ${name}`, () => {
    const found = membersOf(clusterWith(...objects))
    assert.deepEqual(found.nodes && [...found.nodes], members)
    assert.deepEqual(
      [...found.absent.values()].map(reason => `${reason.code} ${formatReason(reason)}`),
      absent,
    )
  })
