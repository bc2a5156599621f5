/** Finds the addresses that the cluster itself uses, from Nodes, ServiceCIDRs, Services and the speakers' reports. */
import {
  type ConfigurationStateResource,
  type HostAddresses,
  hostAddressesOf,
  type NodeResource,
  parseNode,
  parseService,
  type ServiceResource,
} from '../../../api/index.ts'
import { externalIPsOf, type UsedRange } from '../../../core/allocator/index.ts'
import {
  type Address,
  formatPrefix,
  parseAddress,
  parsePrefix,
  prefixRange,
  RESERVED_NAMES,
  rangeContains,
  reservedIn,
  sameAddress,
} from '../../../core/ip/index.ts'
import { type KubeObject, objectKey, type ResourceType } from '../../../core/kubernetes/object.ts'
import { handlesClass } from '../../../core/kubernetes/service.ts'
import { isSpeakerState, nodeOfState } from '../config/index.ts'

/** networking.k8s.io/v1 ServiceCIDR: the ranges of cluster IPs, in Kubernetes 1.33 and later. */
export interface ServiceCidrResource extends KubeObject {
  spec?: { cidrs?: string[] }
}

export const serviceCidrs: ResourceType<ServiceCidrResource> = {
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'ServiceCIDR',
  plural: 'servicecidrs',
  namespaced: false,
}

/** Unknown objects may be left out. */
export interface ClusterObjects {
  readonly nodes?: readonly NodeResource[]
  readonly serviceCidrs?: readonly ServiceCidrResource[]
  /** Their external IPs count, and their cluster IPs if no ServiceCIDR contains them. */
  readonly services?: readonly ServiceResource[]
  /** From `hostRanges`. */
  readonly hosts?: readonly UsedRange[]
  /** That of the controller. If it is known, the addresses of Services of other classes count. */
  readonly lbClass?: string
}

export function usedRanges(objects: ClusterObjects): UsedRange[] {
  const { nodes = [], serviceCidrs = [], services = [], hosts = [], lbClass } = objects
  const networks = serviceCidrs.flatMap(({ metadata, spec }) =>
    networksOf(spec?.cidrs, `cluster IPs, ServiceCIDR ${metadata.name}`),
  )
  const outside = services.flatMap(({ metadata, spec }) =>
    (spec?.clusterIPs ?? [spec?.clusterIP ?? '']).flatMap(text => {
      const address = parseAddress(text)
      if (address === undefined || networks.some(({ range }) => rangeContains(range, address))) return []
      return single(address, `cluster IP of Service ${objectKey(metadata)}`)
    }),
  )
  const ofOthers = services.flatMap(service =>
    addressesOfOtherClass(service, lbClass).map(address => ({
      ...single(address, 'a Service of another loadBalancerClass'),
      otherClass: objectKey(service.metadata),
    })),
  )
  const ofNodes = nodes.flatMap(ofNode)
  const ofHosts = withoutRepeats(hosts, ofNodes)
  return [...ofNodes, ...ofHosts, ...networks, ...outside, ...services.flatMap(externalRanges), ...ofOthers]
}

/**
 * The gateways, addresses of interfaces and reserved addresses of subnets that speakers report. Gateways and subnets
 * name no node, so that the report of a further node changes nothing.
 */
export function hostRanges(states: readonly ConfigurationStateResource[] = []): UsedRange[] {
  return states.filter(isSpeakerState).flatMap(state => {
    const report = hostAddressesOf(state)
    return [
      ...report.gateways.map(address => single(address, 'the gateway of a node')),
      ...report.addresses.map(address => nodeRange(address, `an interface of node ${nodeOfState(state)}`)),
      ...reservedRanges(report),
    ]
  })
}

/** Some providers give the first address of an IPv6 subnet to the server or to its gateway. */
function reservedRanges({ gateways, addresses, subnets }: HostAddresses): UsedRange[] {
  const hosts = [...gateways, ...addresses]
  return subnets.flatMap(subnet =>
    reservedIn(subnet)
      .filter(({ address }) => !hosts.some(host => sameAddress(host, address)))
      .map(({ address, as }) => ({
        ...single(address, `${RESERVED_NAMES[as]} of the nodes' subnet ${formatPrefix(subnet)}`),
        reservedAs: as,
      })),
  )
}

export function rangeKey({ range: { family, first, last } }: UsedRange): string {
  return `${family} ${first}-${last}`
}

/** Nodes share their gateway, and speakers also report the addresses in their Node's status. */
function withoutRepeats(ranges: readonly UsedRange[], known: readonly UsedRange[]): UsedRange[] {
  const unique = new Map<string, UsedRange>()
  for (const used of ranges) if (!unique.has(rangeKey(used))) unique.set(rangeKey(used), used)
  for (const used of known) unique.delete(rangeKey(used))
  return [...unique.values()]
}

/** The addresses that another load balancer has given to the Service. */
export function addressesOfOtherClass({ spec = {}, status }: ServiceResource, lbClass: string | undefined): Address[] {
  if (lbClass === undefined || spec.type !== 'LoadBalancer' || handlesClass(spec, lbClass)) return []
  return (status?.loadBalancer?.ingress ?? []).flatMap(({ ip = '' }) => parseAddress(ip) ?? [])
}

function externalRanges(resource: ServiceResource): UsedRange[] {
  return externalAddresses(resource).map(address => {
    const { key, ports } = parseService(resource)
    return { ...single(address, 'spec.externalIPs of a Service'), external: { key, ports } }
  })
}

/** Parses only the few Services that have external IPs. */
export function externalAddresses(resource: ServiceResource): Address[] {
  return resource.spec?.externalIPs === undefined ? [] : externalIPsOf(parseService(resource))
}

/** The fields that `usedRanges` reads, to keep the cache of thousands of Nodes small. */
export function onlyAddresses({ metadata: { name, uid, resourceVersion }, spec, status }: NodeResource): NodeResource {
  const metadata = { name, uid, resourceVersion }
  return { metadata, spec: { podCIDRs: spec?.podCIDRs }, status: { addresses: status?.addresses } }
}

function ofNode(node: NodeResource): UsedRange[] {
  const { name, addresses } = parseNode(node)
  const own = addresses.map(address => nodeRange(address, `node ${name}`))
  return [...own, ...networksOf(node.spec?.podCIDRs, `pods of node ${name}`)]
}

function nodeRange(address: Address, by: string): UsedRange {
  return { ...single(address, by), isOfNode: true }
}

function single({ family, value }: Address, by: string): UsedRange {
  return { range: { family, first: value, last: value }, by }
}

function networksOf(cidrs: readonly string[] = [], by: string): UsedRange[] {
  return cidrs.flatMap(cidr => {
    const prefix = parsePrefix(cidr)
    return prefix === undefined ? [] : { range: prefixRange(prefix), by }
  })
}
