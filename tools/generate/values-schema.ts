// Writes deploy/helm/metallb/values.schema.json: the types of the chart's values, and files/values.json: their names,
// for the chart's notes. With --check it writes nothing and fails where a file differs.
import { readFileSync, writeFileSync } from 'node:fs'
import { controllerFlags } from '../../src/apps/controller/flags.ts'
import type { FlagSpecs } from '../../src/apps/flags.ts'
import { speakerFlags } from '../../src/apps/speaker/flags.ts'
import { alertsOf, KUSTOMIZE } from '../monitoring/alerts.ts'

type Schema = Readonly<Record<string, unknown>>

const text = { type: 'string' }
const flag = { type: 'boolean' }
const count = { type: 'integer', minimum: 0 }
const port = { type: 'integer', minimum: 1, maximum: 65535 }
/** Anything that Kubernetes takes: it checks that itself. */
const any = { type: 'object' }
const list = { type: 'array', items: any }
const texts = { type: 'object', additionalProperties: { type: ['string', 'number', 'boolean'] } }
const oneOf = (...values: (string | null)[]) => ({ enum: values })
const orNone = ({ type, ...more }: Schema) => ({ type: [type, 'null'], ...more })
const record = (properties: Record<string, Schema>, more: Schema = {}) => ({ type: 'object', properties, ...more })

/** These have values of their own, or the chart knows them. */
const SET_BY_CHART = new Set([
  'port',
  'namespace',
  'log-level',
  'pod-name',
  'health-probe-port',
  'lb-class',
  'kubeconfig',
  'tls-min-version',
  'tls-cipher-suites',
  'tls-curve-preferences',
  'metrics-cert-dir',
  'ml-secret-name',
  'deployment',
  'cert-dir',
  'cert-service-name',
  'webhook-secret',
  'webhook-mode',
  'webhook-port',
  'node-name',
  'host',
  'ml-bindaddr',
  'ml-bindport',
  'ml-labels',
  'ml-secret-key-path',
  'ml-wan-config',
  'ignore-exclude-lb',
  'bgp-debounce-timeout',
  'frrk8s-namespace',
  'frrk8s-secret-passthrough',
  'fast-endpoint-removal',
  'remove-backend-endpoints',
])

const FLAG_TYPES = { string: 'string', int: 'integer', bool: 'boolean' }

const WIDER_TYPES: Readonly<Record<string, readonly string[]>> = {
  // It takes `60s` and `60`, which YAML reads as a number.
  'gratuitous-arp-interval': ['string', 'integer'],
  // Only null removes a stored value in an upgrade, and Helm may then store that null.
  'failure-detection-time': ['string', 'null'],
}

function flags(specs: FlagSpecs): Schema {
  const own = Object.entries(specs).filter(([name]) => !SET_BY_CHART.has(name))
  const properties = own.map(([name, { type, help }]) => [
    name,
    { type: WIDER_TYPES[name] ?? FLAG_TYPES[type], description: help },
  ])
  return record(Object.fromEntries(properties), { additionalProperties: false })
}

const image = record({
  registry: orNone(text),
  repository: text,
  tag: orNone(text),
  pullPolicy: oneOf('Always', 'IfNotPresent', 'Never', null),
})
const probe = record({
  enabled: flag,
  port: orNone(port),
  failureThreshold: count,
  initialDelaySeconds: count,
  periodSeconds: count,
  successThreshold: count,
  timeoutSeconds: count,
})
const imagePullSecrets = { type: 'array', items: record({ name: text }, { required: ['name'] }) }

/** What controller, speaker and frr-k8s have. */
const workload = {
  logLevel: oneOf('all', 'debug', 'info', 'warn', 'error', 'none', null),
  image,
  livenessProbe: probe,
  readinessProbe: probe,
  resources: any,
  affinity: any,
  tolerations: list,
  serviceAccount: record({ create: flag, name: text, annotations: texts }),
  priorityClassName: text,
  runtimeClassName: text,
  nodeSelector: texts,
  podAnnotations: texts,
  labels: texts,
}
const daemon = {
  ...workload,
  enabled: flag,
  command: orNone(text),
  terminationGracePeriodSeconds: count,
  revisionHistoryLimit: orNone(count),
  extraContainers: list,
  securityContext: any,
}
const frr = { image, resources: any, tiniPath: text, dockerStartPath: text, securityContext: any }
const resources = record({ resources: any })

const interval = { type: ['string', 'integer', 'null'], pattern: '^([0-9]+(ms|[smhdwy]))+$' }
const monitor = { enabled: flag, jobLabel: text, interval, metricRelabelings: list, relabelings: list }
const target = { additionalLabels: texts, annotations: texts, tlsConfig: any }
const prometheus = { scrapeAnnotations: flag, rbacPrometheus: flag, serviceAccount: text, namespace: text }
const tls = { cipherSuites: text, curvePreferences: text, minVersion: oneOf('', 'VersionTLS12', 'VersionTLS13') }
const alert = record({ enabled: flag, labels: texts, excludePools: text })
const threshold = record(
  { percent: { type: 'integer', minimum: 0, maximum: 100 }, labels: texts },
  { required: ['percent'] },
)
const names = { nameOverride: text, fullnameOverride: text }
const crds = { enabled: flag, validationFailurePolicy: oneOf('Fail', 'Ignore') }

