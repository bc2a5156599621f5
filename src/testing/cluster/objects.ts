/** The API objects and the configuration of the simulated cluster. */
import { ipAddressPools, l2Advertisements } from '../../api/index.ts'
import { endpointSlices, nodes, pods, services } from '../../api/kubernetes/index.ts'
import type { Config } from '../../core/config/index.ts'
import { DRAIN_LABEL } from '../../core/service.ts'
import { anAdvertisement, aPool } from '../cluster-state.ts'
import type { FakeKube } from '../fake-kube.ts'

export const NAMESPACE = 'metallb-system'
export const HOSTNAME = 'kubernetes.io/hostname'

export const nameOf = (n: number) => `node-${String(n).padStart(3, '0')}`
export const addressOf = (n: number) => `10.0.${n >> 8}.${(n & 255) + 1}`
/** The address of the Service with this number. */
export const serviceAddressOf = (n: number) => `192.168.${n >> 8}.${n & 255}`

/** A configuration with one pool, which these nodes announce on all interfaces or on the given ones. */
export function configOf(nodes: readonly string[], interfaces: readonly string[] | undefined): Config {
  return {
    pools: [aPool({ entries: ['192.168.0.0/16'] })],
    l2Advertisements: [
      anAdvertisement({ nodes: new Set(nodes), interfaces: interfaces ? new Set(interfaces) : 'all' }),
    ],
  }
}

/** Writes the same configuration as API objects. If nodes are named, only those may announce. */
export function putConfig(kube: FakeKube, ...names: readonly string[]): void {
  const metadata = { name: 'p', namespace: NAMESPACE }
  kube.put(ipAddressPools, { metadata, spec: { addresses: ['192.168.0.0/16'] } })
  const nodeSelectors = names.map(name => ({ matchLabels: { [HOSTNAME]: name } }))
  kube.put(l2Advertisements, { metadata, spec: { nodeSelectors } })
}

export function putNode(kube: FakeKube, n: number): void {
  const name = nameOf(n)
  labelNode(kube, name, false)
  const metadata = { name: `speaker-${name}`, namespace: NAMESPACE }
  const status = { phase: 'Running', podIP: addressOf(n), podIPs: [{ ip: addressOf(n) }] }
  kube.put(pods, { metadata, spec: { nodeName: name }, status })
}

export function labelNode(kube: FakeKube, name: string, isDrained: boolean): void {
  const labels = { [HOSTNAME]: name, ...(isDrained && { [DRAIN_LABEL]: '' }) }
  kube.put(nodes, { metadata: { name, labels } })
}

export function putService(kube: FakeKube, n: number): void {
  const metadata = { name: `s${n}`, namespace: 'default' }
  const labels = { 'kubernetes.io/service-name': metadata.name }
  kube.put(endpointSlices, { metadata: { ...metadata, labels }, endpoints: [{ addresses: ['10.244.0.1'] }] })
  const status = { loadBalancer: { ingress: [{ ip: serviceAddressOf(n) }] } }
  kube.put(services, { metadata, spec: { type: 'LoadBalancer' }, status })
}

export function removeService(kube: FakeKube, n: number): void {
  const ref = { name: `s${n}`, namespace: 'default' }
  kube.remove(services, ref)
  kube.remove(endpointSlices, ref)
}
