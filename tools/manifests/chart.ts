/** Renders the chart with the names and labels of upstream's manifests, which are not those of upstream's chart. */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { parseAllDocuments } from 'yaml'
import { PATH } from '../../test/programs.ts'

export type Fields = Record<string, unknown>

export interface Rendered extends Fields {
  kind: string
  metadata: { name: string; namespace?: string }
}

const CHART = join(import.meta.dirname, '../../deploy/helm/metallb')
const NAMESPACE = 'metallb-system'
/** Stands for the name of the release, with which the chart begins most names. */
const PREFIX = 'name-of-release'

/** Where the manifests differ from the defaults of the chart. */
const VALUES = [
  `fullnameOverride=${PREFIX}`,
  'frrk8s.enabled=false',
  'crds.enabled=false',
  'controller.readinessProbe.initialDelaySeconds=null',
  'controller.readinessProbe.periodSeconds=5',
  'controller.readinessProbe.timeoutSeconds=5',
  'speaker.readinessProbe.initialDelaySeconds=null',
  'prometheus.scrapeAnnotations=true',
  // The Prometheus of kube-prometheus.
  'prometheus.serviceAccount=prometheus-k8s',
  'prometheus.namespace=monitoring',
  'prometheus.serviceMonitor.jobLabel=component',
  'prometheus.serviceMonitor.interval=30s',
  'prometheus.podMonitor.jobLabel=component',
  'prometheus.podMonitor.interval=30s',
]

/** Texts that differ by more than the prefix. */
const RENAMED = new Map([
  [`${PREFIX}-prometheus`, 'prometheus-k8s'],
  ['metallb-frr-k8s-frr-startup', 'frr-k8s-frr-startup'],
  ['bgppeervalidationwebhook.metallb.io', 'bgppeersvalidationwebhook.metallb.io'],
  ['app.kubernetes.io/name=metallb,app.kubernetes.io/component=speaker', 'app=metallb,component=speaker'],
])

/** The objects of these templates. `values` are as for `helm --set`. */
export function render(templates: readonly string[], values: readonly string[] = []): Rendered[] {
  const args = [
    'template',
    'metallb',
    CHART,
    `--namespace=${NAMESPACE}`,
    ...[...VALUES, ...values].map(value => `--set=${value}`),
    ...templates.map(template => `--show-only=${template}`),
  ]
  const text = execFileSync('helm', args, { encoding: 'utf8', env: { ...process.env, PATH } })
  return parseAllDocuments(text)
    .map(document => JSON.parse(JSON.stringify(document), asInManifests))
    .filter(object => object !== null)
}

/** `JSON.parse` calls it for every value, the innermost first. */
function asInManifests(key: string, value: unknown): unknown {
  if (typeof value === 'string') return RENAMED.get(value) ?? value.replace(new RegExp(`^${PREFIX}[-:]`), '')
  if (!isFields(value)) return value
  if (key === 'resources' && Object.keys(value).length === 0) return undefined
  if ('app.kubernetes.io/name' in value) return labelsOf(value)
  if (value.kind === 'ClusterRole' || value.kind === 'ClusterRoleBinding') {
    const named = isFields(value.metadata) ? value.metadata : value // an object, or a reference to it
    named.name = `${NAMESPACE}:${named.name}`
  }
  return value
}

function labelsOf(labels: Fields): Fields {
  const others = Object.entries(labels).filter(([name]) => !/^(app\.kubernetes\.io|helm\.sh)\//.test(name))
  const component = labels['app.kubernetes.io/component']
  return Object.fromEntries([['app', labels['app.kubernetes.io/name']], ['component', component], ...others])
}

export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
