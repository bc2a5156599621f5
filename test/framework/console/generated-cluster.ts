/** Clusters of three sizes for the page, as objects in memory. Each has a few things wrong. */
import type { KubeObject } from '../../../src/core/kubernetes/object.ts'
import { object, peer, pod, withMetadata } from '../../../src/testing/kubernetes/cluster-objects.ts'

export interface GeneratedNode {
  readonly name: string
  readonly address: string
  readonly rack: number
  readonly state?: 'dead' | 'drained'
}

export interface GeneratedService {
  /** `namespace/name`. */
  readonly key: string
  readonly pool?: string
  readonly addresses: readonly string[]
  /** The nodes that announce it. Without any it has no endpoints. */
  readonly nodes: readonly string[]
  /** An address that it requests in vain. */
  readonly asksFor?: string
}

export interface GeneratedCluster {
  readonly nodes: readonly GeneratedNode[]
  /** Addresses by name. The pool `lan` is announced by layer 2, the others by BGP. */
  readonly pools: Readonly<Record<string, readonly string[]>>
  readonly services: readonly GeneratedService[]
  /** The one BGP session that is down. */
  readonly down?: { readonly node: string; readonly router: string }
}

const times = <T>(length: number, make: (index: number) => T) => Array.from({ length }, (_, index) => make(index))

export const SMALL: GeneratedCluster = {
  nodes: times(3, index => ({ name: `node${index + 1}`, address: `192.168.10.${11 + index}`, rack: 1 })),
  pools: { lan: ['192.168.10.200-192.168.10.219'], public: ['203.0.113.0/27'] },
  services: [
    { key: 'shop/web', pool: 'lan', addresses: ['192.168.10.200'], nodes: ['node1'] },
    { key: 'shop/api', pool: 'lan', addresses: ['192.168.10.201'], nodes: ['node2'] },
    { key: 'dns/resolver', pool: 'lan', addresses: ['192.168.10.202'], nodes: ['node3'] },
    { key: 'mail/smtp', pool: 'lan', addresses: ['192.168.10.203'], nodes: ['node1'] },
    { key: 'ci/git', pool: 'lan', addresses: ['192.168.10.204'], nodes: ['node3'] },
    { key: 'shop/checkout', pool: 'lan', addresses: ['192.168.10.205'], nodes: [] },
    { key: 'ingress/gateway', pool: 'public', addresses: ['203.0.113.1'], nodes: ['node1', 'node2', 'node3'] },
    { key: 'vpn/wireguard', pool: 'public', addresses: ['203.0.113.2'], nodes: ['node1', 'node2'] },
  ],
  down: { node: 'node3', router: 'rack1-b' },
}

/** As long as Kubernetes allows. */
const LONG_KEY = `${'analytics'.repeat(7)}/${'collector'.repeat(7)}`

export const MEDIUM = larger(30, 700, 10, index => `worker-${String(index + 1).padStart(2, '0')}`)
export const LARGE = larger(300, 10_000, 30, index => `metal-${index + 1}.frankfurt-2.production.example.com`)
export const SIZES = { '3 nodes': SMALL, '30 nodes': MEDIUM, '300 nodes': LARGE }

function larger(
  size: number,
  serviceCount: number,
  perRack: number,
  nameOf: (index: number) => string,
): GeneratedCluster {
  const nodes = times(size, (index): GeneratedNode => {
    const rack = 1 + Math.floor(index / perRack)
    const state = index === 6 ? 'dead' : index === 13 ? 'drained' : undefined
    return { name: nameOf(index), address: `10.0.${rack}.${11 + (index % perRack)}`, rack, state }
  })
  const working = nodes.filter(({ state }) => state === undefined).map(({ name }) => name)
  const nodeAt = (index: number) => working[index % working.length]!
  const keyOf = (index: number) => `team-${index % 40}/${['web', 'api', 'queue', 'cache'][index % 4]}-${index}`
  const onLan = times(502, index => ({
    key: keyOf(index),
    pool: 'lan',
    addresses: [`172.16.${index >> 8}.${index & 255}`],
    nodes: index % 90 === 89 ? [] : [nodeAt(index)],
  }))
  const routed = times(serviceCount - onLan.length - 2, index => ({
    key: keyOf(onLan.length + index),
    pool: 'public',
    addresses: [`198.18.${index >> 8}.${index & 255}`],
    nodes: [nodeAt(index), nodeAt(index + 11)],
  }))
  const addresses = ['198.18.200.200', '2001:db8:aaaa:bbbb:cccc:dddd:eeee:ffff']
  return {
    nodes,
    pools: { lan: ['172.16.0.0/23'], public: ['198.18.0.0/16', '2001:db8:aaaa:bbbb::/64'] },
    services: [
      ...onLan,
      ...routed,
      { key: LONG_KEY, pool: 'public', addresses, nodes: working },
      { key: 'legacy/billing', addresses: [], nodes: [], asksFor: '192.0.2.7' },
    ],
    down: { node: nameOf(21), router: `rack${nodes[21]!.rack}-b` },
  }
}

