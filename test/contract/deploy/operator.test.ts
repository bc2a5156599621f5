/** What `metallb operator` makes of MetalLB resources. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { parse, parseAllDocuments } from 'yaml'
import type { DaemonSetResource, DeploymentResource, MetalLBSpec, PodTemplate } from '../../../src/api/index.ts'
import { readFlavours } from '../../../src/apps/operator/flavours.ts'
import {
  desiredObjects,
  type OperatorSettings,
  withModeChange,
  withPriority,
} from '../../../src/control/operator/index.ts'
import type { KubeObject } from '../../../src/core/kubernetes/object.ts'

const NAMESPACE = 'metallb-system'
const SETTINGS: OperatorSettings = {
  namespace: NAMESPACE,
  images: {},
  bgpBackend: 'native',
  frrK8sNamespace: 'frr-k8s-system',
  tls: {},
}
const flavours = readFlavours()

const manifest = (name: string): KubeObject[] =>
  parseAllDocuments(readFileSync(`deploy/all-in-one/metallb-${name}.yaml`, 'utf8')).map(document => document.toJS())
const nameOf = ({ kind, metadata }: KubeObject) => `${kind} ${metadata.name}`
const desired = (spec: MetalLBSpec, settings: Partial<OperatorSettings> = {}) =>
  desiredObjects(spec, flavours, { ...SETTINGS, ...settings })

/** The Pods of a workload, as the resource specifies them. */
function podsOf(workload: string, spec: MetalLBSpec, settings?: Partial<OperatorSettings>): PodTemplate {
  const found = desired(spec, settings).find(object => nameOf(object) === workload) as DeploymentResource | undefined
  assert.ok(found, `no ${workload}`)
  return found.spec.template
}

function containerOf(workload: string, container: string, spec: MetalLBSpec, settings?: Partial<OperatorSettings>) {
  return podsOf(workload, spec, settings).spec.containers.find(({ name }) => name === container)!
}

/** The flavour's objects, without the label that marks what the operator may delete. */
const unmarked = (objects: readonly KubeObject[]) =>
  objects.map(object => {
    const { 'app.kubernetes.io/managed-by': _, ...labels } = object.metadata.labels ?? {}
    return { ...object, metadata: { ...object.metadata, labels } }
  })

for (const flavour of ['native', 'frr', 'frr-k8s'] as const)
  test(`an empty resource with the backend ${flavour} gives what deploy/${flavour} installs`, () => {
    const applied = unmarked(desired({ bgpBackend: flavour }))
    const before = manifest('operator')
    const installed = new Map([...before, ...applied].map(object => [nameOf(object), object]))
    for (const object of manifest(flavour)) {
      const { metadata, ...rest } = installed.get(nameOf(object)) ?? assert.fail(`${nameOf(object)} is missing`)
      assert.deepEqual({ ...rest, metadata: { ...metadata, labels: metadata.labels ?? {} } }, withLabels(object))
    }
    const known = new Set(manifest(flavour).map(nameOf))
    assert.deepEqual(
      applied.map(nameOf).filter(name => !known.has(name)),
      [],
    )
  })

const withLabels = (object: KubeObject) => ({
  ...object,
  metadata: { ...object.metadata, labels: object.metadata.labels ?? {} },
})

test('with high availability, speakers get the class and the request of deploy/speaker-priority', () => {
  const spec = { highAvailability: true }
  const workloads = desired(spec).map(object => withPriority(object, spec, { running: [], mayAdd: true }))
  const patch = parse(readFileSync('deploy/speaker-priority/speaker.yaml', 'utf8'))
  const [container] = patch.spec.template.spec.containers
  // The rest of its resources only removes those of the flavour.
  container.resources = { requests: { cpu: container.resources.requests.cpu } }
  assert.partialDeepStrictEqual(
    workloads.find(object => nameOf(object) === nameOf(patch)),
    patch,
  )
})

