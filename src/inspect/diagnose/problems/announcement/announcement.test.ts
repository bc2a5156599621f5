import type { Reason } from '../../../../core/reasons/reason.ts'
import {
  aboutService,
  aView,
  BY_BGP,
  byNode,
  ETH0,
  FORWARDING,
  HIDDEN,
  IP,
  NODES,
  OVERLAPPING,
  probed,
  testPhase,
  VIEWS,
} from '../../../../testing/inspect/diagnosis.ts'
import { object, pod, service } from '../../../../testing/kubernetes/cluster-objects.ts'

const FROM_N1 = 'pass announced: announced by layer 2 from n1'
const NOBODY = 'no node announces the Service'
const OPEN_PORTS = /^next: see that all speakers run, and let TCP and UDP 7946/
const REMOVE_LABEL = /^next: remove the label node.kubernetes.io\/exclude-from-external-load-balancers/
const KUBE_PROXY = /^next: read kube-proxy's log/
const LOOK_AT_PODS = "next: look at the Service's selector and its Pods: none is ready to serve"
const EXCLUDE = 'node.kubernetes.io/exclude-from-external-load-balancers'

const labelled = (name: string, label = EXCLUDE, value = '') =>
  object('v1', 'Node', { name, labels: { [label]: value } })
const FOR_RACK = object(
  'metallb.io/v1beta1',
  'BGPAdvertisement',
  { name: 'rack' },
  { spec: { nodeSelectors: [{ matchLabels: { rack: 'a' } }] } },
)
const local = { service: service('web', IP, { externalTrafficPolicy: 'Local' }) }
const statusOn = (node: string) => ({
  status: object(
    'metallb.io/v1beta1',
    'ServiceL2Status',
    { name: node },
    { status: { node, serviceNamespace: 'default', serviceName: 'web' } },
  ),
})
const selecting = (backends?: object[]) =>
  aboutService({
    objects: { service: service('web', IP, { selector: { app: 'web', tier: 'a' } }), slice: undefined },
    cluster: { backends: backends as never },
  })
const crashing = (name: string, restartCount: number) =>
  pod('', name, {
    conditions: [{ type: 'Ready', status: 'False' }],
    containerStatuses: [{ name: 'web', restartCount, state: { terminated: { reason: 'Error', exitCode: 1 } } }],
  })
const refusing = (...reasons: Reason[]) =>
  aboutService({ views: reasons.map((layer2, index) => aView(NODES[index]!, { layer2 })) })
const noInterface: Reason = { code: 'announceFailed', message: 'no eth9' }
const minority: Reason = { code: 'minorityPartition', message: 'sees too few' }
const split = [
  aView('n1', { layer2: true, speaker: { members: ['n1', 'n3'] } }),
  aView('n2', { layer2: true, speaker: { members: undefined } }),
  aView('n3'),
]
const SEEN = ['- n1 sees the speakers on n1, n3', '- n2 sees the speakers on every node']
const UNSEEN = ['warn members @n1: the speaker on n1 does not see those on n2', OPEN_PORTS]

