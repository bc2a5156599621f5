import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { NeighborState, SessionView } from '../../../../speaker-api/index.ts'
import {
  aboutNode,
  aboutService,
  aCluster,
  aView,
  BY_BGP,
  HIDDEN,
  testPhase,
  VIEWS,
} from '../../../../testing/inspect/diagnosis.ts'
import { diagnosePeer } from '../../index.ts'

const SHOW = /^next: see that the router has IPv4 unicast enabled/
const captureFor = (node: string) => `next: on the router, capture TCP port 179 while ${node} connects to 192.0.2.1`
const CAPTURE = captureFor('n1')
const BFD = /^next: enable BFD on the router/
const NO_ROUTER = 'and no router gets the route'
const WHO = 'session @n1: on n1, the session with tor (192.0.2.1 port 179)'
const EVIDENCE = '- AS 64512 here, AS 64513 there, signed by md5, established once'
const CORRECT_FRR = 'correct what FRR refuses, in the BGPPeer or in what you add to its configuration'

/** For each node from n1 on: its sessions. The Service has two prefixes. */
const withSessions = (...nodes: Partial<SessionView>[][]) =>
  aboutService({
    objects: BY_BGP,
    views: nodes.map((sessions, index) =>
      aView(`n${index + 1}`, {
        bgp: true,
        prefixes: ['a', 'b'],
        sessions: sessions.map(one => ({ peer: 'tor', state: 'established', notSent: [], ...one })),
      }),
    ),
  })

const neighbor = (changes: Partial<NeighborState> = {}): NeighborState => ({
  name: 'tor',
  address: '192.0.2.1',
  port: 179,
  localAsn: 64512,
  remoteAs: 64513,
  state: 'established',
  establishedCount: 1,
  sent: {},
  received: {},
  prefixesWanted: 1,
  prefixesSent: 1,
  prefixesReceived: 0,
  routes: [],
  config: { signed: 'md5' } as NeighborState['config'],
  ...changes,
})
const aboutPeer = (changes: Partial<NeighborState> | Error) =>
  diagnosePeer({
    name: 'tor',
    cluster: aCluster(),
    nodes: [{ node: 'n1', neighbors: changes instanceof Error ? changes : [neighbor(changes)] }],
  })
const closedFor = (reason: string, cause?: NeighborState['cause']) =>
  aboutPeer({ state: 'active', lastClose: { reason, agoMs: 2400 }, cause })
const bfd = (state: string) => ({ state }) as NeighborState['bfd']

