/** For each reason why a node does not announce a Service: what is at fault, and what to do about it. */

import { COMMON_NODE_FIX, OWN_NODE_FIX } from '../../../core/announcement/index.ts'
import type { AnnouncementCode, ReasonCode } from '../../../core/reasons/reason.ts'
import { shortList } from '../../../core/text/words.ts'
import type { FacingInterface } from '../../../speaker-api/index.ts'

type Culprit = 'advertisement' | 'node' | 'router' | 'endpoints'
type Advice = readonly [culprit: Culprit, fix: string]

/** The ports of memberlist and of the heartbeats. */
export const MEMBERLIST_PORTS = 'TCP and UDP 7946 and UDP 7947'

/** The advice for reasons that are no fault, or that never keep the last node from announcing. */
const EXPLAIN: Advice = ['node', 'metallbctl explain service shows the decision of every node']
const KUBE_PROXY: Advice = [
  'node',
  "read kube-proxy's log; if the node is meant to run without it, " +
    "start its speaker with --kube-proxy-health-address=''",
]
const LABEL: Advice = [
  'node',
  'remove the label node.kubernetes.io/exclude-from-external-load-balancers, ' +
    'or start the speakers with --ignore-exclude-lb',
]
const INTERFACES: Advice = ['node', 'name interfaces that exist and are up in spec.interfaces of the L2Advertisement']
const SUBNET: Advice = [
  'node',
  "connect the node to the address's network; if its link there has no address, " +
    'name it in spec.interfaces of the L2Advertisement',
]
const ADVERTISE: Advice = [
  'advertisement',
  'create an L2Advertisement or BGPAdvertisement that selects the pool, the Service and a node',
]

const ADVICE: Readonly<Record<string, Advice>> = {
  addressOfNode: EXPLAIN,
  addressesShareNode: EXPLAIN,
  aggregateLeavesPool: EXPLAIN,
  aggregateWithLocalPolicy: ['advertisement', 'add a BGPAdvertisement without aggregation'],
  announceFailed: INTERFACES,
  announceSkipped: LABEL,
  memberlistAddressLost: ['node', "restart kubelet with the node's new address, or give the node its address back"],
  apiServerLost: ['node', 'let the speaker reach the API server again'],
  cannotServeSharer: EXPLAIN,
  conflictingAdvertisements: [
    'advertisement',
    'give the BGPAdvertisements the same localPref and asPathPrepend, or different peers',
  ],
  electionLost: EXPLAIN,
  endpointNotForwarded: EXPLAIN,
  heldDown: EXPLAIN,
  invalidIP: ['node', "see who else writes the Service's status.loadBalancer"],
  ipNotAllowed: ['node', 'put the address into an IPAddressPool, or delete it from the Service to get another one'],
  loadBalancerIPChanged: EXPLAIN,
  localEndpointsTerminating: EXPLAIN,
  memberMissing: ['node', `see that all speakers run, and let ${MEMBERLIST_PORTS} pass between the nodes`],
  minorityPartition: [
    'node',
    'connect the nodes again: a node that sees a minority of the speakers announces nothing (--require-majority)',
  ],
  noCandidateForwards: KUBE_PROXY,
  noCommonNode: ['endpoints', COMMON_NODE_FIX],
  noEndpoints: ['endpoints', "look at the Service's selector and its Pods: none is ready to serve"],
  noIPAllocated: ['node', 'kubectl describe service shows what the controller says'],
  noLocalEndpoints: ['endpoints', 'run a Pod on a node that may announce, or set externalTrafficPolicy to Cluster'],
  noMatchingAdvertisement: ADVERTISE,
  noMatchingPeer: ['router', 'create a BGPPeer that selects the node, or let the BGPAdvertisement name other peers'],
  noNodeForwards: KUBE_PROXY,
  noPeerForFamily: ['router', 'set spec.dualStackAddressFamily of the BGPPeer, or add a peer of the other family'],
  noUsableInterface: INTERFACES,
  nodeAgentSilent: EXPLAIN,
  nodeDrained: ['node', 'uncordon a node, or remove its label metallb.io/drain'],
  nodeLabeledExcludeBalancers: LABEL,
  nodeMissing: EXPLAIN,
  nodeNetworkUnavailable: ['node', "repair the node's network: its CNI reports NetworkUnavailable"],
  nodeNotForwarding: KUBE_PROXY,
  nodeOffNetwork: SUBNET,
  ownerOffNetwork: SUBNET,
  nodeNotReady: EXPLAIN,
  nodeShutDown: ['node', 'start a node, or remove its shutdown taint'],
  notAdvertised: ADVERTISE,
  notLeased: [
    'node',
    "kubectl get dhcpleases shows the lease: see that the DHCP server runs and the nodes' clocks agree",
  ],
  notLoadBalancer: ['node', 'set spec.type of the Service to LoadBalancer'],
  notOwner: EXPLAIN,
  otherLoadBalancerClass: [
    'node',
    'give the speakers the same --lb-class as the controller and spec.loadBalancerClass of the Service, or set none',
  ],
  ownNodeCannotAnnounce: ['node', OWN_NODE_FIX],
  owner: EXPLAIN,
  ownerMayBePausing: EXPLAIN,
  preferredNodeMissing: EXPLAIN,
  serviceDeleted: EXPLAIN,
  waitingForAgent: EXPLAIN,
  sharedIPWithServiceSelector: [
    'advertisement',
    'remove the serviceSelectors of the L2Advertisement, or let the Service have an address of its own',
  ],
  speakerTooOld: ['node', 'upgrade the speaker'],
  speakerWaits: ['node', 'read the log of the speaker'],
} satisfies Record<AnnouncementCode, Advice>