testPhase('announcement', [
  ['by layer 2', () => aboutService({ views: VIEWS }), FROM_N1],
  ['by a configuration that is no longer valid', () => aboutService({ objects: OVERLAPPING, views: VIEWS }), FROM_N1],
  [
    'no speaker confirms it',
    () => aboutService({ objects: local }),
    'pass announced: announced by layer 2 from n2 (calculated, no speaker was queried)',
  ],
  [
    'by BGP from some nodes',
    () => aboutService({ objects: { ...BY_BGP, ...local } }),
    'pass announced: announced by BGP from 1 of 3 nodes (calculated, no speaker was queried)',
    '- n1 does not: externalTrafficPolicy is Local and no endpoint on node n1 can serve',
    /^- n3 does not: /,
  ],
  [
    'by both protocols',
    () => aboutService({ objects: BY_BGP, views: [aView('n1', { layer2: true, bgp: true })] }),
    'pass announced: announced by layer 2 from n1, and by BGP from 3 of 3 nodes',
  ],
  [
    'it has no address',
    () => aboutService({ objects: { service: service('web'), pool: undefined } }),
    'skipped announced: there is no address to announce',
  ],
  ['it is denied', () => aboutService(HIDDEN), 'unknown announced: you may not read which nodes announce the Service'],
  [
    'only its status is known',
    () => aboutService({ ...HIDDEN, objects: { ...HIDDEN.objects, ...statusOn('n2') } }),
    'pass announced: its ServiceL2Status says that n2 announces it',
  ],
  [
    'nothing is known of any node',
    () => aboutService({ objects: OVERLAPPING }),
    'unknown announced: it is not known whether a node announces the Service',
  ],
  [
    'two owners',
    () => aboutService({ views: split }),
    'fail owners #membershipSplit: n1 and n2 both announce the address by layer 2: ' +
      'their speakers do not see each other',
    ...SEEN,
    OPEN_PORTS,
    ...UNSEEN,
  ],
  [
    'three owners',
    () => aboutService({ views: NODES.map(name => aView(name, { layer2: true })) }),
    /^fail owners #membershipSplit: n1, n2, n3 all announce .*: their speakers see each other, but/,
    /^- n1/,
    /^- n2/,
    /^- n3/,
    /^next: see whether they reach the API server/,
  ],
  [
    'two owners, one of them unplugged',
    () =>
      aboutService({
        ...probed({
          n2: { interfaces: [{ ...ETH0, carrier: false }] },
          n3: { interfaces: [{ ...ETH0, carrier: false }] },
        }),
        views: split,
      }),
    /^fail owners #membershipSplit: n1 and n2 both .*: interface eth0 of n2 has no carrier$/,
    ...SEEN,
    /^next: repair the link/,
    ...UNSEEN,
  ],
  [
    'nothing advertises the pool',
    () => aboutService({ objects: { advertisement: undefined } }),
    `fail announced #noMatchingAdvertisement: ${NOBODY}: no L2Advertisement for pool blue matches the service`,
    /^next: create an L2Advertisement or BGPAdvertisement/,
  ],
  [
    'the node of the only endpoint is excluded',
    () => aboutService({ objects: { ...local, n2: labelled('n2') } }),
    /^fail announced #nodeLabeledExcludeBalancers: no node announces the Service: Node n2 /,
    /^- n1: externalTrafficPolicy/,
    /^- n2: the Node has the label /,
    /^- n3: /,
    /^next: run a Pod on another node, .*, or remove the label /,
  ],
  [
    'the protocol that is not in use is left out',
    () => aboutService({ objects: { ...BY_BGP, ...byNode(labelled) } }),
    `fail announced #nodeLabeledExcludeBalancers: ${NOBODY}: Nodes n1, n2, n3 have the label ${EXCLUDE}`,
    REMOVE_LABEL,
  ],
  [
    'an excluded control plane is not the cause if the advertisement selects no node',
    () => aboutService({ objects: { ...BY_BGP, advertisement: FOR_RACK, n1: labelled('n1') } }),
    /^fail announced #\w+: no node announces the Service: spec.nodeSelectors of BGPAdvertisement rack selects no node/,
    /^next: correct the selector: it wants rack=a/,
  ],
  [
    'an excluded control plane is not the cause if the workers have one',
    () => refusing({ code: 'nodeLabeledExcludeBalancers', message: '' }, noInterface),
    `fail announced #announceFailed: ${NOBODY}: no eth9`,
    /^- n1: the Node has the label /,
    '- n2: no eth9',
    /^- n3: /,
    /^next: name interfaces that exist/,
  ],
  [
    'the reason of most nodes comes first',
    () => refusing(noInterface, minority, minority),
    `fail announced #minorityPartition: ${NOBODY}: sees too few`,
    '- n1: no eth9',
    '- n2, n3: sees too few',
    /^next: connect the nodes again/,
  ],
  [
    'the elected node fails',
    () => aboutService({ views: [aView('n1'), aView('n2'), aView('n3', { layer2: noInterface })] }),
    `fail announced #announceFailed: ${NOBODY}: no eth9`,
    '- n1, n2: another node comes first',
    '- n3: no eth9',
    /^next: name interfaces that exist/,
  ],
  [
    'a newer speaker has a reason of its own',
    () => refusing(...NODES.map(() => ({ code: 'toString' as never, message: 'new' }))),
    `fail announced #toString: ${NOBODY}: new`,
    'next: metallbctl explain service shows the decision of every node',
  ],
  [
    'no selector and no endpoint',
    () => aboutService({ objects: { slice: undefined } }),
    /^fail announced #noEndpoints: no node announces the Service: the Service has no selector, and no EndpointSlice/,
    /^next: give the Service a selector/,
  ],
  [
    'its Pods are not known',
    () => selecting(),
    `fail announced #noEndpoints: ${NOBODY}: no endpoint of the service can serve`,
    LOOK_AT_PODS,
  ],
  [
    'a Pod is ready, but no endpoint yet',
    () => selecting([crashing('a', 1), pod('', 'b')]),
    /: Pod b is ready, and kube-controller-manager has not made it an endpoint$/,
    /^next: if this lasts/,
  ],
  [
    'no Pod has the labels',
    () => selecting([]),
    `fail announced #noEndpoints: ${NOBODY}: no Pod matches its selector app=web, tier=a in namespace default`,
    /^next: correct spec.selector/,
  ],
  [
    'its only Pod crashes',
    () => selecting([crashing('a', 1)]),
    /: the only Pod that the Service selects is not ready: container web of Pod a .* code 1 \(restarted once\)$/,
    /^next: read why it ends: kubectl .* logs a /,
  ],
  [
    'its Pods crash',
    () => selecting([crashing('a', 7), crashing('b', 0)]),
    /: none of the 2 Pods that the Service selects is ready: container web of Pod a .*\(restarted 7 times\)$/,
    /^- container web of Pod b .*\(never restarted\)$/,
    /^next: read why it ends: kubectl .* logs a /,
  ],
  [
    'a speaker waits',
    () => aboutService({ views: [VIEWS[0]!, aView('n2', { speaker: { waiting: 'no Node', members: [] } })] }),
    FROM_N1,
    'warn decides @n2: the speaker on n2 announces nothing yet: no Node',
  ],
  [
    'a speaker does not see another',
    () => aboutService({ views: VIEWS.with(1, aView('n2', { speaker: { members: ['n2', 'n3'] } })) }),
    FROM_N1,
    'warn members @n2: the speaker on n2 does not see those on n1',
    OPEN_PORTS,
  ],
  [
    'only other speakers know that kube-proxy fails',
    () =>
      aboutService({
        views: [
          aView('n1', {
            layer2: true,
            speaker: { reports: { n1: FORWARDING, n3: { ...FORWARDING, forwarding: 'failed' } } },
          }),
          aView('n2'),
        ],
      }),
    FROM_N1,
    /^warn kube-proxy @n3 #nodeNotForwarding: kube-proxy on node n3 fails its health check/,
    KUBE_PROXY,
  ],
  [
    'a speaker says that kube-proxy fails',
    () =>
      aboutService({
        views: [
          aView('n1', { layer2: true, speaker: { notForwarding: { code: 'noNodeForwards', message: 'on no node' } } }),
          aView('n2'),
        ],
      }),
    FROM_N1,
    'warn kube-proxy @n1 #noNodeForwards: on no node',
    KUBE_PROXY,
  ],
  [
    'the former owner has left its status',
    () => aboutService({ objects: { ...statusOn('n1'), former: statusOn('n2').status }, views: VIEWS }),
    FROM_N1,
  ],
  ['the status agrees', () => aboutService({ objects: statusOn('n1'), views: VIEWS }), FROM_N1],
  [
    'the status is behind',
    () => aboutService({ objects: statusOn('n2'), views: VIEWS }),
    FROM_N1,
    'warn status: ServiceL2Status names n2, but: announced from node n1',
  ],
])
