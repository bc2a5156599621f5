/** Recognizes the programs that own an installation, and would undo a change of this command. */
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import { ofType } from '../objects.ts'
import type { Running } from '../running.ts'

export interface Manager {
  readonly name: string
  /** Set if it does not take its settings from Git. */
  readonly kind?: 'operator' | 'talos' | 'k0s'
}

const INVENTORY = 'config.k8s.io/owning-inventory'

/** By the labels, annotations and field managers that they leave on an object. The first match counts. */
const MARKS: readonly (Manager & { pattern: RegExp })[] = [
  { name: 'Argo CD', pattern: /^argocd\.argoproj\.io\/(tracking-id|instance)$|^argocd-.*controller$/ },
  { name: 'Flux', pattern: /^(helm|kustomize)\.toolkit\.fluxcd\.io\/name$/ },
  { name: 'Fleet or the manifests folder of k3s', pattern: /^objectset\.rio\.cattle\.io\/hash$/ },
  { name: 'the manifests folder of k0s', pattern: /^k0s\.k0sproject\.io\/stack$/ },
  { name: 'Talos', kind: 'talos', pattern: /^talos(-bootstrap-manifests-inventory)?$/ },
]

const k3sCharts: ResourceType = {
  group: 'helm.cattle.io',
  version: 'v1',
  kind: 'HelmChart',
  plural: 'helmcharts',
  namespaced: true,
}

interface K0sChart extends KubeObject {
  spec?: { releaseName?: string; namespace?: string }
  status?: { releaseName?: string }
}

const k0sCharts: ResourceType<K0sChart> = {
  group: 'helm.k0sproject.io',
  version: 'v1beta1',
  kind: 'Chart',
  plural: 'charts',
  namespaced: true,
}

/** The kinds by which a distribution installs Helm releases. */
export const CHART_KINDS: readonly ResourceType[] = [k3sCharts, k0sCharts]

export function managerOf(running: Running, charts: readonly KubeObject[]): Manager | undefined {
  const { labels, annotations, managedFields = [], ownerReferences = [] } = running.main.metadata
  if (ownerReferences.length > 0) return { name: 'an operator', kind: 'operator' }
  const inventory = annotations?.[INVENTORY]
  const marks = [
    ...Object.keys({ ...labels, ...annotations }),
    ...managedFields.map(({ manager = '' }) => manager),
    inventory ?? '',
  ]
  const known = MARKS.find(({ pattern }) => marks.some(mark => pattern.test(mark)))
  if (known) return known
  // kpt and Config Sync keep such inventories too.
  if (inventory) return { name: `the owner of the inventory ${inventory}` }
  return managerOfRelease(running, charts)
}

function managerOfRelease({ release, namespace }: Running, charts: readonly KubeObject[]): Manager | undefined {
  if (release === undefined) return undefined
  if (ofType(k3sCharts, charts).some(({ metadata }) => metadata.name === release))
    return { name: `the HelmChart ${release}` }
  const chart = ofType(k0sCharts, charts).find(
    ({ metadata, spec, status }) =>
      spec?.namespace === namespace && (status?.releaseName || spec.releaseName || metadata.name) === release,
  )
  return chart && { name: `k0s (Chart ${chart.metadata.name})`, kind: 'k0s' }
}
