/** What speakers found out by trying, and the phase and sentence that follow from it. */

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { Connection, ProbeAnswer, ServiceView } from '../../speaker-api/index.ts'
import { advertisement, node, pod, pool, service, slice, speakerPod } from '../../testing/cluster-objects.ts'
import { clusterOf } from '../explain/index.ts'
import { type Diagnosis, diagnoseService, type Probes } from './index.ts'
import { type Attempt, clientRoutes, unansweredIn } from './probers.ts'

const IP = '192.0.2.10'
const NODES = ['n1', 'n2', 'n3']
const mac = (node: string) => `02:00:00:00:00:0${node.slice(1)}`

/** `n1` announces the Service, and the others ask for its address. */
function answer(node: string, changes: Partial<ProbeAnswer> = {}): ProbeAnswer {
  return {
    node,
    neighbors: [asked(node === 'n1' ? [] : ['n1'])],
    requests: node === 'n1' ? { [IP]: 3 } : {},
    interfaces: [
      { name: 'eth0', mac: mac(node), carrier: true, rpFilter: 0, isForwarding: true, dropsBroadcasts: false },
    ],
    clients: [{ client: '198.51.100.1', interface: 'eth0', isAccepted: true, back: 'eth0' }],
    connections: [open('address'), open('clusterIP'), open('endpoint')],
    ...changes,
  }
}
const asked = (nodes: string[], onLink = true) => ({
  ...{ ip: IP, interface: 'eth0', onLink },
  answers: nodes.map(node => (node === 'stranger' ? { mac: '02:aa:00:00:00:01' } : { mac: mac(node), node })),
})
const open = (to: Connection['to']): Connection => {
  const place = {
    endpoint: { address: '10.0.0.1', port: 8080, on: 'n2' },
    clusterIP: { address: '10.96.0.1', port: 80 },
  }
  return { ...(to === 'address' ? { address: IP, port: 80 } : place[to]), to, isOpen: true }
}
const closed = (to: Connection['to'], why = 'no answer'): Connection => ({ ...open(to), isOpen: false, why })
const back = (changes: object) => [{ client: '198.51.100.1', interface: 'eth0', isAccepted: false, ...changes }]

function view(name: string): ServiceView {
  const row = { node: name, announces: name === 'n1', reasons: [{ code: 'owner' as const, message: 'first' }] }
  return {
    node: name,
    speaker: { options: { ignoreExcludeLb: false, lbClass: '' }, members: NODES, held: [], interfaces: {} },
    configuration: { differs: [] },
    verdict: {
      layer2: { ...row, interfaces: 'all', score: 0 },
      bgp: { ...row, announces: false, warnings: [], prefixes: [], peers: [] },
      announced: { bgp: [], layer2: [IP] },
    },
    sessions: [],
  }
}

function diagnose(
  probes: Probes | Record<string, Partial<ProbeAnswer>>,
  spec: object = {},
  client?: string,
): Diagnosis {
  const objects = [
    ...[
      pod('controller', 'controller'),
      pool('blue', ['192.0.2.0/24']),
      advertisement,
      service('web', IP, spec),
      slice('web', 'n2'),
    ],
    ...NODES.flatMap(name => [node(name), speakerPod(name)]),
  ]
  const given = 'answers' in probes ? (probes as Probes) : undefined
  const changed = probes as Record<string, Partial<ProbeAnswer>>
  const tried = given ?? { answers: NODES.map(name => answer(name, changed[name])), silent: [] }
  const facts = { cluster: clusterOf(objects, 'metallb-system'), answers: { views: NODES.map(view), silent: [] } }
  const options = { hash: sha256 }
  const found = diagnoseService(
    { ...facts, isLive: true, probes: tried, ...(client && { client }) },
    'default/web',
    options,
  )
  assert.ok('verdict' in found)
  return found
}

const unheard = { n2: { neighbors: [asked([])] }, n3: { neighbors: [asked([])] } }
const withArrived = (count: number): Probes => ({
  answers: NODES.map(name => answer(name, unheard[name as 'n2'])),
  silent: [],
  arrived: { [IP]: count },
})
/** What `n2` sent as a client, through `n1`. */
const withAttempts = (changes: Partial<Attempt>): Probes => ({
  answers: NODES.map(name => answer(name)),
  attempts: [{ via: IP, address: IP, port: 80, answer: 'accepted', from: 'n2', through: 'n1', ...changes }],
  silent: [],
})
const everywhere = (changes: Partial<ProbeAnswer>) => Object.fromEntries(NODES.map(name => [name, changes]))
const eth0 = answer('n1').interfaces[0]!

