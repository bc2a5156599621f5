/** The configuration of MetalLB and of the router, and the Services that clients use. */
import type { KubeObject } from '../../src/core/kubernetes/object.ts'
import { type NodePlan, type Plan, SERVICE_RANGE, SERVICE_RANGE6 } from '../../src/lab/index.ts'
import { addressesOf } from '../framework/faults/network.ts'
import type { Options } from '../framework/faults/scenario.ts'
import type { WatchedService } from '../framework/guarantees/history.ts'
import { type BirdSession, buildBirdConfig } from '../framework/routers/bird-config.ts'
import { ECHO_CONTAINER } from '../framework/workloads/index.ts'

export const NAMESPACE = 'metallb-system'
const PASSWORD = 'secret'

export type ServicePlan = Omit<WatchedService, 'addresses'> & { readonly healthCheckNodePort?: number }

/** Those with policy Cluster have a Pod on each node. The Pods of the others move. */
export const SERVICES: readonly ServicePlan[] = [
  { name: 'lan-1', protocol: 'layer2', policy: 'Cluster' },
  { name: 'lan-2', protocol: 'layer2', policy: 'Cluster' },
  { name: 'lan-3', protocol: 'layer2', policy: 'Cluster' },
  { name: 'lan-4', protocol: 'layer2', policy: 'Cluster' },
  { name: 'lan-local-1', protocol: 'layer2', policy: 'Local', healthCheckNodePort: 30_001 },
  { name: 'lan-local-2', protocol: 'layer2', policy: 'Local', healthCheckNodePort: 30_002 },
  { name: 'routed', protocol: 'bgp', policy: 'Cluster' },
  { name: 'routed-local', protocol: 'bgp', policy: 'Local', healthCheckNodePort: 30_003 },
]

type Manifest = KubeObject & { readonly [field: string]: unknown }

export function service({ name, protocol, policy, healthCheckNodePort }: ServicePlan): Manifest {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace: 'default', annotations: { 'metallb.io/address-pool': protocol } },
    spec: {
      type: 'LoadBalancer',
      selector: { policy },
      ports: [{ port: 80, targetPort: 8080 }],
      ipFamilyPolicy: 'RequireDualStack',
      externalTrafficPolicy: policy,
      allocateLoadBalancerNodePorts: false,
      healthCheckNodePort,
    },
  }
}

/** The lab runs its own web server instead of the command, which echoes too. */
export function pod(name: string, policy: ServicePlan['policy'], nodeName: string): Manifest {
  const container = { ...ECHO_CONTAINER, ports: [{ containerPort: 8080 }] }
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'default', labels: { policy } },
    spec: { nodeName, terminationGracePeriodSeconds: 0, containers: [container] },
  }
}

function resource(kind: string, name: string, spec: object, labels = {}): Manifest {
  const apiVersion = `metallb.io/${kind === 'BGPPeer' ? 'v1beta2' : 'v1beta1'}`
  return { apiVersion, kind, metadata: { name, namespace: NAMESPACE, labels }, spec }
}

export const PEER_SECRET: Manifest = {
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'second-peer', namespace: NAMESPACE },
  type: 'kubernetes.io/basic-auth',
  data: { password: btoa(PASSWORD) },
}

/** The test's webhooks skip objects with this label. */
export const UNCHECKED = 'unchecked'
export const OVERLAPPING_POOL = resource(
  'IPAddressPool',
  'overlap',
  { addresses: [SERVICE_RANGE] },
  { [UNCHECKED]: '' },
)

export function configuration({ router }: Plan, { namesInterface, bfd, bgpNodes }: Options): Manifest[] {
  const peer = {
    myASN: 64_512,
    peerASN: 64_513,
    holdTime: '6s',
    connectTime: '2s',
    nodeSelectors: bgpNodes.map(node => ({ matchLabels: { 'kubernetes.io/hostname': node } })),
  }
  return [
    PEER_SECRET,
    resource('IPAddressPool', 'layer2', { addresses: [SERVICE_RANGE, SERVICE_RANGE6] }),
    resource('IPAddressPool', 'bgp', { addresses: ['203.0.113.16/28', '2001:db8:113::10/124'] }),
    resource('L2Advertisement', 'layer2', { ipAddressPools: ['layer2'], interfaces: namesInterface ? ['eth0'] : [] }),
    resource('BGPAdvertisement', 'bgp', { ipAddressPools: ['bgp'] }),
    resource('BFDProfile', 'bfd', { receiveInterval: 700, transmitInterval: 700, detectMultiplier: 3 }),
    resource('BGPPeer', 'first', {
      ...peer,
      peerAddress: router.address,
      dualStackAddressFamily: true,
      bfdProfile: bfd ? 'bfd' : undefined,
    }),
    resource('BGPPeer', 'second', { ...peer, peerAddress: router.address6, passwordSecret: PEER_SECRET.metadata }),
  ]
}

/** The router is both peers. It uses the routes of the first only, so the loss of the second must change nothing. */
export function routerConfig({ router, nodes }: Plan, { bfd }: Options, logFile: string): string {
  const common = { local: 'as 64513', options: ['debug { states, events }'] }
  const first = (name: string, address: string): BirdSession => ({
    ...common,
    name,
    neighbor: `${address} as 64512`,
    families: ['ipv4', 'ipv6'],
    bfd,
  })
  const second = ({ name, address6 }: NodePlan): BirdSession => ({
    ...common,
    name: `${name}_second`,
    neighbor: `${address6} as 64512`,
    families: ['ipv6'],
    imports: 'none',
    password: PASSWORD,
  })
  return buildBirdConfig({
    routerId: router.address,
    logFile,
    bfd: { intervalMs: 700, multiplier: 3 },
    forwards: ['ipv4', 'ipv6'],
    sessions: nodes.flatMap(node => [
      ...addressesOf(node).map((address, i) => first(`${node.name}_first${i}`, address)),
      second(node),
    ]),
  })
}
