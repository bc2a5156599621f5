import { type EndpointSliceResource, SERVICE_NAME_LABEL, type ServiceResource } from '../../api/index.ts'

/** The Service `web-NUMBER`, with up to 255 Pods that take turns on node1, node2 and node3. */
export function serviceOfSize(
  number: number,
  portCount: number,
  podCount: number,
): { service: ServiceResource; slice: EndpointSliceResource } {
  const metadata = { namespace: 'default', name: `web-${number}` }
  const addressIn = (network: number) => `10.${network}.${number >> 8}.${number & 0xff}`
  const ports = Array.from({ length: portCount }, (_, at) => ({ name: `port-${at}`, port: 8000 + at }))
  return {
    service: {
      metadata,
      spec: { type: 'LoadBalancer', ports },
      status: { loadBalancer: { ingress: [{ ip: addressIn(0) }] } },
    },
    slice: {
      metadata: { ...metadata, labels: { [SERVICE_NAME_LABEL]: metadata.name } },
      addressType: 'IPv4',
      ports,
      endpoints: Array.from({ length: podCount }, (_, at) => ({
        nodeName: `node${(at % 3) + 1}`,
        addresses: [addressIn(at + 1)],
      })),
    },
  }
}
