/** Decides which Pods of unreachable nodes are marked as not ready. */
import { type EndpointSliceResource, SERVICE_NAME_LABEL, type ServiceResource } from '../../../api/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import { type ObjectRef, objectKey } from '../../../core/kubernetes/object.ts'
import { handlesClass, REMOVE_ENDPOINTS_ANNOTATION } from '../../../core/kubernetes/service.ts'
import type { Reason } from '../../../core/reasons/reason.ts'
import type { Announcer } from './announcers.ts'
import type { RemovalVerdict } from './verdicts.ts'

export type KeepReason = Reason<'lastReadyEndpoint' | 'exempt' | 'rolloutPending' | 'nodeCordoned'>

export interface PodOnNode {
  readonly pod: { readonly namespace: string; readonly name: string; readonly uid: string }
  readonly node: string
}

export interface PodDecision extends PodOnNode {
  readonly remove: boolean
  readonly reason: RemovalVerdict | KeepReason
}

export interface EndpointFacts {
  /** Of the nodes that most speakers report. */
  readonly verdicts: ReadonlyMap<string, RemovalVerdict>
  readonly slices: readonly EndpointSliceResource[]
  readonly serviceOf: (ref: ObjectRef) => ServiceResource | undefined
  /** By the key of a Service. */
  readonly announcers: ReadonlyMap<string, readonly Announcer[]>
  readonly lbClass: string
  /** The keys of the Services that routes name. Absent if only load balancers are covered. */
  readonly backends?: ReadonlySet<string>
}

export type SliceEndpoint = NonNullable<EndpointSliceResource['endpoints']>[number]

/** A ready endpoint of one Service on a reported node. */
interface Use extends PodOnNode {
  readonly service: ServiceResource
  /** The Service has no ready endpoint on a node without a verdict, for this address family and a port. */
  readonly isLast: boolean
}

/** One decision for each ready Pod that is on a reported node and behind a covered Service. */
export function decidePods(facts: EndpointFacts): PodDecision[] {
  const covered = new Map<string, PodOnNode>()
  // A Pod that is not ready leaves all its Services, so each of them can keep it, also one that is not covered.
  const kept = new Map<string, KeepReason>()
  for (const use of usesOf(facts)) {
    if (isCovered(use.service, facts)) covered.set(use.pod.uid, use)
    const reason = reasonToKeep(use, facts)
    if (reason !== undefined) kept.set(use.pod.uid, reason)
  }
  return [...covered.values()].map(({ pod, node }) => {
    const verdict = facts.verdicts.get(node)!
    const keep = kept.get(pod.uid)
    if (verdict.code !== 'nodeUnreachable') return { pod, node, remove: false, reason: verdict }
    const removal = { pod, node, remove: true, reason: verdict }
    return keep === undefined ? removal : keepInstead(removal, keep)
  })
}

export function keepInstead({ pod, node, reason }: PodDecision, keep: KeepReason): PodDecision {
  const message = `${reason.message}, but ${keep.message}`
  return { pod, node, remove: false, reason: { code: keep.code, message } }
}

function isCovered(service: ServiceResource, { lbClass, backends }: EndpointFacts): boolean {
  if (!followsReadiness(service)) return false
  if (isServed(service, lbClass)) return true
  if (backends === undefined) return false
  return annotationOf(service) !== undefined || backends.has(objectKey(service.metadata))
}

function reasonToKeep(use: Use, facts: EndpointFacts): KeepReason | undefined {
  const { service } = use
  const subject = `the Service ${service.metadata.name}`
  const annotation = annotationOf(service)
  if (annotation !== undefined && annotation !== 'true') {
    const value = annotation === 'false' ? 'false' : 'neither true nor false'
    return { code: 'exempt', message: `${REMOVE_ENDPOINTS_ANNOTATION} of ${subject} is ${value}` }
  }
  const lack = followsReadiness(service) ? whyIrreplaceable(use, facts) : undefined
  return lack === undefined ? undefined : { code: 'lastReadyEndpoint', message: `${subject} ${lack}` }
}

