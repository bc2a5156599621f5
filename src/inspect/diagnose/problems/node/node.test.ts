import type { KubeObject } from '../../../../core/kubernetes/object.ts'
import type { ProbeAnswer } from '../../../../speaker-api/index.ts'
import {
  aboutNode,
  aboutService,
  answeredBy,
  aView,
  BY_BGP,
  CLIENT,
  closed,
  ETH0,
  type Fault,
  HIDDEN,
  IP,
  probed,
  TO,
  testPhase,
  VIEWS,
} from '../../../../testing/inspect/diagnosis.ts'
import { service, slice } from '../../../../testing/kubernetes/cluster-objects.ts'
import type { Attempt } from '../../collect/probers.ts'

const FORWARDS = 'pass forwarding: test packets are forwarded to an endpoint by n1'
const UNTESTED = 'skipped forwarding: no test packet was followed to an endpoint'
const NOT_FORWARDING = [
  'fail forwarding @n1: n1 does not forward packets that arrive on eth0',
  /^next: on n1, run sysctl -w net.ipv4.ip_forward=1/,
]
const KUBE_PROXY = /^next: check that kube-proxy on n1/
const FIREWALL = /^next: on n1, run tcpdump/
const ADD_ROUTE =
  /^next: add a route to the clients by eth0, or enable the return path .* sysctl -w net.ipv4.conf.eth0.rp_filter=2$/
const NO_ROUTE = [
  'fail return-path @n1: n1 has no route back to 198.51.100.1',
  'next: ip route add 198.51.100.1 via ROUTER dev eth0',
]

const about = (n1: Partial<ProbeAnswer>, fault?: Fault) => aboutService({ ...probed({ n1 }), ...fault })
const given = { client: CLIENT.client }
const filtered = {
  clients: [{ ...CLIENT, isAccepted: false, back: 'eth1' }],
  interfaces: [
    { ...ETH0, name: 'eth1' },
    { ...ETH0, rpFilter: 1 },
  ],
}
const noRoute = (isAccepted: boolean) => ({ clients: [{ ...CLIENT, isAccepted, back: undefined }] })
const asymmetric = { clients: [{ ...CLIENT, back: 'eth1' }] }
const twoUplinks = { clients: [...asymmetric.clients, { ...CLIENT, interface: 'eth1' }] }
const noAddress = { connections: [closed(TO.address), TO.clusterIP, TO.endpoint] }
const noClusterIp = { connections: [TO.address, closed(TO.clusterIP), TO.endpoint] }
const withSpec = (spec: object) => ({ objects: { service: service('web', IP, spec) } })
const limited = withSpec({ loadBalancerSourceRanges: ['203.0.113.0/24'] })
const proxied = {
  ...service('web'),
  status: { loadBalancer: { ingress: [{ ip: IP, ipMode: 'Proxy' }, { ip: '192.0.2.11' }] } },
} as KubeObject
/** What n2 sent as a client. */
const sent = (changes: Partial<Attempt>, n1: Partial<ProbeAnswer> = {}, fault?: Fault) =>
  aboutService({
    ...probed(
      { n1 },
      { attempts: [{ via: IP, address: IP, port: 80, answer: 'accepted', from: 'n2', through: 'n1', ...changes }] },
    ),
    ...fault,
  })
const oneClosed = {
  connections: [TO.address, { ...TO.endpoint, on: 'n1' }, closed({ ...TO.endpoint, address: '10.0.0.2' })],
}
const kernel = (changes: Partial<ProbeAnswer>) => aboutNode({ facts: probed({ n1: changes }).probes.answers[0]! })

