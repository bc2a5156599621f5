/** core/v1 Service: the fields that this project reads or writes, and the parser for the core's Service type. */
import { type Family, parseAddress } from '../../core/ip/index.ts'
import { type KubeObject, objectKey, type ResourceType } from '../../core/kubernetes/object.ts'
import {
  type CopyState,
  type Ingress,
  type IPFamilyPolicy,
  JOINED_CONDITIONS,
  type RecordName,
  type Service,
  type StatusRecord,
} from '../../core/kubernetes/service.ts'
import { RECORD_NAMES, RECORDS, type ServiceRecords } from '../../core/kubernetes/service-records.ts'

export interface IngressResource {
  ip?: string
  hostname?: string
  ipMode?: string
  ports?: { port: number; protocol: string; error?: string }[]
}

export interface ServiceResource extends KubeObject {
  spec?: {
    type?: string
    loadBalancerClass?: string
    loadBalancerIP?: string
    clusterIP?: string
    clusterIPs?: string[]
    externalIPs?: string[]
    loadBalancerSourceRanges?: string[]
    ipFamilies?: string[]
    ipFamilyPolicy?: string
    ports?: { name?: string; protocol?: string; port: number; targetPort?: number | string; nodePort?: number }[]
    selector?: Record<string, string>
    externalTrafficPolicy?: string
    sessionAffinity?: string
    internalTrafficPolicy?: string
    healthCheckNodePort?: number
    publishNotReadyAddresses?: boolean
  }
  status?: {
    loadBalancer?: { ingress?: IngressResource[] }
    conditions?: { type: string; status: string; reason: string; message: string; lastTransitionTime: string }[]
  }
}

export const services: ResourceType<ServiceResource> = {
  group: '',
  version: 'v1',
  kind: 'Service',
  plural: 'services',
  namespaced: true,
}

const FAMILIES: Readonly<Record<string, Family>> = { IPv4: 'ipv4', IPv6: 'ipv6' }

export function parseService(resource: ServiceResource): Service {
  const { metadata, spec = {}, status = {} } = resource
  const namespace = metadata.namespace ?? ''
  const joined = joinedOf(resource)
  const { annotations, records } = recordsOf(resource)
  return {
    key: objectKey({ namespace, name: metadata.name }),
    namespace,
    name: metadata.name,
    uid: metadata.uid ?? '',
    resourceVersion: metadata.resourceVersion ?? '',
    created: metadata.creationTimestamp ?? '',
    labels: metadata.labels ?? {},
    annotations,
    type: spec.type ?? 'ClusterIP',
    loadBalancerClass: spec.loadBalancerClass,
    clusterIPs: spec.clusterIPs?.length ? spec.clusterIPs : spec.clusterIP ? [spec.clusterIP] : [],
    ipFamilyPolicy: (spec.ipFamilyPolicy ?? 'SingleStack') as IPFamilyPolicy,
    primaryFamily: FAMILIES[spec.ipFamilies?.[0] ?? ''],
    ports: (spec.ports ?? []).map(({ protocol = 'TCP', port }) => ({ protocol, port })),
    localTrafficPolicy: spec.externalTrafficPolicy === 'Local',
    selector: spec.selector ?? {},
    loadBalancerIP: spec.loadBalancerIP ?? '',
    ingress: (status.loadBalancer?.ingress ?? []).map(parseIngress),
    ...(spec.sessionAffinity === 'ClientIP' && { hasAffinity: true }),
    ...(spec.healthCheckNodePort && { healthCheckNodePort: spec.healthCheckNodePort }),
    ...(spec.externalIPs && { externalIPs: spec.externalIPs }),
    ...(joined && { joined }),
    ...(records && { records }),
  }
}

function parseIngress({ ip = '', ipMode }: IngressResource): Ingress {
  return { text: ip, address: parseAddress(ip), ...(ipMode === 'Proxy' && { hasProxyMode: true }) }
}

export function recordsOf({ metadata, status }: ServiceResource): ServiceRecords {
  let records: Partial<Record<RecordName, StatusRecord>> | undefined
  for (const name of RECORD_NAMES) {
    const condition = status?.conditions?.find(({ type }) => type === RECORDS[name].condition)
    if (condition === undefined) continue
    records ??= {}
    records[name] = { value: condition.message, copy: condition.reason as CopyState }
  }
  return { annotations: metadata.annotations ?? {}, records }
}

/** Undefined if the Service has joined no address. */
export function joinedOf({ status }: ServiceResource): Service['joined'] {
  const times = Object.entries(JOINED_CONDITIONS).flatMap(([family, type]) => {
    const condition = status?.conditions?.find(one => one.type === type)
    return condition === undefined ? [] : [[family, Number(condition.lastTransitionTime.replace(/\D/g, ''))]]
  })
  return times.length === 0 ? undefined : Object.fromEntries(times)
}

/** A field selector for Services, which Kubernetes knows from 1.31. */
export const LOAD_BALANCERS = 'spec.type=LoadBalancer'
