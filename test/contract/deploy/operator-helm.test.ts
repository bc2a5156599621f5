/** What a user can say in a MetalLB resource and in the values of the chart changes the same fields of the Pods. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { MetalLBSpec } from '../../../src/api/index.ts'
import { readFlavours } from '../../../src/apps/operator/flavours.ts'
import { desiredObjects } from '../../../src/control/operator/index.ts'
import { MAX_PAUSE_MS } from '../../../src/core/announcement/index.ts'
import { helmMissing, linesOf, merged, render, type Values } from '../../framework/deploy/helm.ts'
import type { Manifest } from '../../framework/deploy/manifests.ts'

const flavours = readFlavours()
const tolerations = [{ key: 'edge', operator: 'Exists' }]
const resources = { limits: { memory: '256Mi' } }
const affinity = { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [] } }
const pods = { resources, priorityClassName: 'system-node-critical', runtimeClassName: 'gvisor' }
const annotations = { 'example.com/team': 'network' }

interface Wish {
  readonly spec: MetalLBSpec
  readonly values: Values
  readonly tls?: Readonly<Record<string, string>>
}

const WISHES: Readonly<Record<string, Wish>> = {
  'log level': {
    spec: { logLevel: 'debug' },
    values: { controller: { logLevel: 'debug' }, speaker: { logLevel: 'debug' } },
  },
  'load balancer class': {
    spec: { loadBalancerClass: 'example.com/metal' },
    values: { loadBalancerClass: 'example.com/metal' },
  },
  'fast endpoint removal': {
    spec: { fastEndpointRemoval: true },
    values: { fastEndpointRemoval: { enabled: true } },
  },
  'back ends of routes': {
    spec: { fastEndpointRemoval: true, removeBackendEndpoints: true },
    values: { fastEndpointRemoval: { enabled: true, backends: true } },
  },
  'no fail-back': {
    spec: { noFailBack: true },
    values: { controller: { flags: { 'no-fail-back': true } } },
  },
  'pull secrets': {
    spec: { imagePullSecrets: [{ name: 'login' }] },
    values: { imagePullSecrets: [{ name: 'login' }] },
  },
  TLS: { spec: {}, values: { tls: { minVersion: 'VersionTLS12' } }, tls: { 'tls-min-version': 'VersionTLS12' } },
  'nodes of the speakers': {
    spec: { nodeSelector: { edge: 'true' }, speakerTolerations: tolerations },
    values: { speaker: { nodeSelector: { edge: 'true' }, tolerations } },
  },
  'nodes of the controller': {
    spec: { controllerNodeSelector: { infra: 'true' }, controllerTolerations: tolerations },
    values: { controller: { nodeSelector: { infra: 'true' }, tolerations } },
  },
  'Pods of the speakers': {
    spec: { speakerConfig: { ...pods, affinity, annotations } },
    values: { speaker: { ...pods, affinity, podAnnotations: annotations } },
  },
  'Pods of the controller': {
    spec: { controllerConfig: { ...pods, annotations } },
    values: { controller: { ...pods, podAnnotations: annotations } },
  },
}

/** The chart puts the name of the release before the names of the workloads. */
const podLines = (objects: readonly Manifest[]) => {
  const workloads = objects.filter(({ kind }) => kind === 'Deployment' || kind === 'DaemonSet')
  return new Set([...linesOf(workloads)].map(line => line.replace(' metallb-', ' ')))
}
const added = (before: ReadonlySet<string>, after: ReadonlySet<string>) =>
  [...after].filter(line => !before.has(line)).sort()

function operatorLines({ spec, tls = {} }: Omit<Wish, 'values'>): Set<string> {
  const settings = { namespace: 'metallb-system', images: {}, frrK8sNamespace: 'frr-k8s-system', tls }
  return podLines(desiredObjects(spec, flavours, { ...settings, bgpBackend: 'native' }) as unknown as Manifest[])
}

const NATIVE = { frrk8s: { enabled: false }, crds: { enabled: false } }

