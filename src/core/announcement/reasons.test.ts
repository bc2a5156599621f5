/** Each reason names the object and the field to change. `metallbctl explain`, events and logs print these lines. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aBgpAdvertisement, aBgpPeer } from '../../testing/bgp/bgp-peer.ts'
import {
  aClusterState,
  aNode,
  anAdvertisement,
  anEndpoint,
  aService,
  NODES,
  type Scenario,
} from '../../testing/speaker/cluster-state.ts'
import { aReport } from '../../testing/speaker/reports.ts'
import type { BgpAdvertisement } from '../config/index.ts'
import { DRAIN_LABEL, EXCLUDE_LABEL, PREFERRED_NODE_ANNOTATION } from '../kubernetes/service.ts'
import { formatReason, type Reason } from '../reasons/reason.ts'
import {
  type Admitted,
  admit,
  type ClusterState,
  explainBgp,
  explainLayer2,
  type NodeReport,
  notAdvertised,
} from './index.ts'

interface Given extends Scenario {
  /** Changes all advertisements, of which each protocol has two. */
  ad?: Partial<Pick<BgpAdvertisement, 'nodes' | 'pools' | 'serviceSelectors'>>
  /** How node-a differs from the other nodes, which are healthy. */
  node?: Parameters<typeof aNode>[1]
  report?: Partial<NodeReport>
}

function stateOf({ ad, node, report, ...scenario }: Given) {
  const state = aClusterState({
    ads: ['l2', 'l2-too'].map(name => anAdvertisement({ name, ...ad })),
    nodes: NODES.map(name => aNode(name, name === 'node-a' ? node : {})),
    ...scenario,
  })
  const everywhere = { pools: new Set(['p']), nodes: new Set(NODES) }
  const advertisements = ['bgp', 'bgp-too'].map(name => aBgpAdvertisement({ name, ...everywhere, ...ad }))
  const healthy = aReport()
  const reports: ClusterState['reports'] = new Map(
    NODES.map(name => [name, name === 'node-a' ? { ...healthy, ...report } : healthy]),
  )
  const bgp = { peers: [aBgpPeer()], advertisements, bfdProfiles: [], extras: '' }
  return { ...state, reports, config: { ...state.config, bgp } }
}

const line = (reason: Reason) => `${reason.code} ${formatReason(reason)}`

const WEB = 'Service default/web'
const LOCAL = aService({ localTrafficPolicy: true, healthCheckNodePort: 31000 })
const EVERYWHERE = NODES.map(node => anEndpoint(node))
const PROD = [{ matchLabels: { env: 'prod' } }]

