/** The objects of the cluster, with the fields that a kubelet and the EndpointSlice controller write. */
import { hash } from 'node:crypto'
import type { EndpointSliceResource, NodeResource, ServiceResource } from '../../src/api/index.ts'
import { NAMESPACE } from '../../src/lab/cluster/objects.ts'
import type { Speaker } from '../extra-speakers/index.ts'

const IMAGES = 20
const CONDITIONS = ['MemoryPressure', 'DiskPressure', 'PIDPressure', 'Ready']
const RESOURCES = { cpu: '32', memory: '131072000Ki', pods: '110', 'ephemeral-storage': '959786032Ki' }
const POOL = 'lan'
export const ASN = { nodes: 64500, router: 64501 }

export const balancerName = (n: number): string => `balancer-${n}`
export const balancerAddress = (n: number): string => `10.200.${n >> 8}.${n & 0xff}`

export function nodeOf({ name, address }: Speaker): NodeResource {
  const labels = { 'kubernetes.io/hostname': name, 'kubernetes.io/os': 'linux', 'kubernetes.io/arch': 'amd64' }
  const status = {
    addresses: [
      { type: 'InternalIP', address },
      { type: 'Hostname', address: name },
    ],
    capacity: RESOURCES,
    allocatable: RESOURCES,
    conditions: nodeConditions(0),
    images: Array.from({ length: IMAGES }, (_, n) => ({
      names: [`registry.example/app-${n}@sha256:${hash('sha256', `${n}`)}`, `registry.example/app-${n}:v1`],
      sizeBytes: 50_000_000 + n,
    })),
  }
  return { metadata: { name, labels }, status }
}

/** Only the time differs between heartbeats. */
export function nodeConditions(heartbeat: number) {
  return CONDITIONS.map(type => ({
    type,
    status: type === 'Ready' ? 'True' : 'False',
    reason: `Kubelet${type}`,
    message: 'kubelet is posting its status',
    lastHeartbeatTime: new Date(Date.UTC(2026, 0, 1, 0, heartbeat)).toISOString(),
    lastTransitionTime: '2026-01-01T00:00:00Z',
  }))
}

export function serviceOf(name: string): ServiceResource {
  return { metadata: { name, namespace: 'default' }, spec: { selector: { app: name }, ports: [{ port: 80 }] } }
}

export function balancerOf(n: number): ServiceResource {
  const { metadata, spec } = serviceOf(balancerName(n))
  const annotations = {
    'metallb.io/ip-allocated-from-pool': POOL,
    'controller.metallb.io/last-ips': `default/${balancerName(n)}=${balancerAddress(n)}`,
  }
  // A cluster has fewer than 3,000 node ports.
  const balancer = { ...spec, type: 'LoadBalancer', allocateLoadBalancerNodePorts: false }
  return { metadata: { ...metadata, annotations }, spec: balancer }
}

/** One Pod on each of three nodes. Each revision replaces the first. */
export function sliceOf(service: string, revision = 0): EndpointSliceResource {
  const slice = {
    metadata: { name: service, namespace: 'default', labels: { 'kubernetes.io/service-name': service } },
    addressType: 'IPv4',
    ports: [{ port: 80, protocol: 'TCP' }],
    endpoints: [revision, 0, 0].map((pod, index) => ({
      addresses: [`10.244.${index + 1}.${2 + (pod % 250)}`],
      conditions: { ready: true, serving: true, terminating: false },
      nodeName: `node${index + 1}`,
      targetRef: { kind: 'Pod', namespace: 'default', name: `${service}-${index}-${pod}` },
    })),
  }
  return slice
}

function custom(kind: string, name: string, spec: object, version = 'v1beta1') {
  return { apiVersion: `metallb.io/${version}`, kind, metadata: { name, namespace: NAMESPACE }, spec }
}

export const poolOf = (name: string, range: string) => custom('IPAddressPool', name, { addresses: [range] })

/** Layer 2 unless there is a router. */
export function configuration(router?: string) {
  const pool = poolOf(POOL, '10.200.0.0/16')
  if (router === undefined) return [pool, custom('L2Advertisement', 'all', {})]
  const peer = { myASN: ASN.nodes, peerASN: ASN.router, peerAddress: router }
  return [pool, custom('BGPAdvertisement', 'all', {}), custom('BGPPeer', 'router', peer, 'v1beta2')]
}
