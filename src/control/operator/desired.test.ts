/** What each setting changes. test/contract/deploy/operator.test.ts compares the result with the real manifests. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import jsonPatch from 'fast-json-patch'
import type { DaemonSetResource, MetalLBSpec } from '../../api/index.ts'
import { FLAVOURS, SETTINGS } from '../../testing/controller/operator-setup.ts'
import { object } from '../../testing/kubernetes/cluster-objects.ts'
import { appliedType, desiredObjects, type OperatorSettings } from './index.ts'

/** The Pod templates by the name of their workload. */
function podsOf(spec: MetalLBSpec, settings: Partial<OperatorSettings> = {}) {
  const objects = desiredObjects(spec, FLAVOURS, { ...SETTINGS, bgpBackend: 'frr-k8s', ...settings })
  const workloads = objects.filter(({ apiVersion }) => apiVersion === 'apps/v1') as DaemonSetResource[]
  return Object.fromEntries(workloads.map(({ metadata, spec }) => [metadata.name, spec.template]))
}

/** The JSON patch from the Pods of an empty resource to those of this one, by path. */
function changesBy(spec: MetalLBSpec, settings?: Partial<OperatorSettings>) {
  const patch = jsonPatch.compare(podsOf({}), podsOf(spec, settings))
  return Object.fromEntries(patch.map(step => [step.path, 'value' in step ? step.value : 'removed']))
}

const CONTROLLER = '/controller/spec/containers/0'
const SPEAKER = '/speaker/spec/containers/0'
const FRR_K8S = '/frr-k8s-daemon/spec/containers/0'
const TOLERATIONS = [{ key: 'edge', operator: 'Exists' }]
const RESOURCES = { limits: { memory: '256Mi' } }
const AFFINITY = { nodeAffinity: {} }

const CASES: [name: string, MetalLBSpec, changes: object, Partial<OperatorSettings>?][] = [
  ['empty texts', { logLevel: '', loadBalancerClass: '', speakerGratuitousARPInterval: '' }, {}],
  [
    'the log level',
    { logLevel: 'debug' },
    {
      [`${CONTROLLER}/args/1`]: '--log-level=debug',
      [`${SPEAKER}/args/1`]: '--log-level=debug',
      [`${FRR_K8S}/args/0`]: '--log-level=debug',
    },
  ],
  [
    'the class',
    { loadBalancerClass: 'edge' },
    { [`${CONTROLLER}/args/2`]: '--lb-class=edge', [`${SPEAKER}/args/2`]: '--lb-class=edge' },
  ],
  [
    'fast endpoint removal',
    { fastEndpointRemoval: true },
    { [`${CONTROLLER}/args/2`]: '--fast-endpoint-removal=true' },
  ],
  [
    'the ARP interval',
    { speakerGratuitousARPInterval: '1m' },
    { [`${SPEAKER}/args/2`]: '--gratuitous-arp-interval=1m' },
  ],
  [
    'blocked prefixes, sorted so that their order causes no rollout',
    { frrk8sConfig: { alwaysBlock: ['192.0.2.0/24', '10.0.0.0/8'] } },
    { [`${FRR_K8S}/args/1`]: '--always-block=10.0.0.0/8,192.0.2.0/24' },
  ],
  [
    'the nodes of the speakers',
    { nodeSelector: { edge: 'true' }, speakerTolerations: TOLERATIONS },
    {
      '/speaker/spec/nodeSelector': { edge: 'true' },
      '/speaker/spec/tolerations': TOLERATIONS,
      '/frr-k8s-daemon/spec/nodeSelector': { edge: 'true' },
      '/frr-k8s-daemon/spec/tolerations': TOLERATIONS,
    },
  ],
  [
    'the resources and the affinity of the speakers',
    { speakerConfig: { resources: RESOURCES, affinity: AFFINITY } },
    {
      [`${SPEAKER}/resources/limits/memory`]: RESOURCES.limits.memory,
      [`${SPEAKER}/resources/requests`]: 'removed',
      '/speaker/spec/affinity': AFFINITY,
      '/frr-k8s-daemon/spec/affinity': AFFINITY,
      '/frr-k8s-daemon/spec/nodeSelector': { 'kubernetes.io/os': 'linux' },
    },
  ],
  [
    'the settings of the controller',
    { controllerConfig: { resources: RESOURCES, priorityClassName: 'high', annotations: { team: 'network' } } },
    {
      [`${CONTROLLER}/resources/limits/memory`]: RESOURCES.limits.memory,
      [`${CONTROLLER}/resources/requests`]: 'removed',
      '/controller/spec/priorityClassName': 'high',
      '/controller/metadata/annotations/team': 'network',
    },
  ],
  [
    'an external frr-k8s in the default namespace',
    { bgpBackend: 'frr-k8s-external' },
    { '/frr-k8s-daemon': 'removed', [`${SPEAKER}/env/1`]: { name: 'FRRK8S_NAMESPACE', value: 'frr-k8s-system' } },
  ],
  [
    'the settings of an external frr-k8s, without one',
    { frrk8sConfig: { namespace: 'x', secretPassthrough: true } },
    {},
  ],
  [
    'the images of the operator',
    {},
    { [`${SPEAKER}/image`]: 'mine/speaker:2', '/speaker/spec/containers/1/image': 'mine/sidecar:2' },
    { images: { 'placeholder.invalid/metallb-ts/speaker': 'mine/speaker:2', sidecar: 'mine/sidecar:2', frr: '' } },
  ],
]
for (const [name, spec, changes, settings] of CASES)
  test(`what changes in the Pods: ${name}`, () => assert.deepEqual(changesBy(spec, settings), changes))

test('an image is found by its repository, whatever its tag and digest', () => {
  const repository = 'registry.example:5000/frr'
  const images = ['', ':10.4', '@sha256:0a1b', ':10.4@sha256:0a1b'].map(suffix => repository + suffix)
  const template = { metadata: {}, spec: { containers: images.map(image => ({ name: 'frr', image })) } }
  const native = [object('apps/v1', 'DaemonSet', { name: 'frr' }, { spec: { template } })]
  const settings = { ...SETTINGS, images: { [repository]: 'mine' } }
  const [{ spec }] = desiredObjects({}, { ...FLAVOURS, native }, settings) as [DaemonSetResource]
  assert.deepEqual(
    spec.template.spec.containers.map(({ image }) => image),
    ['mine', 'mine', 'mine', 'mine'],
  )
})

test('a manifest with a kind or version that the operator does not know is an error', () => {
  assert.throws(() => appliedType(object('batch/v1', 'Job', { name: 'x' })), /cannot install the kind Job of batch\/v1/)
  assert.throws(() => appliedType(object('apps/v2', 'DaemonSet', { name: 'x' })), RangeError)
})
