/** Decides which Pods of unreachable nodes are marked as not ready. */
import {
  type EndpointSliceResource,
  parseService,
  SERVICE_NAME_LABEL,
  type ServiceResource,
} from '../../../api/index.ts'
import type { ObjectRef } from '../../../core/object.ts'
import type { Reason } from '../../../core/reason.ts'
import { handlesClass } from '../../../core/service.ts'
import type { NodeVerdict } from './verdicts.ts'

export interface PodDecision {
  readonly pod: { readonly namespace: string; readonly name: string; readonly uid: string }
  readonly node: string
  readonly remove: boolean
  readonly reason: NodeVerdict | Reason<'lastReadyEndpoint'>
}

export interface EndpointFacts {
  /** Of the nodes that most speakers report. */
  readonly verdicts: ReadonlyMap<string, NodeVerdict>
  readonly slices: readonly EndpointSliceResource[]
  readonly serviceOf: (ref: ObjectRef) => ServiceResource | undefined
  readonly lbClass: string
}

type SliceEndpoint = NonNullable<EndpointSliceResource['endpoints']>[number]

/** A ready endpoint of one Service on a reported node. */
interface Use extends Pick<PodDecision, 'pod' | 'node'> {
  readonly service: ServiceResource
  /** The Service has no ready endpoint of this address family on a node without a verdict. */
  readonly isLast: boolean
}

/** One decision for each ready Pod that is on a reported node and behind a load balancer of ours. */
export function decidePods(facts: EndpointFacts): PodDecision[] {
  const uses = usesOf(facts)
  const served = new Map(uses.filter(use => isServed(use.service, facts.lbClass)).map(use => [use.pod.uid, use]))
  // A Pod that is not ready leaves all its Services, also those of other types.
  const needed = new Map(uses.filter(use => use.isLast).map(use => [use.pod.uid, use.service.metadata.name]))
  return [...served.values()].map(({ pod, node }) => {
    const verdict = facts.verdicts.get(node)!
    const service = needed.get(pod.uid)
    if (verdict.code !== 'nodeUnreachable') return { pod, node, remove: false, reason: verdict }
    if (service === undefined) return { pod, node, remove: true, reason: verdict }
    const message = `${verdict.message}, but the Service ${service} has no ready endpoint on another node`
    return { pod, node, remove: false, reason: { code: 'lastReadyEndpoint', message } }
  })
}

function usesOf({ verdicts, slices, serviceOf }: EndpointFacts): Use[] {
  const isReported = ({ nodeName = '' }: SliceEndpoint) => verdicts.has(nodeName)
  const surviving = new Set(slices.filter(slice => !readyEndpoints(slice).every(isReported)).map(groupOf))
  return slices.flatMap(slice => {
    const { namespace = '', labels } = slice.metadata
    const service = serviceOf({ namespace, name: labels?.[SERVICE_NAME_LABEL] ?? '' })
    // With `publishNotReadyAddresses` an endpoint stays, whatever its Pod's condition is.
    if (service === undefined || service.spec?.publishNotReadyAddresses) return []
    return readyEndpoints(slice)
      .filter(isReported)
      .flatMap(({ nodeName: node = '', targetRef: { kind, name, uid } = {} }) => {
        if (kind !== 'Pod' || name === undefined || uid === undefined) return []
        // The namespace is that of the slice: its author must not reach Pods of others.
        return { pod: { namespace, name, uid }, node, service, isLast: !surviving.has(groupOf(slice)) }
      })
  })
}

function readyEndpoints({ endpoints }: EndpointSliceResource): SliceEndpoint[] {
  return (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false)
}

/** The slices of one Service and address family have the same key. */
function groupOf({ metadata, addressType }: EndpointSliceResource): string {
  return `${metadata.namespace}/${metadata.labels?.[SERVICE_NAME_LABEL]}/${addressType}`
}

function isServed(resource: ServiceResource, lbClass: string): boolean {
  const service = parseService(resource)
  const hasAddress = service.ingress.some(({ address }) => address !== undefined)
  return service.type === 'LoadBalancer' && handlesClass(service, lbClass) && hasAddress
}

/** What the cache keeps of an EndpointSlice. */
export function onlyEndpoints({ metadata, addressType, endpoints }: EndpointSliceResource): EndpointSliceResource {
  const { name, namespace, uid, resourceVersion } = metadata
  const labels = { [SERVICE_NAME_LABEL]: metadata.labels?.[SERVICE_NAME_LABEL] ?? '' }
  return {
    metadata: { name, namespace, uid, resourceVersion, labels },
    addressType,
    endpoints: endpoints?.map(({ conditions, nodeName, targetRef }) => ({ conditions, nodeName, targetRef })),
  }
}
