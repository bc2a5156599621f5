/** Which nodes announce each Service, by the status objects of the speakers. */
import { INTERIM_OWNER_LABEL, type ServiceBGPStatusResource, type ServiceL2StatusResource } from '../../../api/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'

export interface Announcer {
  readonly node: string
  readonly protocol: 'layer2' | 'bgp'
}

/** By the key of a Service. It leaves out the nodes that attract no traffic, or only for now. */
export function announcersByService(
  layer2: readonly ServiceL2StatusResource[],
  bgp: readonly ServiceBGPStatusResource[],
): Map<string, Announcer[]> {
  const announcers = new Map<string, Announcer[]>()

  function add({ status = {} }: ServiceL2StatusResource, protocol: Announcer['protocol']): void {
    const { node, serviceName, serviceNamespace } = status
    if (node === undefined || serviceName === undefined) return
    const key = objectKey({ namespace: serviceNamespace, name: serviceName })
    if (!announcers.has(key)) announcers.set(key, [])
    announcers.get(key)!.push({ node, protocol })
  }

  for (const object of layer2) if (object.metadata.labels?.[INTERIM_OWNER_LABEL] === undefined) add(object, 'layer2')
  for (const object of bgp) if (object.status?.peers?.length) add(object, 'bgp')
  return announcers
}

/** What the cache keeps of a ServiceBGPStatus, of which there can be one for each pair of a node and a Service. */
export function onlyStatus({ metadata, status }: ServiceBGPStatusResource): ServiceBGPStatusResource {
  const { name, namespace, uid, resourceVersion } = metadata
  return { metadata: { name, namespace, uid, resourceVersion }, status }
}
