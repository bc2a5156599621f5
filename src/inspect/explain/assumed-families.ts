/** The IP families that the API server would give to a Service from a file. */
import { parseService, type ServiceResource } from '../../api/index.ts'
import { requestedAddresses } from '../../core/allocator/index.ts'
import { formatAddress } from '../../core/ip/index.ts'
import type { Cluster } from '../source/index.ts'

const BOTH = ['IPv4', 'IPv6']

function familyOf(address: string): string {
  return address.includes(':') ? 'IPv6' : 'IPv4'
}

/** The primary one first. The API server writes its ranges into the ServiceCIDR `kubernetes`. Undefined without it. */
export function clusterFamilies(serviceCidrs: Cluster['serviceCidrs']): string[] | undefined {
  return serviceCidrs?.find(({ metadata }) => metadata.name === 'kubernetes')?.spec?.cidrs?.map(familyOf)
}

function isDualStack({ spec }: ServiceResource): boolean {
  return spec?.ipFamilyPolicy === 'PreferDualStack' || spec?.ipFamilyPolicy === 'RequireDualStack'
}

/** `clusterIP` has only the first of two. */
export function lacksClusterIPs(service: ServiceResource): boolean {
  const { type, clusterIP, clusterIPs } = service.spec ?? {}
  return type === 'LoadBalancer' && !clusterIPs?.length && (!clusterIP || isDualStack(service))
}

/** A cluster whose families are not known is taken to have those that the Service asks for. */
export function assumedFamilies(service: ServiceResource, available: readonly string[] | undefined): string[] {
  const { clusterIP, ipFamilies = [], ipFamilyPolicy } = service.spec ?? {}
  const inOrder = new Set([
    ...ipFamilies,
    ...(clusterIP ? [familyOf(clusterIP)] : []),
    ...(available ?? [...(isDualStack(service) ? [] : requestedFamily(service)), ...BOTH]),
    ...(ipFamilyPolicy === 'RequireDualStack' ? BOTH : []),
  ])
  return [...inOrder].slice(0, isDualStack(service) || ipFamilies.length > 1 ? 2 : 1)
}

/** Empty unless the Service requests exactly one address. */
function requestedFamily(service: ServiceResource): string[] {
  const addresses = requestedAddresses(parseService(service))
  return Array.isArray(addresses) && addresses.length === 1 ? addresses.map(formatAddress).map(familyOf) : []
}

/** The unspecified address stands for one that is not allocated yet. */
export function withClusterIPs(service: ServiceResource, ipFamilies: string[]): ServiceResource {
  const { spec = {} } = service
  const [first, ...second] = ipFamilies.map(family => (family === 'IPv6' ? '::' : '0.0.0.0'))
  return { ...service, spec: { ...spec, ipFamilies, clusterIPs: [spec.clusterIP || first!, ...second] } }
}
