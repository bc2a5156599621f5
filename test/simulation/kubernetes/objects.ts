/** The objects of the simulated API server. */
import {
  bgpAdvertisements,
  bgpPeers,
  type EndpointSliceResource,
  ipAddressPools,
  l2Advertisements,
  type NodeResource,
  type PodResource,
  type ServiceResource,
} from '../../../src/api/index.ts'
import { DRAIN_LABEL, EXCLUDE_LABEL } from '../../../src/core/kubernetes/service.ts'
import type { ActiveFaults } from '../../framework/faults/kinds.ts'
import { address6Of, addressOf } from '../network/plan.ts'
import { POOLS, type ServicePlan } from '../setup.ts'
import type { World } from '../world.ts'

export const NAMESPACE = 'metallb-system'
export const BGP = { speakerAs: 64_512, routerAs: 64_513, holdSeconds: 6 }
const HOSTNAME = 'kubernetes.io/hostname'
const FIRST_NODE_PORT = 30_000

export const named = (name: string) => ({ name, namespace: NAMESPACE })
const selecting = (nodes: readonly string[]) => nodes.map(node => ({ matchLabels: { [HOSTNAME]: node } }))
const readiness = (isReady: boolean) => [{ type: 'Ready', status: isReady ? 'True' : 'False' }]
export const isReady = (object: PodResource | NodeResource | undefined): boolean =>
  object?.status?.conditions?.[0]?.status === 'True'

/** If there are `layer2Nodes`, only they may announce by layer 2. */
export function putConfiguration({ kube, setup }: World, layer2Nodes: readonly string[] = []): void {
  const annotations = { 'metallb.io/share-local-services': String(setup.services.some(({ sharer }) => sharer)) }
  for (const [name, addresses] of Object.entries(POOLS))
    kube.put(ipAddressPools, { metadata: { ...named(name), annotations }, spec: { addresses } })
  kube.put(l2Advertisements, {
    metadata: named('layer2'),
    spec: {
      ipAddressPools: ['layer2'],
      interfaces: setup.namesInterface ? ['eth0'] : [],
      nodeSelectors: selecting(layer2Nodes),
    },
  })
  if (setup.bgpNodes.length === 0) return
  kube.put(bgpAdvertisements, { metadata: named('bgp'), spec: { ipAddressPools: ['bgp'] } })
  kube.put(bgpPeers, peerObject('router', setup.bgpNodes))
}

/** A session between the machine and each of the nodes. */
export function peerObject(machine: string, nodes: readonly string[]) {
  return {
    metadata: named(machine),
    spec: {
      myASN: BGP.speakerAs,
      peerASN: BGP.routerAs,
      peerAddress: addressOf(machine),
      holdTime: `${BGP.holdSeconds}s`,
      connectTime: '2s',
      nodeSelectors: selecting(nodes),
    },
  }
}

export function nodeObject(name: string, faults: ActiveFaults, ready: boolean): NodeResource {
  const labels = {
    [HOSTNAME]: name,
    ...(faults.hit(name, 'node-drained') && { [DRAIN_LABEL]: '' }),
    ...(faults.hit(name, 'node-excluded') && { [EXCLUDE_LABEL]: '' }),
  }
  const addresses = [addressOf(name), address6Of(name)].map(address => ({ type: 'InternalIP', address }))
  return { metadata: { name, labels }, status: { addresses, conditions: readiness(ready) } }
}

export function speakerPod(nodeName: string, phase: 'Pending' | 'Running'): PodResource {
  return {
    metadata: { ...named(`speaker-${nodeName}`), labels: { component: 'speaker' } },
    spec: { nodeName },
    status: { phase, podIP: addressOf(nodeName) },
  }
}

export function appPod(app: string, nodeName: string, ready: boolean): PodResource {
  return {
    metadata: { name: `${app}-${nodeName}`, namespace: 'default', labels: { app } },
    spec: { nodeName },
    status: { conditions: readiness(ready) },
  }
}

export function serviceObject(
  { name, app, policy, addresses, annotations, created, loses }: ServicePlan,
  index: number,
): ServiceResource {
  return {
    metadata: { name, namespace: 'default', annotations, ...(created && { creationTimestamp: created }) },
    spec: {
      type: 'LoadBalancer',
      selector: { app },
      ports: [{ protocol: loses === 'UDP flows' ? 'UDP' : 'TCP', port: 443 }],
      sessionAffinity: loses === 'affinity' ? 'ClientIP' : 'None',
      externalTrafficPolicy: policy,
      healthCheckNodePort: policy === 'Local' ? FIRST_NODE_PORT + index : undefined,
    },
    status: { loadBalancer: { ingress: addresses.map(ip => ({ ip })) } },
  }
}

export function sliceObject(
  { name, addresses }: Pick<ServicePlan, 'name' | 'addresses'>,
  pods: readonly PodResource[],
): EndpointSliceResource {
  const isIpv6 = addresses[0]!.includes(':')
  return {
    metadata: { name, namespace: 'default', labels: { 'kubernetes.io/service-name': name } },
    addressType: isIpv6 ? 'IPv6' : 'IPv4',
    endpoints: pods.map(({ metadata, spec }) => ({
      addresses: [(isIpv6 ? address6Of : addressOf)(spec!.nodeName!)],
      nodeName: spec!.nodeName,
      conditions: { ready: true },
      targetRef: { kind: 'Pod', name: metadata.name, uid: metadata.uid },
    })),
  }
}