/** The reason is for layer 2, for BGP, or the same for both. */
const cases: { name: string; given: Given; both?: string; layer2?: string; bgp?: string }[] = [
  {
    name: 'another type',
    given: { service: aService({ type: 'NodePort' }) },
    both: `notLoadBalancer ${WEB} spec.type: type is NodePort`,
  },
  {
    name: 'no address',
    given: { service: aService({ ips: [] }) },
    both: `noIPAllocated ${WEB} status.loadBalancer.ingress: the controller has assigned no address yet`,
  },
  {
    name: 'an invalid address',
    given: { service: aService({ ips: ['x'] }) },
    both: `invalidIP ${WEB} status.loadBalancer.ingress: invalid LoadBalancer IP "x"`,
  },
  {
    name: 'one address of two outside the pool',
    given: { service: aService({ ips: ['10.0.0.1', 'fd09::1'] }) },
    both: `ipNotAllowed ${WEB} status.loadBalancer.ingress: no single pool contains 10.0.0.1 and fd09::1`,
  },
  {
    name: 'a class',
    given: { service: aService({ loadBalancerClass: 'other' }) },
    both:
      `otherLoadBalancerClass ${WEB} spec.loadBalancerClass: ` +
      `is of class "other", this speaker handles Services without a class`,
  },
  {
    name: 'no class',
    given: { lbClass: 'ours' },
    both: `otherLoadBalancerClass ${WEB} spec.loadBalancerClass: has no class, this speaker handles class "ours"`,
  },
  { name: 'no endpoints', given: { endpoints: [] }, both: `noEndpoints ${WEB}: no endpoint of the service can serve` },
  {
    name: 'no local endpoint',
    given: { service: LOCAL, endpoints: [anEndpoint('node-b')] },
    both:
      `noLocalEndpoints ${WEB} spec.externalTrafficPolicy: ` +
      `externalTrafficPolicy is Local and no endpoint on node node-a can serve`,
  },
  {
    name: 'a terminating endpoint',
    given: { service: LOCAL, endpoints: [{ ...anEndpoint('node-a'), terminating: true }, anEndpoint('node-b')] },
    both:
      `localEndpointsTerminating ${WEB} spec.externalTrafficPolicy: ` +
      `externalTrafficPolicy is Local and every endpoint on node node-a is terminating`,
  },
  {
    name: 'a new endpoint',
    given: { service: LOCAL, endpoints: EVERYWHERE, report: { failingPorts: [31000] } },
    both:
      `endpointNotForwarded ${WEB} spec.healthCheckNodePort: ` +
      `the endpoint on node node-a is new, and kube-proxy there has not confirmed that it forwards to it`,
  },
  {
    name: 'an unhealthy kube-proxy',
    given: { report: { forwarding: 'failed' } },
    both:
      'nodeNotForwarding ' +
      'kube-proxy on node node-a fails its health check, so the node may not forward Service traffic',
  },
  {
    name: 'no network',
    given: { node: { networkUnavailable: true } },
    both: "nodeNetworkUnavailable Node node-a status.conditions: speaker's node has NodeNetworkUnavailable condition",
  },
  {
    name: 'the label that excludes',
    given: { node: { labels: { [EXCLUDE_LABEL]: '' } } },
    both: `nodeLabeledExcludeBalancers Node node-a metadata.labels: speaker's node has labeled '${EXCLUDE_LABEL}'`,
  },
  {
    name: 'the label that drains',
    given: { node: { labels: { [DRAIN_LABEL]: '' } } },
    layer2: 'nodeDrained node node-a is labelled metallb.io/drain',
    bgp:
      'nodeDrained node node-a is labelled metallb.io/drain: ' +
      'routers should prefer other nodes (GRACEFUL_SHUTDOWN)',
  },
  {
    name: 'a cordon',
    given: { node: { unschedulable: true }, report: { drainCordoned: true } },
    layer2: 'nodeDrained node node-a is cordoned',
    bgp: 'owner announces 192.168.1.240/32',
  },
  {
    name: 'advertisements for other nodes',
    given: { ad: { nodes: new Set(['node-b']) } },
    layer2: 'noMatchingAdvertisement no advertisement matching service on node node-a: l2, l2-too select other nodes',
    bgp: 'notOwner no BGPAdvertisement for pool p selects node node-a',
  },
  {
    name: 'advertisements for other Services',
    given: { ad: { serviceSelectors: PROD } },
    layer2: 'noMatchingAdvertisement no L2Advertisement for pool p matches the service',
    bgp:
      `noMatchingAdvertisement ${WEB} metadata.labels: no advertisement matching service: ` +
      `bgp, bgp-too select other services`,
  },
  {
    name: 'a shared address with service selectors',
    given: {
      ad: { serviceSelectors: PROD },
      service: aService({ labels: { env: 'prod' }, annotations: { 'metallb.io/allow-shared-ip': 'k' } }),
    },
    layer2:
      'sharedIPWithServiceSelector L2Advertisement l2 spec.serviceSelectors: ' +
      'allow-shared-ip is incompatible with serviceSelectors on L2 advertisements',
  },
  {
    name: 'no usable interface',
    given: {
      ads: [
        anAdvertisement({ name: 'one', interfaces: new Set(['eth2']) }),
        anAdvertisement({ name: 'two', interfaces: new Set(['eth1']) }),
        anAdvertisement({ name: 'elsewhere', nodes: new Set(['node-c']) }),
      ],
      interfaces: { 'node-a': [], 'node-b': ['eth1'], 'node-c': [] },
    },
    layer2:
      'noUsableInterface L2Advertisement one, two spec.interfaces: ' +
      'none of the selected interfaces (eth1, eth2) can be used on node node-a',
  },
  {
    name: 'no speaker',
    given: { members: ['node-b'] },
    layer2: 'memberMissing Node node-a: no live speaker on this node',
  },
  {
    name: 'no Node object',
    given: { nodes: [aNode('node-b')] },
    layer2: 'nodeMissing node node-a has no Node object, and another node can announce the service',
  },
  {
    name: 'no Node object and no memberlist',
    given: { nodes: [aNode('node-b')], members: undefined },
    layer2: 'nodeMissing Node node-a: no such node',
  },
  {
    name: 'hold-down',
    given: { held: ['node-a'] },
    layer2: 'heldDown node node-a came back a short time ago and does not take addresses back yet (--hold-down)',
  },
  {
    name: 'another preferred node',
    given: { service: aService({ annotations: { [PREFERRED_NODE_ANNOTATION]: 'node-c' } }) },
    layer2: `electionLost ${WEB} metadata.annotations: node node-c is preferred (metallb.io/preferred-node)`,
  },
  {
    name: 'no other candidate',
    given: { members: ['node-a'], service: aService({ ips: ['10.0.0.1', '2001:db8::1'] }) },
    layer2: 'owner the only candidate for 10.0.0.1',
    bgp: 'owner announces 10.0.0.1/32 and 2001:db8::1/128',
  },
  {
    name: 'no other candidate, and a drain',
    given: { members: ['node-a'], node: { labels: { [DRAIN_LABEL]: '' } } },
    layer2:
      'nodeDrained node node-a is labelled metallb.io/drain; it still announces, because no other ' +
      'candidate is better',
  },
  {
    name: 'the highest preference for a shared address',
    given: {
      ads: [anAdvertisement({ preferredNodes: new Map([['node-a', 1]]) })],
      others: [aService({ name: 'dns' })],
    },
    layer2: 'owner first of 3 candidates for 192.168.1.240, shared by 2 services',
  },
  {
    name: 'a lower preference for a shared address',
    given: {
      ads: [anAdvertisement({ preferredNodes: new Map([['node-b', 1]]) })],
      others: [aService({ name: 'dns' })],
    },
    layer2: 'electionLost node node-b comes first of 3 for 192.168.1.240 (elected for 2 services that share addresses)',
  },
]