const frrK8s = record({
  imagePullSecrets,
  ...names,
  rbac: record({ create: flag }),
  crds: record(crds),
  tls: record({ ...tls, metricsTLSSecret: text }),
  prometheus: record({ ...prometheus, secureMetricsPort: port, serviceMonitor: record({ ...monitor, ...target }) }),
  frrk8s: record({
    ...workload,
    tolerateMaster: flag,
    updateStrategy: any,
    webhookPort: port,
    startupProbe: probe,
    alwaysBlock: text,
    disableCertRotation: flag,
    restartOnRotatorSecretRefresh: flag,
    bgpDebounceTimeout: orNone(count),
    frr: record({ ...frr, secureMetricsPort: port, acceptIncomingBGPConnections: flag }),
    reloader: resources,
    frrMetrics: resources,
    frrStatus: record({ resources: any, pollInterval: text }),
    initContainers: record({
      cpFrrFiles: resources,
      cpReloader: resources,
      cpMetrics: resources,
      cpFrrStatus: resources,
    }),
  }),
})

const entry = orNone(record({ labels: texts, annotations: texts, spec: any }, { additionalProperties: false }))
/** Objects by name. The chart's Job checks `spec`, and puts the name into a label. */
const entries = orNone({ type: 'object', propertyNames: { maxLength: 63 }, additionalProperties: entry })
/** False removes the advertisement that `addresses` makes. */
const defaultAdvertisement = { ...entry, type: [...entry.type, 'boolean'], not: { const: true } }
const configuration = record(
  {
    ipAddressPools: entries,
    l2Advertisements: { ...entries, patternProperties: { '^default$': defaultAdvertisement } },
    bgpAdvertisements: entries,
    bgpPeers: entries,
    bfdProfiles: entries,
    communities: entries,
  },
  { additionalProperties: false },
)

const schema = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  $comment: 'Written by tools/generate/values-schema.ts; change it there.',
  ...record({
    global: record({ imageRegistry: orNone(text) }),
    imagePullSecrets,
    ...names,
    highAvailability: flag,
    addresses: orNone({ type: 'array', items: text }),
    configuration,
    acceptLoss: text,
    loadBalancerClass: text,
    allowDowngrade: flag,
    allowUpgradeFrom: text,
    rbac: record({ create: flag }),
    tls: record({ ...tls, controllerMetricsTLSSecret: text, speakerMetricsTLSSecret: text }),
    prometheus: record({
      ...prometheus,
      metricsPort: port,
      podMonitor: record({ ...monitor, ...target }),
      serviceMonitor: record({ ...monitor, speaker: record(target), controller: record(target) }),
      dashboards: record({ enabled: flag, namespace: text, labels: texts, annotations: texts }),
      prometheusRule: record({
        enabled: flag,
        additionalLabels: texts,
        annotations: texts,
        extraAlerts: list,
        ...Object.fromEntries(alertsOf(KUSTOMIZE).map(({ key }) => [key, alert])),
        addressPoolUsage: record({
          enabled: flag,
          excludePools: text,
          thresholds: { type: 'array', items: threshold },
        }),
      }),
    }),
    controller: record({
      ...daemon,
      replicas: orNone(count),
      strategy: orNone(any),
      flags: flags(controllerFlags),
      webhookMode: oneOf('enabled', 'disabled', 'onlywebhook', null),
    }),
    speaker: record({
      ...daemon,
      updateStrategy: any,
      flags: flags(speakerFlags),
      startupProbe: probe,
      secretName: orNone(text),
      tolerateMaster: flag,
      prioritize: orNone(flag),
      ignoreExcludeLB: flag,
      wanConfig: orNone(flag),
      bgpDebounceTimeout: orNone(count),
      gratuitousARPInterval: { type: ['integer', 'string', 'null'], minimum: 0 },
      memberlist: record({ enabled: flag, mlBindPort: port, mlBindAddrOverride: text, mlSecretKeyPath: text }),
      excludeInterfaces: record({ enabled: flag }),
      capabilities: { type: 'array', items: text },
      frr: record({ ...frr, enabled: flag, metricsPort: port }),
      reloader: resources,
      frrMetrics: resources,
      initContainers: record({ cpFrrFiles: resources, cpReloader: resources, cpMetrics: resources }),
    }),
    returnPath: record({
      enabled: flag,
      markMask: { ...text, pattern: '^0x[0-9a-fA-F]{1,8}$' },
      firstTable: count,
      rulePriority: count,
      metricsPort: port,
      probePort: port,
      resources: any,
    }),
    avoidDeadNodes: record({ enabled: orNone(flag), port }),
    ping: record({ enabled: flag }),
    keepConnections: record({ enabled: orNone(flag), port }),
    fastEndpointRemoval: record({ enabled: orNone(flag), backends: orNone(flag) }),
    crds: record({ ...crds, keep: flag }),
    frrk8s: record({ enabled: flag, standby: flag, external: flag, namespace: text, secretPassthrough: flag }),
    'frr-k8s': frrK8s,
    networkpolicies: record({ enabled: flag, defaultDeny: flag, apiPort: port }),
  }),
}

/** The paths of the values that hold no further ones. */
function pathsOf({ properties }: Schema, path: readonly string[] = []): string[] {
  if (properties === undefined) return [path.join('.')]
  return Object.entries(properties as Record<string, Schema>).flatMap(([key, inner]) => pathsOf(inner, [...path, key]))
}

for (const [name, content] of Object.entries({ 'values.schema.json': schema, 'files/values.json': pathsOf(schema) })) {
  const file = new URL(`../../deploy/helm/metallb/${name}`, import.meta.url)
  const wanted = `${JSON.stringify(content, null, 1)}\n`
  if (!process.argv.includes('--check')) writeFileSync(file, wanted)
  else if (readFileSync(file, 'utf8') !== wanted) {
    console.error(`deploy/helm/metallb/${name} differs: run npm run generate -- values-schema`)
    process.exitCode = 1
  }
}
