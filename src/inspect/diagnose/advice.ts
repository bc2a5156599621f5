const KUBE_PROXY_ADVICE =
  "read kube-proxy's log; if the node is meant to run without it, start its speaker with --kube-proxy-health-address=''"

/** What to do about a reason why no node announces a Service. */
const ADVICE: Readonly<Record<string, string>> = {
  noMatchingAdvertisement:
    'create an L2Advertisement or BGPAdvertisement that selects the pool, the Service and a node',
  noEndpoints: "look at the Service's selector and its Pods: none is ready to serve",
  noLocalEndpoints: 'run a Pod on a node that may announce, or set externalTrafficPolicy to Cluster',
  nodeLabeledExcludeBalancers:
    'remove the label node.kubernetes.io/exclude-from-external-load-balancers, or start the speakers with --ignore-exclude-lb',
  nodeNetworkUnavailable: "repair the node's network: its CNI reports NetworkUnavailable",
  nodeDrained: 'uncordon a node, or remove its label metallb.io/drain',
  nodeNotForwarding: KUBE_PROXY_ADVICE,
  noNodeForwards: KUBE_PROXY_ADVICE,
  nodeShutDown: 'start a node, or remove its shutdown taint',
  memberMissing: 'see that all speakers run, and let TCP and UDP 7946 and UDP 7947 pass between the nodes',
  minorityPartition:
    'connect the nodes again: a node that sees a minority of the speakers announces nothing (--require-majority)',
  noUsableInterface: 'name interfaces that exist and are up in spec.interfaces of the L2Advertisement',
  announceFailed: 'name interfaces that exist and are up in spec.interfaces of the L2Advertisement',
  sharedIPWithServiceSelector:
    'remove the serviceSelectors of the L2Advertisement, or let the Service have an address of its own',
  otherLoadBalancerClass: 'compare spec.loadBalancerClass of the Service with --lb-class of the speakers',
  ipNotAllowed: 'put the address into an IPAddressPool, or delete it from the Service to get another one',
  noMatchingPeer: 'create a BGPPeer that selects the node, or let the BGPAdvertisement name other peers',
}

export const BFD_ADVICE = 'enable BFD on the router, and let UDP 3784 and 3785 pass, over several hops 4784'

export function adviceAgainst(code: string): string {
  return ADVICE[code] ?? 'metallbctl explain service shows the decision of every node'
}
