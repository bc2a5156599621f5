/** Kubernetes makes an EndpointSlice for every Service with a selector. Files and new Services do not have it yet. */
import { type EndpointSliceResource, SERVICE_NAME_LABEL, type ServiceResource } from '../../api/index.ts'
import { type KubeObject, objectKey } from '../../core/kubernetes/object.ts'
import { shortList } from '../../core/text/words.ts'
import type { Cluster } from '../source/index.ts'

type Endpoints = EndpointSliceResource['endpoints']

/** `before`: the cluster without the change. An EndpointSlice that the change deletes is not replaced. */
export function withAssumedEndpoints(cluster: Cluster, before: Cluster): { cluster: Cluster; assumptions: string[] } {
  const known = new Set([...before.endpointSlices, ...cluster.endpointSlices].map(serviceKeyOf))
  const lacking = cluster.services.filter(service => needsSlice(service) && !known.has(objectKey(service.metadata)))
  const endpointSlices = [...cluster.endpointSlices, ...endpointsEverywhere(lacking, cluster.snapshot.nodes ?? [])]
  const assumptions = [
    ...assumptionAbout(
      lacking.filter(service => !isLocal(service)),
      'a ready endpoint is assumed',
    ),
    ...assumptionAbout(lacking.filter(isLocal), 'a ready endpoint on every node is assumed'),
  ]
  return { cluster: { ...cluster, endpointSlices }, assumptions }
}

/** Speakers read only EndpointSlices, and a plan does not mirror Endpoints into them as Kubernetes does. */
export function ignoredEndpoints(objects: readonly KubeObject[]): string[] {
  const keys = objects.filter(({ kind }) => kind === 'Endpoints').map(({ metadata }) => objectKey(metadata))
  if (keys.length === 0) return []
  return [`the Endpoints ${shortList(keys)} are ignored: write them as an EndpointSlice to see their effect`]
}

/** With these, every node may announce the Services. */
export function endpointsEverywhere(
  services: readonly ServiceResource[],
  nodes: readonly KubeObject[],
): EndpointSliceResource[] {
  const onEveryNode = endpointsOn(nodes.map(({ metadata }) => metadata.name))
  const onUnknownNode = endpointsOn([undefined])
  return services.map(service => sliceOf(service, isLocal(service) ? onEveryNode : onUnknownNode))
}

function serviceKeyOf({ metadata: { namespace, labels } }: EndpointSliceResource): string {
  return objectKey({ namespace, name: labels?.[SERVICE_NAME_LABEL] ?? '' })
}

function needsSlice({ spec }: ServiceResource): boolean {
  return spec?.type === 'LoadBalancer' && Object.keys(spec.selector ?? {}).length > 0
}

function isLocal({ spec }: ServiceResource): boolean {
  return spec?.externalTrafficPolicy === 'Local'
}

/** One of each family for each node. Their addresses only have to differ, and are never shown. */
function endpointsOn(nodes: readonly (string | undefined)[]): Endpoints {
  return nodes.flatMap((nodeName, index) => [
    { nodeName, addresses: [`0.0.${index >> 8}.${index & 255}`] },
    { nodeName, addresses: [`100::${index.toString(16)}`] },
  ])
}

function sliceOf({ metadata: { namespace, name } }: ServiceResource, endpoints: Endpoints): EndpointSliceResource {
  return { metadata: { namespace, name, labels: { [SERVICE_NAME_LABEL]: name } }, endpoints }
}

function assumptionAbout(services: readonly ServiceResource[], assumed: string): string[] {
  const keys = services.map(({ metadata }) => objectKey(metadata))
  return keys.length === 0 ? [] : [`no EndpointSlice is known for ${shortList(keys)}: ${assumed}`]
}