/** Each rack has two. */
export function routersOf(rack: number) {
  return ['a', 'b'].map((side, index) => ({ name: `rack${rack}-${side}`, address: `10.0.${rack}.${index + 1}` }))
}

const METALLB = 'metallb.io/v1beta1'

export function objectsOf({ nodes, pools, services }: GeneratedCluster): KubeObject[] {
  const rackOf = new Map(nodes.map(({ name, rack }) => [name, rack]))
  const peersOf = (rack: number) =>
    routersOf(rack).map(({ name, address }) => {
      const nodeSelectors = [{ matchLabels: { rack: String(rack) } }]
      return peer(name, { myASN: 64512, peerASN: 65000 + rack, peerAddress: address, nodeSelectors })
    })
  const routed = Object.keys(pools).filter(name => name !== 'lan')
  return [
    pod('controller', 'controller', RUNNING, { containers: [containerOf('controller')] }),
    ...nodes.flatMap(nodeObjects),
    ...Object.entries(pools).map(([name, addresses]) =>
      object(METALLB, 'IPAddressPool', { name }, { spec: { addresses } }),
    ),
    object(METALLB, 'L2Advertisement', { name: 'lan' }, { spec: { ipAddressPools: ['lan'] } }),
    object(METALLB, 'BGPAdvertisement', { name: 'public' }, { spec: { ipAddressPools: routed } }),
    ...[...new Set(rackOf.values())].flatMap(peersOf),
    ...services.flatMap(service => serviceObjects(service, node => rackOf.get(node)!)),
  ]
}

const RUNNING = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] }

function containerOf(name: string) {
  return { name, image: `registry.example.com/metallb/${name}:v0.1.0` }
}

function nodeObjects({ name, address, rack, state }: GeneratedNode): KubeObject[] {
  const labels = { rack: String(rack), ...(state === 'drained' && { 'metallb.io/drain': '' }) }
  const ready =
    state === 'dead' ? { status: 'Unknown', message: 'Kubelet stopped posting node status.' } : { status: 'True' }
  const status = { addresses: [{ type: 'InternalIP', address }], conditions: [{ type: 'Ready', ...ready }] }
  return [
    object('v1', 'Node', { name, labels }, { status }),
    pod('speaker', `speaker-${name}`, RUNNING, { nodeName: name, containers: [containerOf('speaker')] }),
  ]
}

/** The Service, its EndpointSlice, and what speakers write about it. */
export function serviceObjects(given: GeneratedService, rackOf: (node: string) => number = () => 1): KubeObject[] {
  const { key, pool, addresses, nodes, asksFor } = given
  const [namespace, name] = key.split('/') as [string, string]
  const annotations = {
    ...(pool && { 'metallb.io/ip-allocated-from-pool': pool }),
    ...(asksFor && { 'metallb.io/loadBalancerIPs': asksFor }),
  }
  const spec = {
    type: 'LoadBalancer',
    clusterIPs: ['10.96.0.1', 'fd00::1'].slice(0, addresses.length || 1),
    ports: [{ port: 80 }],
    externalTrafficPolicy: 'Local',
    selector: { app: name },
  }
  const status = { loadBalancer: { ingress: addresses.map(ip => ({ ip })) } }
  const endpoints = nodes.map((nodeName, index) => ({ addresses: [`10.244.${index & 255}.5`], nodeName }))
  const slice = object('discovery.k8s.io/v1', 'EndpointSlice', { namespace, name }, { endpoints })
  const announcements = nodes.map(node => {
    const peers = routersOf(rackOf(node)).map(router => router.name)
    const status = { node, serviceName: name, serviceNamespace: namespace, ...(pool !== 'lan' && { peers }) }
    const kind = pool === 'lan' ? 'ServiceL2Status' : 'ServiceBGPStatus'
    return object(METALLB, kind, { name: `${namespace}-${name}-${node}` }, { status })
  })
  return [
    object('v1', 'Service', { namespace, name, annotations }, { spec, status }),
    withMetadata(slice, { labels: { 'kubernetes.io/service-name': name } }),
    ...announcements,
  ]
}