/** Undefined if endpoints on other nodes can take all traffic of this one. The text follows the Service's name. */
function whyIrreplaceable({ service, node, isLast }: Use, facts: EndpointFacts): string | undefined {
  const { internalTrafficPolicy, externalTrafficPolicy } = service.spec ?? {}
  if (isLast) return 'has no ready endpoint on another node'
  if (internalTrafficPolicy === 'Local') return "has internalTrafficPolicy Local, so the node's clients need this Pod"
  if (externalTrafficPolicy !== 'Local') return undefined
  // Speakers know advertisements, interfaces and shared addresses, so their announcement shows that a node can serve.
  const announcers = facts.announcers.get(objectKey(service.metadata)) ?? []
  const remaining = new Set(announcers.filter(other => !facts.verdicts.has(other.node)).map(({ protocol }) => protocol))
  const lost = announcers.filter(own => own.node === node && !remaining.has(own.protocol))
  if (remaining.size > 0 && lost.length === 0) return undefined
  return 'has externalTrafficPolicy Local, and no other node announces it in the same way'
}

function annotationOf({ metadata }: ServiceResource): string | undefined {
  return metadata.annotations?.[REMOVE_ENDPOINTS_ANNOTATION]
}

/** With `publishNotReadyAddresses` an endpoint stays ready, whatever its Pod's condition is. */
function followsReadiness({ spec }: ServiceResource): boolean {
  return !spec?.publishNotReadyAddresses
}

/** Written for speed: the forecast of `metallbctl status` asks about every node of the cluster. */
function usesOf({ verdicts, slices, serviceOf }: EndpointFacts): Use[] {
  const isReported = ({ nodeName = '' }: SliceEndpoint) => verdicts.has(nodeName)
  const parsed = slices.map(slice => ({ slice, ready: readyEndpoints(slice), groups: groupsOf(slice) }))
  const surviving = new Set<string>()
  for (const { ready, groups } of parsed) if (!ready.every(isReported)) for (const group of groups) surviving.add(group)

  const uses: Use[] = []
  for (const { slice, ready, groups } of parsed) {
    const service = serviceOf(serviceRefOf(slice))
    if (service === undefined) continue
    const isLast = groups.some(group => !surviving.has(group))
    for (const endpoint of ready.filter(isReported)) {
      const target = podOf(slice, endpoint)
      if (target !== undefined) uses.push({ pod: target.pod, node: target.node, service, isLast })
    }
  }
  return uses
}

export function serviceRefOf({ metadata }: EndpointSliceResource): ObjectRef {
  return { namespace: metadata.namespace, name: metadata.labels?.[SERVICE_NAME_LABEL] ?? '' }
}

export function podOf({ metadata }: EndpointSliceResource, endpoint: SliceEndpoint): PodOnNode | undefined {
  const { kind, name, uid } = endpoint.targetRef ?? {}
  if (kind !== 'Pod' || name === undefined || uid === undefined) return undefined
  // The namespace is that of the slice: its author must not reach Pods of others.
  return { pod: { namespace: metadata.namespace ?? '', name, uid }, node: endpoint.nodeName ?? '' }
}

function readyEndpoints({ endpoints }: EndpointSliceResource): SliceEndpoint[] {
  return (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false)
}

/** A key for each port of the slice's Service and address family. A Pod that lacks a named port is in another slice. */
function groupsOf(slice: EndpointSliceResource): string[] {
  const family = `${objectKey(serviceRefOf(slice))}/${slice.addressType}`
  return [family, ...(slice.ports ?? []).map(({ name }) => `${family}/${name}`)]
}

function isServed({ spec, status }: ServiceResource, lbClass: string): boolean {
  const hasAddress = status?.loadBalancer?.ingress?.some(({ ip = '' }) => parseAddress(ip) !== undefined) ?? false
  return spec?.type === 'LoadBalancer' && handlesClass(spec, lbClass) && hasAddress
}

/** What the cache keeps of an EndpointSlice. The endpoints stay complete, because a patch replaces their list. */
export function onlyEndpoints({
  metadata,
  addressType,
  endpoints,
  ports,
}: EndpointSliceResource): EndpointSliceResource {
  const { name, namespace, uid, resourceVersion } = metadata
  const labels = { [SERVICE_NAME_LABEL]: metadata.labels?.[SERVICE_NAME_LABEL] ?? '' }
  return {
    metadata: { name, namespace, uid, resourceVersion, labels },
    addressType,
    endpoints,
    ports: ports?.map(port => ({ name: port.name })),
  }
}
