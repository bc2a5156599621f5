/** Adds the API server's defaults to Services from files. */
import { objectKey } from '../../core/object.ts'
import type { Cluster } from '../source/index.ts'

const YOUNGEST = '9999-12-31T23:59:59Z'
const UNKNOWN_IP: Readonly<Record<string, string>> = { IPv4: '0.0.0.0', IPv6: '::' }

/**
 * Adds cluster IPs and a creation time. The cluster IP is IPv4 unless the Service names its families, and the Service
 * is newer than all others. `about` limits the assumptions to the Service with this key.
 */
export function withAssumedFields(cluster: Cluster, about?: string): { cluster: Cluster; assumptions: string[] } {
  const assumptions: string[] = []
  const services = cluster.services.map(resource => {
    const { metadata, spec = {} } = resource
    const aged = { ...metadata, creationTimestamp: metadata.creationTimestamp ?? YOUNGEST }
    if (spec.clusterIP || spec.clusterIPs?.length || spec.type !== 'LoadBalancer')
      return { ...resource, metadata: aged }
    const families = spec.ipFamilies ?? (spec.ipFamilyPolicy === 'RequireDualStack' ? ['IPv4', 'IPv6'] : ['IPv4'])
    const key = objectKey(metadata)
    if (key === (about ?? key))
      assumptions.push(`Service ${key} has no cluster IP yet: ${families.join(' and ')} is assumed`)
    const clusterIPs = families.map(family => UNKNOWN_IP[family] ?? '0.0.0.0')
    return { ...resource, metadata: aged, spec: { ...spec, clusterIPs } }
  })
  return { cluster: { ...cluster, services }, assumptions }
}