for (const [name, { values, ...wish }] of Object.entries(WISHES))
  test(`${name}: the operator and the chart do the same`, { skip: helmMissing() }, async () => {
    const changes = added(operatorLines({ spec: {} }), operatorLines(wish))
    assert.ok(changes.length > 0)
    const [before, after] = await Promise.all([render(NATIVE), render(merged(NATIVE, values))])
    assert.deepEqual(changes, added(podLines(before), podLines(after)))
  })

for (const spec of [
  { avoidDeadNodes: true },
  { ping: true },
  { keepConnections: true },
  { returnPath: true },
  { keepConnections: true, returnPath: true },
])
  test(`${Object.keys(spec)}: both set the same flags and nodes`, { skip: helmMissing() }, async () => {
    const nodeSelector = { edge: 'true' }
    const options = Object.fromEntries(Object.keys(spec).map(name => [name, { enabled: true }]))
    const chart = await render({ ...NATIVE, ...options, loadBalancerClass: 'a/b', speaker: { nodeSelector } })
    const settings = (lines: Set<string>) =>
      [...lines].filter(line => /--(avoid-|ping|keep-|return-|lb-)|edge/.test(line)).sort()
    const ofOperator = settings(operatorLines({ spec: { ...spec, nodeSelector, loadBalancerClass: 'a/b' } }))
    assert.match(ofOperator.join(), /DaemonSet return-path/)
    assert.deepEqual(ofOperator, settings(podLines(chart)))
  })

const EXCEPTIONS: [spec: MetalLBSpec, values: Values, flags: number][] = [
  [{}, {}, 7],
  [
    { keepConnections: false, noFailBack: false },
    { keepConnections: { enabled: false }, controller: { flags: { 'no-fail-back': false } } },
    4,
  ],
  [
    { avoidDeadNodes: false, removeBackendEndpoints: false },
    { avoidDeadNodes: { enabled: false }, fastEndpointRemoval: { backends: false } },
    4,
  ],
  [{ fastEndpointRemoval: false }, { fastEndpointRemoval: { enabled: false } }, 5],
]
for (const [spec, values, count] of EXCEPTIONS)
  test(`highAvailability without [${Object.keys(spec)}]: the flags are equal`, {
    skip: helmMissing(),
  }, async () => {
    const flags = (lines: Set<string>) => [...lines].filter(line => /--.*=(true|794[89])$/.test(line)).sort()
    const ofOperator = flags(operatorLines({ spec: { highAvailability: true, ...spec } }))
    assert.equal(ofOperator.length, count)
    assert.deepEqual(flags(podLines(await render({ ...NATIVE, highAvailability: true, ...values }))), ofOperator)
  })

const ON = { enabled: true }
/** Endpoints and addresses leave a silent node after the same time. */
const PAUSE = `${MAX_PAUSE_MS / 1000}s`
const DELAYS: Record<string, [spec: MetalLBSpec, values: Values, delays: string[]]> = {
  'high availability': [{ highAvailability: true }, { highAvailability: true }, ['4s']],
  'its options one by one': [
    { keepConnections: true, avoidDeadNodes: true, fastEndpointRemoval: true },
    { keepConnections: ON, avoidDeadNodes: ON, fastEndpointRemoval: ON },
    [PAUSE],
  ],
  "the user's setting": [
    { highAvailability: true, endpointRemovalDelay: '0s' },
    { highAvailability: true, controller: { flags: { 'endpoint-removal-delay': '0s' } } },
    ['0s'],
  ],
  'high availability without it, for the UDP flows': [
    { highAvailability: true, fastEndpointRemoval: false },
    { highAvailability: true, fastEndpointRemoval: { enabled: false } },
    [PAUSE],
  ],
  'fast endpoint removal alone': [{ fastEndpointRemoval: true }, { fastEndpointRemoval: ON }, []],
}
for (const [name, [spec, values, expected]] of Object.entries(DELAYS))
  test(`the delay of endpoint removal with ${name}`, { skip: helmMissing() }, async () => {
    const delays = (lines: Set<string>) => [...lines].flatMap(line => /removal-delay=(.*)/.exec(line)?.[1] ?? [])
    assert.deepEqual(delays(operatorLines({ spec })), expected)
    assert.deepEqual(delays(podLines(await render({ ...NATIVE, ...values }))), expected)
  })
