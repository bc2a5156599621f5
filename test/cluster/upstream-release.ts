/** Upstream's installations: its manifest, and a chart with the names and immutable fields of its chart 0.16. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse, parseAllDocuments } from 'yaml'
import { crds } from '../../src/api/crds.ts'
import { frrK8sCrds } from '../../src/api/frr-k8s-crds.ts'

type Fields = Readonly<Record<string, unknown>>

const NAMESPACE = 'metallb-system'
const RBAC = 'rbac.authorization.k8s.io'

const object = (apiVersion: string, kind: string, name: string, content: Fields = {}): Fields => {
  const isGlobal = /^(Cluster|Validating)/.test(kind)
  return { apiVersion, kind, metadata: { name, ...(!isGlobal && { namespace: NAMESPACE }) }, ...content }
}

function workload(kind: 'Deployment' | 'DaemonSet', name: string, container: string, matchLabels: Fields): Fields {
  const template = {
    metadata: { labels: matchLabels },
    spec: { containers: [{ name: container, image: `quay.io/metallb/${container}:v0.16.1` }] },
  }
  return object('apps/v1', kind, name, { spec: { selector: { matchLabels }, template } })
}

const labels = (name: string, component: string) => ({
  'app.kubernetes.io/name': name,
  'app.kubernetes.io/instance': 'metallb',
  'app.kubernetes.io/component': component,
})

function role(kind: 'Role' | 'ClusterRole', name: string, ...accounts: string[]): Fields[] {
  const subjects = accounts.map(account => ({ kind: 'ServiceAccount', name: account, namespace: NAMESPACE }))
  const rules = [{ apiGroups: [''], resources: ['secrets'], verbs: ['get'] }]
  return [
    object(`${RBAC}/v1`, kind, name, { rules }),
    object(`${RBAC}/v1`, `${kind}Binding`, name, { subjects, roleRef: { apiGroup: RBAC, kind, name } }),
  ]
}

function webhook(name: string, service: string, selector: Fields, group: string, resource: string): Fields[] {
  const path = `/validate-${group.replaceAll('.', '-')}-v1beta1-${resource.slice(0, -1)}`
  const hook = {
    name: `${resource.slice(0, -1)}validationwebhook.metallb.io`,
    admissionReviewVersions: ['v1'],
    clientConfig: { service: { name: service, namespace: NAMESPACE, path } },
    failurePolicy: 'Ignore',
    rules: [{ apiGroups: [group], apiVersions: ['v1beta1'], operations: ['CREATE'], resources: [resource] }],
    sideEffects: 'None',
  }
  return [
    object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', name, { webhooks: [hook] }),
    object('v1', 'Service', service, { spec: { selector, ports: [{ port: 443, targetPort: 9443 }] } }),
  ]
}

const controller = labels('metallb', 'controller')
const cleaner = { 'app.kubernetes.io/component': 'statuscleaner' }
const ACCOUNTS = ['metallb-controller', 'metallb-speaker', 'metallb-frr-k8s-controller']

const OBJECTS: readonly Fields[] = [
  ...ACCOUNTS.map(name => object('v1', 'ServiceAccount', name)),
  ...role('ClusterRole', 'metallb:controller', 'metallb-controller'),
  ...role('ClusterRole', 'metallb:speaker', 'metallb-speaker'),
  ...role('Role', 'metallb-controller', 'metallb-controller'),
  ...role('Role', 'metallb-pod-lister', 'metallb-controller', 'metallb-speaker'),
  ...role('ClusterRole', 'metallb-frr-k8s-controller', 'metallb-frr-k8s-controller'),
  ...role('Role', 'metallb-frr-k8s-controller', 'metallb-frr-k8s-controller'),
  workload('Deployment', 'metallb-controller', 'controller', controller),
  workload('DaemonSet', 'metallb-speaker', 'speaker', labels('metallb', 'speaker')),
  workload('DaemonSet', 'metallb-frr-k8s', 'frr-k8s', labels('frr-k8s', 'frr-k8s')),
  workload('Deployment', 'metallb-frr-k8s-statuscleaner', 'frr-k8s', cleaner),
  object('v1', 'ConfigMap', 'metallb-excludel2', { data: { 'excludel2.yaml': 'announcedInterfacesToExclude: []' } }),
  object('v1', 'ConfigMap', 'metallb-frr-k8s-frr-startup', { data: { daemons: 'bgpd=yes' } }),
  object('v1', 'Secret', 'metallb-webhook-cert'),
  object('v1', 'Secret', 'frr-k8s-webhook-server-cert'),
  ...webhook('metallb-webhook-configuration', 'metallb-webhook-service', controller, 'metallb.io', 'ipaddresspools'),
  ...webhook(
    'frr-k8s-validating-webhook-configuration',
    'frr-k8s-webhook-service',
    cleaner,
    'frrk8s.metallb.io',
    'frrconfigurations',
  ),
  ...[...crds, ...frrK8sCrds].map(crd => ({ ...crd })),
]

const OURS = ['replicas', 'flags', 'terminationGracePeriodSeconds', 'capabilities', 'keep']

/** The values of upstream's chart: ours without those that it lacks, and its images. */
function values(): Fields {
  const theirs = (fields: Fields) => Object.fromEntries(Object.entries(fields).filter(([name]) => !OURS.includes(name)))
  const { controller, speaker, crds, ...others } = parse(readFileSync('deploy/helm/metallb/values.yaml', 'utf8'))
  return {
    ...{ ...others, crds: theirs(crds) },
    controller: { ...theirs(controller), image: { repository: 'quay.io/metallb/controller' } },
    speaker: { ...theirs(speaker), image: { repository: 'quay.io/metallb/speaker' } },
  }
}