/** A newer speaker may send a code that this release does not know. */
function adviceOn(code: string): Advice {
  return Object.hasOwn(ADVICE, code) ? ADVICE[code]! : EXPLAIN
}

export function adviceAgainst(code: ReasonCode): string {
  return adviceOn(code)[1]
}

export function culpritOf(code: string): Culprit {
  return adviceOn(code)[0]
}

export function apiServerAdvice(node: string): string {
  return (
    `see that ${node} reaches the Service kubernetes (a default route, kube-proxy, firewall), ` +
    'and that speakers have their Roles'
  )
}

export const CATCH_UP = 'if this lasts, see whether the speaker reaches the API server: its log has "apiServerLost"'
export const LINK_ADVICE = 'repair the link: cable, switch port, virtual network'
export const MTU_ADVICE =
  'give every interface on the path the same MTU: nodes, switch, routers, VPNs, tunnel of the CNI, Pods; ' +
  'and let ICMP "fragmentation needed" pass'

export function adviceOnSecrets(names: readonly string[]): string {
  return (
    `create or replace the Secret ${shortList(names)} in MetalLB's namespace, ` +
    'with the type kubernetes.io/basic-auth and the key password'
  )
}

export function adviceOnUnsentFamily(family: 'IPv4' | 'IPv6', peer: string): string {
  return (
    `see that the router has ${family} unicast enabled for the nodes, and that they have an ${family} address; ` +
    `metallbctl diagnose peer ${peer} shows the session`
  )
}

/** The sysctls with which the interface accepts packets whose replies leave by another one. */
export function looseRpFilter(name: string, interfaces: readonly FacingInterface[] = []): string {
  // sysctl writes the dot in the name of a VLAN interface as a slash.
  const setting = `net.ipv4.conf.${name.replaceAll('.', '/')}.rp_filter`
  const { lacksIpv4 } = interfaces.find(link => link.name === name) ?? {}
  return lacksIpv4 ? `${setting}=0 net.ipv4.conf.all.rp_filter=0` : `${setting}=2`
}

export const CLASS_ADVICE =
  'let spec.loadBalancerClass of the Service equal --lb-class of controller and speakers, ' +
  'or set neither; to change that field, create the Service anew'