testPhase('node', [
  ['it forwards', () => sent({}), FORWARDS],
  ['only announcing nodes count', () => aboutService(probed({ n2: noAddress })), FORWARDS],
  [
    'nodes that announce by BGP count',
    () => about({}, { objects: BY_BGP, views: VIEWS.with(2, aView('n3', { bgp: true })) }),
    `${FORWARDS}, n3`,
  ],
  [
    'nothing announces it',
    () => aboutService({ objects: { advertisement: undefined } }),
    'skipped forwarding: no node announces the Service',
  ],
  ['it is denied', () => aboutService(HIDDEN), 'unknown forwarding: you may not read which nodes announce the Service'],
  [
    'nobody probed',
    () => aboutService({ views: VIEWS }),
    'skipped forwarding: only the speakers of a running cluster can test it',
  ],
  [
    'only other nodes probed',
    () => aboutService(probed({ n1: { node: 'n4' } })),
    'unknown forwarding: no speaker could be queried for a test',
  ],
  ['forwarding is off', () => about({ interfaces: [{ ...ETH0, isForwarding: false }] }), ...NOT_FORWARDING],
  ['conntrack has room', () => about({ tracked: { count: 94, most: 100 } }), FORWARDS],
  [
    'conntrack is nearly full',
    () => about({ tracked: { count: 95, most: 100 } }),
    /^fail conntrack @n1: n1 tracks 95 of at most 100 connections/,
    /^next: raise net.netfilter.nf_conntrack_max/,
  ],
  [
    'rp_filter drops some clients',
    () => about(filtered),
    'warn return-path @n1 #reversePathFilter: n1 drops packets from clients behind the ' +
      'default route that arrive on eth0: replies would leave by eth1, and rp_filter is 1',
    ADD_ROUTE,
  ],
  [
    'rp_filter drops the client',
    () => about(filtered, given),
    /^fail return-path @n1 #reversePathFilter: n1 drops packets from 198.51.100.1 /,
    ADD_ROUTE,
  ],
  [
    'rp_filter drops on a VLAN, with the return path',
    () =>
      about({
        clients: [{ ...filtered.clients[0]!, interface: 'eth0.5' }],
        neighbors: [{ ...answeredBy(), interface: 'eth0.5' }],
        hasReturnPath: true,
      }),
    /^warn return-path/,
    'next: sysctl -w net.ipv4.conf.eth0/5.rp_filter=2',
  ],
  [
    'only this node has no default route',
    () => about(noRoute(true)),
    'warn return-path @n1: n1 has no default route, and cannot answer clients in other networks',
    'next: ip route add default via ROUTER dev eth0',
  ],
  ['there is no route to the client', () => about(noRoute(true), given), ...NO_ROUTE],
  [
    'the return path needs no route',
    () => about({ ...noRoute(true), hasReturnPath: true }, given),
    /^unknown outside-hosts: the path of client 198.51.100.1 was not tested/,
    /--wait-for-client/,
    FORWARDS,
  ],
  ['but the filter does', () => about({ ...noRoute(false), hasReturnPath: true }, given), ...NO_ROUTE],
  [
    'the path is asymmetric',
    () => about(asymmetric, given),
    /^fail return-path @n1 #asymmetricPath: .* from 198.51.100.1 arrive on eth0, and replies leave by eth1/,
    /^next: .* or enable the return path/,
  ],
  [
    'the return path makes it symmetric',
    () => about({ ...asymmetric, hasReturnPath: true }),
    /^skipped outside-hosts/,
    FORWARDS,
  ],
  [
    'replies leave by another uplink',
    () => about(twoUplinks, { objects: BY_BGP, views: VIEWS.with(0, aView('n1', { bgp: true })) }),
    FORWARDS,
  ],
  [
    'by layer 2, the uplink to a BGP peer does not count',
    () => about(twoUplinks),
    /^warn return-path @n1 #asymmetricPath/,
    /^next: .* or enable the return path/,
  ],
  ['an endpoint is outside', () => about({ untested: ['203.0.113.9'], connections: [TO.endpoint] }), UNTESTED],
  ['the endpoints are UDP', () => about({ connections: [{ ...TO.endpoint, protocol: 'UDP' }] }), UNTESTED],
  ['no endpoint answers', () => about({ connections: [closed(TO.address), closed(TO.endpoint)] }), UNTESTED],
  ['packets pass, whatever the setting', () => sent({}, { interfaces: [{ ...ETH0, isForwarding: false }] }), FORWARDS],
  [
    'kube-proxy lacks the address',
    () => sent({ answer: 'none' }, noAddress),
    'fail kube-proxy @n1: on n1, connections to 192.0.2.10 port ' +
      '80 do not reach the endpoints, which do answer: no answer',
    KUBE_PROXY,
  ],
  [
    'kube-proxy lacks the cluster IP',
    () => about(noClusterIp),
    /^warn kube-proxy @n1: on n1, connections to 10.96.0.1 port 80 /,
    KUBE_PROXY,
  ],
  ['an address for some clients need not answer', () => sent({ answer: 'none' }, noAddress, limited), FORWARDS],
  [
    'then the cluster IP decides',
    () => about(noClusterIp, limited),
    /^fail kube-proxy @n1: on n1, connections to 10.96.0.1 /,
    KUBE_PROXY,
  ],
  [
    'kube-proxy does not handle an address of mode Proxy',
    () => about(noAddress, { objects: { service: proxied } }),
    FORWARDS,
  ],
  [
    'a firewall drops',
    () => sent({ answer: 'none' }),
    /^fail client-path @n1: packets from n2 to 192.0.2.10 port 80 get no reply through n1/,
    FIREWALL,
  ],
  [
    'a firewall rejects',
    () => sent({ answer: 'refused' }),
    /^fail client-path @n1: .* are refused through n1/,
    FIREWALL,
  ],
  [
    'only the TCP endpoints are tested',
    () => about({ connections: [...noAddress.connections, { ...TO.endpoint, protocol: 'UDP' }] }),
    /^fail kube-proxy/,
    KUBE_PROXY,
  ],
  [
    'with policy Local a node without an endpoint may drop',
    () => sent({ answer: 'none' }, {}, withSpec({ externalTrafficPolicy: 'Local' })),
    FORWARDS,
  ],
  ['the packet went to another node', () => sent({ answer: 'none', through: 'n3' }), FORWARDS],
  ['a closed endpoint may have lost the packet', () => sent({ answer: 'none' }, oneClosed), FORWARDS],
  [
    'but not one of another node, with policy Local',
    () =>
      sent({ answer: 'none' }, oneClosed, {
        objects: { ...withSpec({ externalTrafficPolicy: 'Local' }).objects, slice: slice('web', 'n1') },
      }),
    /^fail client-path/,
    FIREWALL,
  ],
  [
    'large packets are lost',
    () => sent({ loses: 1500 }),
    'fail large-packets @n1: large packets to 192.0.2.10 are lost between n2 and n1: ' +
      'short ones pass, and those of 1500 bytes do not',
    /^next: give every interface on the path the same MTU/,
  ],

  ['it was not probed', () => aboutNode({})],
  [
    'the probe is denied',
    () => aboutNode({ facts: new Error('403') }),
    'unknown forwarding: its speaker cannot be queried about the kernel: 403',
  ],
  [
    'it forwards',
    () => kernel({ interfaces: [ETH0, { ...ETH0, name: 'eth1', carrier: false }] }),
    'pass forwarding: its kernel settings allow forwarding on eth0, eth1 (no carrier); no packet was sent',
  ],
  ['forwarding is off', () => kernel({ interfaces: [{ ...ETH0, isForwarding: false }] }), ...NOT_FORWARDING],
  ['rp_filter drops some clients', () => kernel(filtered), /^warn return-path @n1 #reversePathFilter/, ADD_ROUTE],
])
