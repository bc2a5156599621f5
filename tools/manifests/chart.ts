/** Renders the chart with the names and labels of upstream's manifests, which are not those of upstream's chart. */

import { type Fields, isFields } from '../../src/core/collections/fields.ts'
import { helmTemplate, NAMESPACE, type Rendered } from './helm.ts'

/** Stands for the name of the release, with which the chart begins most names. */
const PREFIX = 'name-of-release'

/** Where the manifests differ from the defaults of the chart. */
const VALUES = [
  `fullnameOverride=${PREFIX}`,
  'frrk8s.enabled=false',
  'crds.enabled=false',
  'controller.readinessProbe.initialDelaySeconds=null',
  'controller.readinessProbe.periodSeconds=5',
  'controller.revisionHistoryLimit=3',
  'speaker.revisionHistoryLimit=null',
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
  ['bgppeervalidationwebhook.metallb.io', 'bgppeersvalidationwebhook.metallb.io'],
  ['app.kubernetes.io/name=metallb,app.kubernetes.io/component=speaker', 'app=metallb,component=speaker'],
])

/** The objects of a file in the chart's `templates`. `values` are as for `helm --set`. */
export function render(template: string, values: readonly string[] = []): Rendered[] {
  const flags = [...VALUES, ...values].map(value => `--set=${value}`)
  return JSON.parse(JSON.stringify(helmTemplate(`templates/${template}.yaml`, flags)), asInManifests)
}

/** `JSON.parse` calls it for every value, the innermost first. */
function asInManifests(_key: string, value: unknown): unknown {
  if (typeof value === 'string') return RENAMED.get(value) ?? value.replace(new RegExp(`${PREFIX}[-:]`), '')
  if (!isFields(value)) return value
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
