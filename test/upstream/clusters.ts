/** The clusters of the comparison. An event runs in a second cluster only if its outcome can differ there. */
import type { ClusterOptions } from '../framework/kubernetes/setup/start.ts'
import type { EventName } from './events.ts'
import { FLOW_SERVICES, INGRESS_SERVICES, SERVICES, type Service } from './results.ts'

export interface ComparedCluster extends ClusterOptions {
  /** The heading of its table. */
  readonly title: string
  /** kube-proxy's health port listens only on loopback, as in k3s. */
  readonly hidesProxyHealth?: boolean
  /** The applications are behind Traefik. */
  readonly hasIngress?: boolean
  /**
   * The cluster's own programs can use up the machine, so all installations get the same CPU request. Otherwise the
   * test would measure how they compete with each other, which they do in no real cluster.
   */
  readonly fillsMachine?: boolean
  /** Each installation has the resources of its manifests, so none has a CPU request. */
  readonly lacksRequests?: boolean
  /** Between nodes, only the ports that upstream needs are open. */
  readonly hasFirewall?: boolean
  /** `default` is upstream's manifest with our images. */
  readonly replacesOnlyImages?: boolean
  /** Default: layer 2 and BGP with each policy, on the node that the event hits. */
  readonly services?: readonly Service[]
  readonly events: readonly EventName[]
}

export const COMPARED_CLUSTERS: readonly ComparedCluster[] = [
  {
    name: 'workers',
    title: 'One server and two workers',
    nodes: 3,
    proxy: 'nftables',
    hidesProxyHealth: true,
    fillsMachine: true,
    events: [
      'hang',
      'reboot',
      'k3s-killall',
      'frozen-speaker',
      'kubelet-restart',
      'rollout',
      'restart-reused-ports',
      'pause-reused-ports',
      'link-flap',
      'drain',
      'delete-node',
      'power-loss',
      'server-hang',
    ],
  },
  {
    name: 'three-servers',
    title: 'Three servers',
    nodes: 3,
    servers: 3,
    proxy: 'nftables',
    fillsMachine: true,
    events: ['switch-reboot', 'power-loss-all'],
  },
  {
    name: 'behind-ingress',
    title: 'Three nodes with an ingress',
    nodes: 3,
    proxy: 'nftables',
    hasIngress: true,
    fillsMachine: true,
    services: INGRESS_SERVICES,
    events: ['long-link-flap', 'pauses', 'long-pause', 'power-loss', 'hang'],
  },
  {
    name: 'cut-off',
    title: 'A node pauses or is cut off, and returns',
    nodes: 3,
    proxy: 'nftables',
    services: FLOW_SERVICES,
    events: [
      'long-link-flap',
      'pauses',
      'long-pause',
      'cut',
      'cannot-send',
      'cannot-receive',
      'pauses-after-cut',
      'filtered-pause',
    ],
  },
  {
    name: 'four-nodes',
    title: 'Four nodes',
    nodes: 4,
    proxy: 'nftables',
    // With policy Cluster, the broken paths to other nodes' Pods would hide all else.
    services: SERVICES.filter(({ protocol, policy }) => protocol === 'layer2' && policy === 'Local'),
    events: ['half-deaf-pause'],
  },
  {
    name: 'two-nodes',
    title: 'Two nodes',
    nodes: 2,
    proxy: 'iptables',
    events: ['api-restart', 'kubeadm-reset', 'server-power-loss', 'shutdown-evpn', 'cpu-shortage'],
  },
  {
    name: 'saturated',
    title: 'Three nodes without CPU requests',
    nodes: 3,
    proxy: 'nftables',
    lacksRequests: true,
    events: ['cpu-shortage'],
  },
  {
    name: 'firewall',
    title: 'Three nodes with a firewall',
    nodes: 3,
    proxy: 'nftables',
    hasFirewall: true,
    events: ['speaker-stall', 'long-link-flap', 'pause', 'hang', 'link-loss'],
  },
  {
    name: 'only-images',
    title: "Three nodes, where ours without high availability runs in upstream's Pods",
    nodes: 3,
    proxy: 'nftables',
    replacesOnlyImages: true,
    events: ['link-flap'],
  },
  {
    name: 'one-node',
    title: 'One node',
    nodes: 1,
    proxy: 'nftables',
    events: ['rollout-new-clients', 'power-loss-all', 'router-reboot'],
  },
]