const faults: [name: string, found: Diagnosis, status: string, phase: string | undefined, says: RegExp][] = [
  ['none', diagnose({}), 'pass', undefined, /^no problem was found/],
  ['requests are lost', diagnose(withArrived(0)), 'fail', 'l2-answer', /n2, n3 got no answer: no ARP request arrives/],
  ['replies are lost', diagnose(withArrived(2)), 'fail', 'l2-answer', /the requests arrive, and the replies are lost/],
  [
    'another host has the address',
    diagnose({ n2: { neighbors: [asked(['n1', 'stranger'])] } }),
    ...([
      'fail',
      'l2-answer',
      /a host outside the cluster \(02:aa:00:00:00:01\) answers for 192.0.2.10, which n1 announces/,
    ] as const),
  ],
  [
    'another node answers too',
    diagnose({ n2: { neighbors: [asked(['n1', 'n3'])] } }),
    ...(['fail', 'l2-answer', /^n3 \(02:00:00:00:00:03\) answers for/] as const),
  ],
  [
    'the link is down',
    diagnose({ n1: { interfaces: [{ ...eth0, carrier: false }] } }),
    'fail',
    'l2-answer',
    /eth0 of n1.*no carrier/,
  ],
  [
    'Wi-Fi drops broadcasts',
    diagnose({ n1: { interfaces: [{ ...eth0, dropsBroadcasts: true }] } }),
    'warn',
    'l2-answer',
    /wireless/,
  ],
  [
    'the MTU differs',
    diagnose({ n1: { interfaces: [{ ...eth0, mtu: 9000 }] }, n2: { interfaces: [{ ...eth0, mtu: 1500 }] } }),
    ...(['warn', 'l2-answer', /differ in their MTU: 9000 on eth0 of n1; 1500 on eth0 of n2/] as const),
  ],
  [
    'the address is in no subnet',
    diagnose({
      ...{ n1: { neighbors: [asked([], false)] }, n2: { neighbors: [asked(['n1'], false)] } },
      n3: { neighbors: [asked(['n1'], false)] },
    }),
    ...(['warn', 'l2-answer', /is not in a subnet of the nodes/] as const),
  ],
  [
    'forwarding is off',
    diagnose({ n1: { interfaces: [{ ...eth0, isForwarding: false }] } }),
    ...(['fail', 'node', /n1 does not forward packets that arrive on eth0/] as const),
  ],
  [
    'reverse-path filtering drops clients behind the default route',
    diagnose({ n1: { clients: back({ back: 'eth1' }), interfaces: [{ ...eth0, rpFilter: 1 }] } }),
    ...(['warn', 'node', /clients behind the default route.*replies would leave by eth1, and rp_filter is 1/] as const),
  ],
  [
    'reverse-path filtering drops the client in question',
    diagnose({ n1: { clients: back({ back: 'eth1' }) } }, {}, '198.51.100.1'),
    ...(['fail', 'node', /n1 drops packets from 198.51.100.1/] as const),
  ],
  [
    'replies leave by another interface',
    diagnose({ n1: { clients: back({ back: 'eth1', isAccepted: true }) } }),
    ...(['warn', 'node', /asymmetric on n1.*arrive on eth0, and replies leave by eth1/] as const),
  ],
  [
    'there is no route to the client in question',
    diagnose({ n1: { clients: back({}) } }, {}, '198.51.100.1'),
    ...(['fail', 'node', /n1 has no route back to 198.51.100.1/] as const),
  ],
  [
    'kube-proxy does not know the address',
    diagnose({ n1: { connections: [closed('address'), open('clusterIP'), open('endpoint')] } }),
    ...(['fail', 'node', /on n1, connections to 192.0.2.10 port 80 do not reach the endpoints/] as const),
  ],
  [
    'only the cluster IP leads nowhere',
    diagnose({ n1: { connections: [open('address'), closed('clusterIP'), open('endpoint')] } }),
    ...(['warn', 'node', /on n1, connections to 10.96.0.1 port 80/] as const),
  ],
  [
    'a firewall drops what clients send',
    diagnose(withAttempts({ answer: 'none' })),
    ...(['fail', 'node', /^n1 drops what clients send to 192.0.2.10 port 80, as a test from n2 shows/] as const),
  ],
  [
    'large packets of clients are lost',
    diagnose(withAttempts({ loses: 1500 })),
    ...(['fail', 'node', /^large packets to 192.0.2.10 are lost between n2 and n1/] as const),
  ],
  [
    'large packets to an endpoint are lost',
    diagnose({ n1: { connections: [open('address'), open('clusterIP'), { ...open('endpoint'), loses: 1450 }] } }),
    ...(['fail', 'endpoints', /^large packets are lost between n1 and the endpoint 10.0.0.1 port 8080/] as const),
  ],
  [
    'the address is the broadcast address',
    diagnose(everywhere({ neighbors: [{ ...asked([]), reserved: 'broadcast' }] })),
    ...(['fail', 'l2-answer', /broadcast address of the nodes' subnet/] as const),
  ],
  [
    'connection tracking is full',
    diagnose({ n1: { tracked: { count: 1024, most: 1024 } } }),
    ...(['fail', 'node', /n1 tracks 1024 of at most 1024 connections/] as const),
  ],
  [
    'the endpoint accepts no connection',
    diagnose(
      everywhere({ connections: [closed('address'), closed('clusterIP'), closed('endpoint', 'connection refused')] }),
    ),
    ...(['fail', 'endpoints', /10.0.0.1 port 8080 on n2 accepts no connection: connection refused/] as const),
  ],
  [
    'the endpoint answers its own node only',
    diagnose({ n1: { connections: [closed('endpoint')] }, n3: { connections: [closed('endpoint')] } }),
    ...(['fail', 'endpoints', /answers its own node, but not n1, n3/] as const),
  ],
  [
    'no speaker can test it',
    diagnose({ answers: [], silent: [{ node: 'n1', error: '403, the user needs the right' }] }),
    ...(['unknown', 'l2-answer', /speaker on n1 did not test it: 403/] as const),
  ],
]

for (const [name, { verdict }, status, phase, says] of faults)
  test(`fault: ${name}`, () => {
    assert.deepEqual([verdict.status, verdict.phase], [status, phase], verdict.summary)
    assert.match(verdict.summary, says)
  })

test('an address limited to some clients need not answer the node', () => {
  const refused = { n1: { connections: [closed('address'), open('clusterIP'), open('endpoint')] } }
  assert.equal(diagnose(refused, { loadBalancerSourceRanges: ['203.0.113.0/24'] }).verdict.status, 'pass')
})

test('with externalTrafficPolicy Local only the endpoints of a node matter to it', () => {
  const far = { n1: { connections: [closed('endpoint')] }, n3: { connections: [closed('endpoint')] } }
  const { checks } = diagnose(far, { externalTrafficPolicy: 'Local' })
  assert.deepEqual(
    checks.filter(({ phase }) => phase === 'endpoints').map(({ status }) => status),
    ['pass'],
  )
})

test('if all works, the next step is a capture on the announcing node', () => {
  assert.match(diagnose({}).verdict.fix!, /on n1, tcpdump -n -i any host 192.0.2.10 and port 80/)
})

test('a question in vain is asked again by the same node', () => {
  assert.equal(unansweredIn(NODES.map(name => answer(name))), undefined)
  const { asker, owner } = unansweredIn(NODES.map(name => answer(name, unheard[name as 'n2'])))!
  assert.deepEqual([asker, owner], ['n2', 'n1'])
})

test('another node plays the client: by layer 2 for the address itself, by BGP for the address of the node', () => {
  const answers = NODES.map(name => answer(name))
  assert.deepEqual([...clientRoutes(NODES.map(view), answers)], [['n2', [{ via: IP, through: 'n1' }]]])
  const byBgp = {
    ...view('n3'),
    verdict: { ...view('n3').verdict!, bgp: { ...view('n3').verdict!.bgp, announces: true } },
  }
  const status = { addresses: [{ type: 'InternalIP', address: '192.0.2.3' }] }
  const routes = clientRoutes([byBgp], answers.slice(1), [{ metadata: { name: 'n3' }, status }])
  assert.deepEqual([...routes], [['n2', [{ via: '192.0.2.3', through: 'n3' }]]])
})

test('endpoints that the speakers did not try are named, with the flag that tries them', () => {
  const untested = { connections: [], untested: ['203.0.113.9'] }
  const { verdict } = diagnose({ n1: untested, n2: untested, n3: untested })
  assert.deepEqual([verdict.status, verdict.phase], ['unknown', 'endpoints'])
  assert.match(`${verdict.summary} ${verdict.fix}`, /203\.0\.113\.9.*--any-endpoint/)
})
