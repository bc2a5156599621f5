/** Adds to objects from files what the API server would add, and states what had to be assumed for that. */
import { type ConfigSnapshot, lintConfig, type NamespaceResource, type ServiceResource } from '../../api/index.ts'
import type { Problem } from '../../core/config/index.ts'
import { selectedKeys } from '../../core/kubernetes/labels.ts'
import { objectKey } from '../../core/kubernetes/object.ts'
import { shortList } from '../../core/text/words.ts'
import type { Cluster } from '../source/index.ts'
import { assumedFamilies, clusterFamilies, lacksClusterIPs, withClusterIPs } from './assumed-families.ts'

const NAME_LABEL = 'kubernetes.io/metadata.name'

type Objects = Pick<Cluster, 'snapshot' | 'services' | 'serviceCidrs'>

/**
 * A Service gets cluster IPs, a creation time and a Namespace. A Namespace has its name as a
 * label. `about` limits the assumptions to the Service with this key.
 */
export function withAssumedFields<T extends Objects>(given: T, about?: string): { cluster: T; assumptions: string[] } {
  const assumptions: string[] = []
  const available = clusterFamilies(given.serviceCidrs)
  const services = given.services.map((resource, index) => {
    const { metadata } = resource
    const aged = {
      ...resource,
      metadata: { ...metadata, creationTimestamp: metadata.creationTimestamp ?? creationTime(index) },
    }
    if (!lacksClusterIPs(resource)) return aged
    const families = assumedFamilies(resource, available)
    const key = objectKey(metadata)
    if (key === (about ?? key))
      assumptions.push(`Service ${key} has no cluster IP yet: ${families.join(' and ')} is assumed`)
    return withClusterIPs(aged, families)
  })
  return { cluster: { ...given, services, snapshot: withNamespaces(given) }, assumptions }
}

/** After all stored Services, and in the order of the files, in which kubectl creates them. */
function creationTime(index: number): string {
  return `9999-12-31T23:59:59.${String(index).padStart(9, '0')}Z`
}

/** Returns the same snapshot if it lacks nothing, so that it is not parsed again. */
function withNamespaces({ snapshot, services }: Objects): ConfigSnapshot {
  const { namespaces } = snapshot
  if (namespaces === undefined) return snapshot
  const added = missingNamespaces(snapshot, services).map(name => ({
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name },
  }))
  const all = [...namespaces, ...added].map(withNameLabel)
  return all.every((one, index) => one === namespaces[index]) ? snapshot : { ...snapshot, namespaces: all }
}

function withNameLabel(namespace: NamespaceResource): NamespaceResource {
  const { metadata } = namespace
  const labels = metadata.labels ?? {}
  const isMalformed = typeof labels !== 'object' || Array.isArray(labels) // left for the parser to report
  if (isMalformed || labels[NAME_LABEL] === metadata.name) return namespace
  return { ...namespace, metadata: { ...metadata, labels: { ...labels, [NAME_LABEL]: metadata.name } } }
}

function missingNamespaces({ namespaces = [] }: ConfigSnapshot, services: readonly ServiceResource[]): string[] {
  const names = new Set(services.flatMap(({ metadata }) => metadata.namespace ?? []))
  for (const { metadata } of namespaces) names.delete(metadata.name)
  return [...names].sort()
}

/** Names the Namespaces that are left out, if pools select by their labels. The pools must be valid. */
export function namespaceAssumptions({ snapshot, services }: Objects, only?: string): string[] {
  const { pools = [], namespaces } = snapshot
  const selectors = pools.flatMap(({ spec }) => spec?.serviceAllocation?.namespaceSelectors ?? [])
  const keys = [...new Set(selectedKeys(selectors))].filter(key => key !== NAME_LABEL)
  if (namespaces === undefined || keys.length === 0) return []
  const balanced = services.filter(({ spec }) => spec?.type === 'LoadBalancer')
  return missingNamespaces(snapshot, balanced)
    .filter(name => name === (only ?? name))
    .map(name => `Namespace ${name} is not in the files: it is assumed to have no label ${shortList(keys)}`)
}

/** Probable mistakes. Files without any Namespace do not say that only those of their Services exist. */
export function lintCluster(given: Objects): Problem[] {
  return lintConfig(given.snapshot.namespaces?.length ? withNamespaces(given) : given.snapshot)
}