testPhase('bgp-advertise', [
  [
    'it is announced by layer 2',
    () => aboutService({ views: VIEWS }),
    'skipped sessions: no node announces the Service by BGP',
  ],
  ['it is denied', () => aboutService(HIDDEN), 'unknown sessions: you may not read which nodes announce the Service'],
  [
    'no speaker was queried',
    () => aboutService({ objects: BY_BGP }),
    'skipped sessions: only running speakers know their BGP sessions',
  ],
  [
    'no speaker answers',
    () => aboutService({ objects: BY_BGP, silent: [{ node: 'n1', error: '403' }] }),
    'unknown sessions: no announcing speaker could be queried',
  ],
  ['one node advertises', () => withSessions([{ bfd: 'up' }]), 'pass sessions: 1 node advertises it to its BGP peers'],
  [
    'a session that frr-k8s does not report is not known',
    () => withSessions([{}], [{ state: 'unknown', bfd: 'down' }]),
    'unknown sessions @n2: on n2, the session with peer tor belongs to frr-k8s, which does not report it',
    'next: see that frr-k8s runs on n2, and read its log',
  ],
  [
    'BFD is down',
    () => withSessions([{ bfd: 'down' }]),
    /^pass sessions/,
    /^warn bfd @n1: on n1, the session with peer tor is up, but BFD is down: no BFD packet of the router arrives/,
    BFD,
  ],
  [
    'no session is up',
    () => withSessions([{ state: 'active', why: 'no answer' }], [{ state: 'idle' }]),
    `fail sessions: on all announcing nodes, peer tor is down, ${NO_ROUTER}: no answer`,
    '- on n2, peer tor is down',
    CAPTURE,
  ],
  [
    'the session of one node is down',
    () => withSessions([{}], [{ state: 'idle' }]),
    'warn sessions @n2: on n2, peer tor is down',
    captureFor('n2'),
  ],
  [
    'one of two peers is down',
    () => withSessions([{ state: 'idle' }, { peer: 'other' }]),
    /^warn sessions @n1: .* tor is down$/,
    CAPTURE,
  ],
  [
    'FRR refuses its configuration',
    () => withSessions([{ state: 'idle', cause: 'configurationRefused' }]),
    /^fail sessions/,
    `next: ${CORRECT_FRR}`,
  ],
  [
    'the node has no peer',
    () => withSessions([]),
    `fail sessions: on n1, no BGPPeer applies, ${NO_ROUTER}`,
    /^next: create a BGPPeer that selects the node/,
  ],
  [
    'no route is sent',
    () => withSessions([{ notSent: ['a: no hop', 'b: no hop'] }]),
    `fail sessions: on n1, peer tor does not get a, b, ${NO_ROUTER}: no hop`,
    SHOW,
  ],
  [
    'one route is not sent',
    () => withSessions([{}], [{ notSent: ['b: no hop'] }]),
    'warn sessions @n2: on n2, peer tor does not get b: no hop',
    SHOW,
  ],

  ['the session is up', () => aboutPeer({ bfd: bfd('up') }), `pass ${WHO} is up, and the peer is sent 1 route`],
  [
    'no node has it',
    () => aboutPeer({ name: 'other' }),
    'fail session: no node has a session with it',
    /^next: metallbctl diagnose config shows/,
  ],
  [
    'the speaker is silent',
    () => aboutPeer(new Error('no answer')),
    'unknown session @n1: the speaker on n1 cannot be queried: no answer',
  ],
  [
    'frr-k8s does not report it',
    () => aboutPeer({ state: 'unknown' }),
    `unknown ${WHO} belongs to frr-k8s, which does not report it`,
    EVIDENCE,
    'next: see that frr-k8s runs on n1, and read its log',
  ],
  [
    'BFD is down',
    () => aboutPeer({ bfd: bfd('down') }),
    /^warn session @n1: .* is up, but BFD is down: no BFD packet/,
    EVIDENCE,
    BFD,
  ],
  [
    'a route is not sent',
    () =>
      aboutPeer({
        prefixesWanted: 2,
        routes: [
          { prefix: 'a', communities: [] },
          { prefix: 'b', communities: [], notSent: 'no hop' },
        ],
      }),
    `warn ${WHO} is up, but the peer gets 1 of 2 routes`,
    '- b: no hop',
  ],
  [
    'the router is silent',
    () => closedFor('timed out'),
    `fail ${WHO} is down (Active): timed out`,
    EVIDENCE,
    '- last closed 2 s ago: timed out',
    CAPTURE,
  ],
  [
    'there is no password',
    () => aboutPeer({ state: 'connect', establishedCount: 0, config: {} as NeighborState['config'] }),
    `fail ${WHO} is down (Connect)`,
    '- AS 64512 here, AS 64513 there, no password, never established',
    CAPTURE,
  ],
  [
    'the port is closed',
    () => closedFor('ECONNREFUSED', 'connectionRefused'),
    /^fail/,
    EVIDENCE,
    /^- last/,
    /^next: let the router's BGP listen on 192.0.2.1 port 179, or correct spec.peerAddress/,
  ],
  [
    'the AS number is wrong',
    () => closedFor('ECONNREFUSED; before that: Bad peer AS', 'badPeerAs'),
    /^fail/,
    EVIDENCE,
    /^- last/,
    'next: compare spec.peerASN and spec.myASN of BGPPeer tor with the router',
  ],
  [
    'FRR refuses its configuration',
    () => aboutPeer({ state: 'idle', missing: 'FRR refused its configuration', cause: 'configurationRefused' }),
    `fail ${WHO} is down (Idle): FRR refused its configuration`,
    EVIDENCE,
    `next: ${CORRECT_FRR}`,
  ],
  [
    'the interface is gone',
    () =>
      aboutPeer({ state: 'idle', missing: 'no eth1', lastClose: { reason: 'reset', agoMs: 0 }, cause: 'notStarted' }),
    `fail ${WHO} is down (Idle): no eth1`,
    EVIDENCE,
    /^- last/,
    /^next: correct the BGPPeer, or the interface that it names/,
  ],
  [
    'an older speaker sends only words',
    () => closedFor('FRR refused its configuration'),
    /^fail/,
    EVIDENCE,
    /^- last/,
    CAPTURE,
  ],
  [
    'a newer speaker sends another cause',
    () => closedFor('new', 'toString' as never),
    /^fail/,
    EVIDENCE,
    /^- last/,
    CAPTURE,
  ],

  [
    'every session is listed',
    () => aboutNode({ neighbors: [neighbor(), neighbor({ name: 'spine', state: 'idle' })] }),
    /^fail session @n1: on n1, the session with spine .* is down \(Idle\)$/,
    EVIDENCE,
    CAPTURE,
    /^pass session @n1: on n1, the session with tor /,
  ],
])

test('a link-local peer that is down is told to name its link, unless it does', () => {
  const diagnosisAt = (address: string) => JSON.stringify(withSessions([{ state: 'active', address }]))
  assert.match(diagnosisAt('fe80::1'), /set spec.peerAddress of BGPPeer tor to fe80::1%INTERFACE/)
  assert.doesNotMatch(diagnosisAt('fe80::1%eth1'), /%INTERFACE/)
})