/** Writes the chart to the directory. */
export function writeUpstreamChart(directory: string, objects = OBJECTS): void {
  mkdirSync(join(directory, 'templates'), { recursive: true })
  const chart = { apiVersion: 'v2', name: 'metallb', version: '0.16.1', appVersion: 'v0.16.1' }
  writeFileSync(join(directory, 'Chart.yaml'), JSON.stringify(chart))
  writeFileSync(join(directory, 'values.yaml'), JSON.stringify(values()))
  const text = objects.map(object => JSON.stringify(object)).join('\n---\n')
  writeFileSync(join(directory, 'templates/objects.yaml'), text)
}

/** Upstream's metallb-native.yaml with our images. Undefined if the folder UPSTREAM_MANIFESTS does not have it. */
export function upstreamManifest(): string | undefined {
  const file = join(process.env.UPSTREAM_MANIFESTS ?? '.', 'metallb-native.yaml')
  if (!existsSync(file)) return undefined
  return readFileSync(file, 'utf8').replaceAll(/image: \S+\/(\w+):\S+/g, 'image: metallb-ts/$1:upstream')
}

/** The objects of upstream's manifest, with the names and labels that its chart gives to Pods, accounts and Secrets. */
export function withNamesOfChart(manifest: string): Fields[] {
  const rename = (key: string, value: unknown) => {
    const { component, image, name } = (value ?? {}) as Fields
    if (typeof component === 'string') return labels('metallb', component)
    if (typeof image === 'string') return { ...(value as Fields), name: String(name).replace('metallb-', '') }
    if (value === 'app=metallb,component=speaker')
      return 'app.kubernetes.io/name=metallb,app.kubernetes.io/component=speaker'
    const isName = key !== 'component' && ['controller', 'speaker', 'memberlist'].includes(value as string)
    return isName ? `metallb-${value}` : value
  }
  return parseAllDocuments(manifest)
    .map(document => JSON.parse(JSON.stringify(document), rename))
    .filter(({ kind }) => kind !== 'Namespace')
}