for (const [component, before, field] of [
  ['fast-endpoint-removal', {}, 'fastEndpointRemoval'],
  ['remove-backend-endpoints', { fastEndpointRemoval: true }, 'removeBackendEndpoints'],
] as const)
  test(`${field} adds the binding of deploy/${component}, whose role the operator brings`, () => {
    const binding = parse(readFileSync(`deploy/${component}/binding.yaml`, 'utf8'))
    const objects = unmarked(desired({ ...before, [field]: true }))
    const position = Object.keys(before).length // bindings come first
    assert.deepEqual(objects.splice(position, 1), [binding])
    assert.deepEqual(objects.map(nameOf), desired(before).map(nameOf))
    const installed = manifest('operator').map(nameOf)
    assert.ok(installed.includes(`ClusterRole ${binding.roleRef.name}`))
    assert.ok(!installed.includes(nameOf(binding)))
  })

test('a frr-k8s that was installed apart is found, and no other one is installed', () => {
  const frrk8sConfig = { namespace: 'bgp', secretPassthrough: true }
  const spec: MetalLBSpec = { bgpBackend: 'frr-k8s-external', frrk8sConfig }
  assert.deepEqual(desired(spec).map(nameOf), desired({}).map(nameOf))
  const { env = [], args = [] } = containerOf('DaemonSet speaker', 'speaker', spec)
  const value = (name: string) => env.find(variable => variable.name === name)?.value
  assert.deepEqual([value('METALLB_BGP_TYPE'), value('FRRK8S_NAMESPACE')], ['frr-k8s', 'bgp'])
  assert.ok(args.includes('--frrk8s-secret-passthrough=true'))
})

test('the log level, the load balancer class and TLS reach all processes that have them', () => {
  const spec: MetalLBSpec = { bgpBackend: 'frr-k8s', logLevel: 'debug', loadBalancerClass: 'example.com/metal' }
  const tls = { 'tls-min-version': 'VersionTLS12', 'tls-cipher-suites': '' }
  for (const [workload, container] of [
    ['Deployment controller', 'controller'],
    ['DaemonSet speaker', 'speaker'],
  ] as const)
    assert.deepEqual(containerOf(workload, container, spec, { tls }).args, [
      '--port=9120',
      '--log-level=debug',
      '--lb-class=example.com/metal',
      '--tls-min-version=VersionTLS12',
    ])
  assert.ok(containerOf('DaemonSet frr-k8s-daemon', 'controller', spec).args?.includes('--log-level=debug'))
})

test('the gratuitous ARP interval reaches the speaker', () => {
  const { args } = containerOf('DaemonSet speaker', 'speaker', { speakerGratuitousARPInterval: '1m' })
  assert.ok(args?.includes('--gratuitous-arp-interval=1m'))
})

test('Pods run on the nodes, with the tolerations, resources and classes that the resource names', () => {
  const toleration = { key: 'edge', operator: 'Exists' }
  const resources = { limits: { memory: '256Mi' } }
  const affinity = { nodeAffinity: {} }
  const spec: MetalLBSpec = {
    bgpBackend: 'frr-k8s',
    nodeSelector: { edge: 'true' },
    speakerTolerations: [toleration],
    speakerConfig: { resources, priorityClassName: 'system-node-critical', annotations: { a: 'b' } },
    controllerNodeSelector: { infra: 'true' },
    controllerTolerations: [toleration],
    controllerConfig: { affinity, runtimeClassName: 'gvisor' },
  }
  const os = { 'kubernetes.io/os': 'linux' }
  const speaker = podsOf('DaemonSet speaker', spec)
  assert.deepEqual(speaker.spec.nodeSelector, { ...os, edge: 'true' })
  assert.equal(speaker.spec.tolerations?.length, 3, 'those of control plane nodes stay')
  assert.deepEqual(
    [speaker.spec.containers[0]!.resources, speaker.spec.priorityClassName],
    [resources, 'system-node-critical'],
  )
  assert.equal(speaker.metadata.annotations?.a, 'b')
  const frrK8s = podsOf('DaemonSet frr-k8s-daemon', spec)
  assert.deepEqual(frrK8s.spec.nodeSelector, { edge: 'true' }) // Linux by affinity
  const withAffinity = podsOf('DaemonSet frr-k8s-daemon', { ...spec, speakerConfig: { affinity } }).spec
  assert.deepEqual([withAffinity.affinity, withAffinity.nodeSelector], [affinity, { ...os, edge: 'true' }])
  assert.deepEqual([frrK8s.spec.priorityClassName, frrK8s.metadata.annotations?.a], ['system-node-critical', 'b'])
  const controller = podsOf('Deployment controller', spec).spec
  assert.deepEqual(controller.nodeSelector, { ...os, infra: 'true' })
  assert.deepEqual([controller.tolerations, controller.affinity], [[toleration], affinity])
  assert.equal(controller.runtimeClassName, 'gvisor')
})

