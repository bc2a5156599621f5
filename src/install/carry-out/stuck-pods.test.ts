import assert from 'node:assert/strict'
import { test } from 'node:test'
import { fakeHost } from '../../testing/install/host.ts'
import { StuckPods } from './stuck-pods.ts'

interface Scene {
  readonly pods?: readonly object[]
  readonly events?: readonly object[]
}

const OURS = [
  { kind: 'DaemonSet', metadata: { name: 'speaker' } },
  { kind: 'Deployment', metadata: { name: 'controller' } },
]

/** What is reported in the last scene. The scenes follow one another at 20 s, and the first is before the change. */
async function causeAfter(first: Scene, ...later: Scene[]): Promise<string> {
  let [scene, nowMs] = [first, 0]
  const get = async (kind: string) => (scene[kind as keyof Scene] ?? []) as never[]
  const clock = { ...fakeHost().clock, monotonic: () => nowMs }
  const stuck = new StuckPods({ get, downNodes: async () => ['off'] }, clock, OURS)
  await stuck.start()
  let cause = ''
  for (scene of later) {
    cause = (await stuck.find(pod => stuck.isNew(pod)))?.message ?? ''
    nowMs += 20_000
  }
  return cause
}

function withStatus(status: object, nodeName = 'node1'): Scene {
  return { pods: [{ metadata: { name: 'speaker-1', uid: '1' }, spec: { nodeName }, status }] }
}

function waiting(reason: string, more = {}, nodeName?: string): Scene {
  const status = { name: 'speaker', restartCount: 0, state: { waiting: { reason, message: 'why' } }, ...more }
  return withStatus({ containerStatuses: [status] }, nodeName)
}

const NO_IMAGE = waiting('ErrImageNeverPull')
const KILLED = waiting('CrashLoopBackOff', {
  restartCount: 1,
  lastState: { terminated: { reason: 'OOMKilled', exitCode: 137 } },
})
const PENDING = withStatus({ conditions: [{ reason: 'Unschedulable', message: 'Insufficient cpu' }] })
const refused = (kind: string, name: string) => ({
  events: [
    { metadata: { uid: '2' }, involvedObject: { kind, name, uid: '3' }, message: 'denied', lastTimestamp: '10:00' },
  ],
})
const REFUSED = refused('DaemonSet', 'speaker')

test('a trouble that lasts is reported with its cause', async () => {
  assert.match(
    await causeAfter({}, NO_IMAGE, NO_IMAGE),
    /Pod speaker-1 cannot start speaker \(ErrImageNeverPull\): why/,
  )
  assert.match(await causeAfter({}, KILLED, KILLED), /keeps failing: speaker has ended with OOMKilled/)
  assert.match(await causeAfter({}, PENDING, PENDING), /finds no node: Insufficient cpu/)
  assert.match(await causeAfter({}, REFUSED, REFUSED), /DaemonSet speaker cannot create Pods: denied/)
})

test('a trouble that is new, or has ended, is not', async () => {
  const created = { metadata: { ownerReferences: [{ uid: '3' }], creationTimestamp: '10:01' } }
  assert.equal(await causeAfter({}, NO_IMAGE), '')
  assert.equal(await causeAfter({}, PENDING, waiting('ContainerCreating')), '')
  assert.equal(await causeAfter({}, REFUSED, { ...REFUSED, pods: [created] }), '')
})

test('neither is one from before the change, or on a node that is off', async () => {
  const off = waiting('ErrImageNeverPull', {}, 'off')
  assert.equal(await causeAfter(NO_IMAGE, NO_IMAGE, NO_IMAGE), '')
  assert.equal(await causeAfter(REFUSED, REFUSED, REFUSED), '')
  assert.equal(await causeAfter({}, off, off), '')
})

test("another application's refused Pods are none of ours", async () => {
  const causeOf = (scene: Scene) => causeAfter({}, scene, scene)
  assert.match(await causeOf(refused('ReplicaSet', 'controller-5d8f7')), /ReplicaSet controller-5d8f7 cannot create/)
  assert.equal(await causeOf(refused('ReplicaSet', 'controller-of-ingress-5d8f7')), '')
  assert.equal(await causeOf(refused('StatefulSet', 'speaker')), '')
})
