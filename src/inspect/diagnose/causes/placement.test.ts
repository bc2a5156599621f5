import assert from 'node:assert/strict'
import { test } from 'node:test'
import { object, pod } from '../../../testing/kubernetes/cluster-objects.ts'
import { clusterOf } from '../../source/index.ts'
import { expectedOn } from './placement.ts'

const GPU = { key: 'gpu', value: 'yes', effect: 'NoSchedule' }
const tolerating = (toleration: object) => ({ tolerations: [{ key: 'other' }, toleration] })
const requiring = (term: object) => ({
  affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [term] } } },
})

const cases: [name: string, speaker: object, taints: object[], isExpected: boolean][] = [
  ['the selector matches', { nodeSelector: { os: 'linux' } }, [], true],
  ['one label of the selector differs', { nodeSelector: { os: 'linux', rack: 'b' } }, [], false],
  ['an affinity excludes it', requiring({ matchExpressions: [{ key: 'edge', operator: 'Exists' }] }), [], false],
  ['the affinity is that of every DaemonSet', requiring({ matchFields: [{ values: ['n2'] }] }), [], true],
  ['a taint', {}, [GPU], false],
  ['a taint that only prefers', {}, [{ ...GPU, effect: 'PreferNoSchedule' }], true],
  ['a taint that DaemonSets tolerate', {}, [{ ...GPU, key: 'node.kubernetes.io/unschedulable' }], true],
  ['the taint is tolerated', tolerating(GPU), [GPU], true],
  ['one of two taints is tolerated', tolerating(GPU), [GPU, { ...GPU, key: 'ssd' }], false],
  ['every taint is tolerated', tolerating({ operator: 'Exists' }), [GPU], true],
  ['a taint without a value is tolerated', tolerating({ key: 'gpu' }), [{ key: 'gpu', effect: 'NoSchedule' }], true],
  ['another value is tolerated', tolerating({ ...GPU, value: 'no' }), [GPU], false],
  ['another effect is tolerated', tolerating({ ...GPU, effect: 'NoExecute' }), [GPU], false],
]
for (const [name, spec, taints, isExpected] of cases)
  test(`a speaker is ${isExpected ? '' : 'not '}expected on a node: ${name}`, () => {
    const node = object('v1', 'Node', { name: 'n1', labels: { os: 'linux', rack: 'a' } }, { spec: { taints } })
    const cluster = clusterOf([node, pod('speaker', 's', undefined, spec)], 'metallb-system')
    assert.deepEqual(expectedOn(cluster), isExpected ? ['n1'] : [])
  })