test('the operator replaces every image of the manifests, also in a registry with a port', () => {
  const images = [
    'placeholder.invalid/metallb-ts/controller',
    'placeholder.invalid/metallb-ts/speaker',
    'quay.io/frrouting/frr',
    'quay.io/metallb/frr-k8s',
  ]
  const settings = { images: Object.fromEntries(images.map(name => [name, `registry.example:5000/${name}:1`])) }
  for (const bgpBackend of ['native', 'frr', 'frr-k8s'] as const) {
    const used = desired({ bgpBackend }, settings).flatMap(object => {
      const { spec } = object as Partial<DeploymentResource>
      const { containers = [], initContainers = [] } = spec?.template?.spec ?? {}
      return [...containers, ...initContainers].map(({ image }) => image)
    })
    assert.deepEqual(
      used.filter(image => !/^registry\.example:5000\/[^:]*:1$/.test(image)),
      [],
    )
  }
})

test('in another namespace the webhooks are called there', () => {
  const objects = desired({}, { namespace: 'lb' })
  assert.ok(objects.every(({ metadata }) => metadata.namespace === undefined || metadata.namespace === 'lb'))
  const { webhooks } = objects.find(({ kind }) => kind === 'ValidatingWebhookConfiguration') as KubeObject & {
    webhooks: { clientConfig: { service: { namespace: string; name: string } } }[]
  }
  for (const { clientConfig } of webhooks)
    assert.deepEqual([clientConfig.service.namespace, clientConfig.service.name], ['lb', 'metallb-webhook-service'])
})

test('in a change to frr-k8s mode, frr-k8s keeps away from the old speakers, and is not replaced afterwards', () => {
  const daemonSetsOf = (bgpBackend: MetalLBSpec['bgpBackend'], running: DaemonSetResource[]) =>
    desired({ bgpBackend })
      .filter(({ kind }) => kind === 'DaemonSet')
      .map(object => withModeChange(object, running) as DaemonSetResource)
  const avoided = ({ spec }: DaemonSetResource) =>
    spec.template.spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  const old = daemonSetsOf('frr', [])[0]!
  const annotations = { 'deprecated.daemonset.template.generation': '2' }
  const changed = daemonSetsOf('frr-k8s', [{ ...old, metadata: { ...old.metadata, annotations } }])
  assert.deepEqual(changed.map(nameOf), ['DaemonSet frr-k8s-daemon', 'DaemonSet speaker'])
  const labelSelector = {
    matchLabels: { app: 'metallb', component: 'speaker' },
    matchExpressions: [{ key: 'pod-template-generation', operator: 'In', values: ['1', '2'] }],
  }
  assert.deepEqual(changed.map(avoided), [[{ topologyKey: 'kubernetes.io/hostname', labelSelector }], undefined])
  assert.deepEqual(daemonSetsOf('frr-k8s', changed), changed)
  const [frrK8s, speaker] = changed as [DaemonSetResource, DaemonSetResource]
  const installedAgain = { ...speaker, metadata: { ...speaker.metadata, creationTimestamp: '2026-01-01T00:00:00Z' } }
  for (const running of [[], [frrK8s], [frrK8s, installedAgain]])
    assert.deepEqual(daemonSetsOf('frr-k8s', running).map(avoided), [undefined, undefined])
})
