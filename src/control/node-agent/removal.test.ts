import assert from 'node:assert/strict'
import { test } from 'node:test'
import { daemonSets, namespaces, nodes, type PodTemplate, pods } from '../../api/index.ts'
import { KubeError, type KubeErrorCode } from '../../ports/index.ts'
import { FakeKube } from '../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { FakeLog } from '../../testing/system/fake-log.ts'
import { RuleRemoval } from './removal.ts'

const namespace = 'metallb-system'
const POD = { namespace, name: 'return-path-x' }
const DAEMON_SET = { namespace, name: 'return-path' }
const DELETED = { deletionTimestamp: '2026-01-01T00:00:00Z' }

type Change = (kube: FakeKube) => unknown

function daemonSet(spec: Partial<PodTemplate['spec']>, metadata = {}): Change {
  const template = { metadata: {}, spec: { containers: [], ...spec } }
  return kube => kube.put(daemonSets, { metadata: { ...DAEMON_SET, ...metadata }, spec: { template } })
}

function inZone(zone: string): Change {
  const nodeSelectorTerms = [{ matchExpressions: [{ key: 'zone', operator: 'In', values: [zone] }] }]
  return daemonSet({
    affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } },
  })
}

function failing(code: KubeErrorCode): Change {
  return kube => {
    kube.fail = () => {
      throw new KubeError(code, code)
    }
  }
}

function stopAfter(change: Change, clock = new FakeClock()): Promise<'stay' | 'go'> {
  const kube = new FakeKube()
  const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'DaemonSet', name: DAEMON_SET.name, uid: '1' }]
  kube.put(namespaces, { metadata: { name: namespace } })
  kube.put(nodes, { metadata: { name: 'n1', labels: { zone: 'a' } } })
  kube.put(pods, { metadata: { ...POD, ownerReferences } })
  daemonSet({ nodeSelector: { zone: 'a' } })(kube)
  change(kube)
  let isRemoved = false
  const remove = () => {
    isRemoved = true
  }
  const log = new FakeLog()
  const removal = new RuleRemoval({
    node: 'n1',
    pod: POD,
    nodes: kube.informer(nodes),
    kernel: { remove },
    kube,
    clock,
    log,
  })
  return removal.stop().then(() => (isRemoved ? 'go' : 'stay'))
}

const CASES: readonly [rules: 'stay' | 'go', when: string, change: Change][] = [
  ['stay', 'the DaemonSet replaces the Pod', () => {}],
  ['stay', 'the affinity selects the node', inZone('a')],
  ['stay', 'the API server is unreachable', failing('NETWORK')],
  ['go', 'the DaemonSet is gone', kube => kube.remove(daemonSets, DAEMON_SET)],
  ['go', 'the DaemonSet is being deleted', daemonSet({}, DELETED)],
  ['go', 'the namespace is being deleted', kube => kube.put(namespaces, { metadata: { name: namespace, ...DELETED } })],
  ['go', 'the account is gone', failing('UNAUTHORIZED')],
  ['go', 'the node selector excludes the node', daemonSet({ nodeSelector: { zone: 'b' } })],
  ['go', 'the affinity excludes the node', inZone('b')],
  ['go', 'the Pod has no DaemonSet', kube => kube.put(pods, { metadata: POD })],
]

for (const [rules, when, change] of CASES)
  test(`the rules ${rules} when ${when}`, async () => assert.equal(await stopAfter(change), rules))

test('the rules stay when the API server does not answer', async () => {
  const clock = new FakeClock()
  const outcome = stopAfter(kube => Object.assign(kube, { get: () => new Promise(() => {}) }), clock)
  clock.advance(10_000)
  assert.equal(await outcome, 'stay')
})