for (const { name, given, both, layer2 = both, bgp = both } of cases)
  for (const [protocol, explain, expected] of [
    ['layer 2', explainLayer2, layer2],
    ['BGP', explainBgp, bgp],
  ] as const)
    if (expected !== undefined)
      test(`the last reason of a node in ${protocol}, with ${name}`, () => {
        const state = stateOf(given)
        const { reasons } = explain(state.service, state, ['node-a']).nodes[0]!
        assert.equal(line(reasons.at(-1)!), expected)
      })

test('a Service that no advertisement selects has the reason at its pool, or at its labels', () => {
  const whyNot = (ad: Given['ad'], labels = {}) => {
    const { service, config } = stateOf({ ad, service: aService({ labels }) })
    const reason = notAdvertised(admit(service, config) as Admitted, config)
    return reason && line(reason)
  }
  assert.equal(whyNot({}), undefined)
  assert.equal(whyNot({ serviceSelectors: PROD }, { env: 'prod' }), undefined)
  assert.equal(
    whyNot({ pools: new Set(['other']) }),
    'notAdvertised IPAddressPool metallb-system/p: no L2Advertisement or BGPAdvertisement selects pool p',
  )
  assert.equal(
    whyNot({ serviceSelectors: PROD }),
    `notAdvertised ${WEB} metadata.labels: ` +
      `the advertisements of pool p, l2, l2-too, bgp, bgp-too, select other services`,
  )
})
