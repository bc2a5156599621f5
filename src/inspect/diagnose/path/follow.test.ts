import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { PacketObservation, TraceAnswer } from '../../../speaker-api/index.ts'
import { type Context, follow, type Sent } from './follow.ts'

const [ADDRESS, POD] = ['192.0.2.10', '10.0.3.2']
const NODES: Readonly<Record<string, string>> = { '192.0.2.1': 'n1', '192.0.2.2': 'n2', '192.0.2.3': 'n3' }
const context: Context = {
  endpoints: [{ address: POD, port: 8080, node: 'n3', isOnHost: false }],
  nodeWith: address => NODES[address],
  announcing: ['n2'],
}
const sent: Sent = {
  from: 'n1',
  through: 'n2',
  kind: 'node',
  via: ADDRESS,
  source: '192.0.2.1',
  address: ADDRESS,
  port: 80,
  protocol: 'TCP',
  firstId: 1,
  count: 1,
}

type Seen = PacketObservation & { readonly node: string }

function seen(
  node: string,
  direction: 'in' | 'out',
  kind: PacketObservation['kind'],
  source: string,
  destination: string,
): Seen {
  const port = [source, destination].includes(POD) ? 8080 : 80
  return { node, id: 1, kind, isOutgoing: direction === 'out', interface: 'eth0', source, destination, port }
}

/** From n1 through n2 to the Pod on n3, and back. */
const PATH = [
  seen('n1', 'out', 'request', '192.0.2.1', ADDRESS),
  seen('n2', 'in', 'request', '192.0.2.1', ADDRESS),
  seen('n2', 'out', 'request', '192.0.2.2', POD),
  seen('n3', 'in', 'request', '192.0.2.2', POD),
  seen('n3', 'out', 'request', '192.0.2.2', POD),
  seen('n3', 'in', 'answer', POD, '192.0.2.2'),
  seen('n3', 'out', 'answer', POD, '192.0.2.2'),
  seen('n2', 'in', 'answer', POD, '192.0.2.2'),
  seen('n2', 'out', 'answer', ADDRESS, '192.0.2.1'),
  seen('n1', 'in', 'answer', ADDRESS, '192.0.2.1'),
]

interface Changes {
  readonly sent?: Partial<Sent>
  readonly context?: Partial<Context>
  readonly traces?: Readonly<Record<string, Partial<TraceAnswer>>>
}

function tracesOf(all: readonly Seen[], changes: Changes = {}) {
  return Object.values(NODES).map(node => ({
    node,
    requests: [],
    found: [],
    counted: [],
    macs: [`mac of ${node}`],
    sightings: all.filter(sighting => sighting.node === node),
    ...changes.traces?.[node],
  }))
}

function endingOf(all: readonly Seen[], changes: Changes = {}): string {
  const traces = tracesOf(all, changes)
  const [traced] = follow([{ ...sent, ...changes.sent }], traces, { ...context, ...changes.context })
  const { end, node, next, isAnswer, rejection, hasWrongMac } = traced!.fates[0]!
  return [end, node, next, isAnswer && 'answer', rejection, hasWrongMac && 'wrong MAC'].filter(Boolean).join(' ')
}

const upTo = (count: number, last: Partial<Seen> = {}) =>
  PATH.slice(0, count).with(-1, { ...PATH[count - 1]!, ...last })

test('the last sighting of a packet says where it is lost', () => {
  const fates = PATH.map((_, index) => endingOf(upTo(index + 1)))
  assert.deepEqual(fates, [
    ...['network n1 n2', 'node n2', 'network n2 n3', 'node n3', 'pod n3'],
    ...['node n3 answer', 'network n3 n2 answer', 'node n2 answer', 'network n2 n1 answer', 'passed n2'],
  ])
})

const waitsFor = (to: string) => upTo(2, { obstacle: { why: 'noNeighbor', to } })
const rejected = seen('n2', 'out', 'prohibited', ADDRESS, '192.0.2.1')
const answeredByNode = [...upTo(2), ...PATH.slice(-2)]
const onHost = { context: { endpoints: [{ address: '192.0.2.2', port: 80, node: 'n2', isOnHost: true }] } }
const unmasqueraded = upTo(7).with(2, { ...PATH[2]!, source: '192.0.2.1' })
const udp = { sent: { protocol: 'UDP' } } as const
const viaRouter = { sent: { kind: 'router', through: 'tor' } } as const

const CASES: [name: string, sightings: readonly Seen[], ending: string, changes?: Changes][] = [
  ['is handed to its Pod unseen', [...upTo(2), ...PATH.slice(5)], 'passed n2'],
  ['is rejected', [...upTo(2), rejected], 'node n2 prohibited'],
  ['leaves with the address of the Service', upTo(3, { destination: ADDRESS, port: 80 }), 'untranslated n2'],
  ['waits for the MAC of that address', waitsFor(ADDRESS), 'untranslated n2'],
  ['is rejected while others wait for it', [...waitsFor(ADDRESS), rejected], 'node n2 prohibited'],
  ['leaves for another host', upTo(3, { destination: '10.0.3.9' }), 'diverted n2'],
  ['leaves for another port', upTo(3, { port: 9090 }), 'diverted n2'],
  ['waits for a Pod that is gone', waitsFor('10.0.2.9'), 'diverted n2'],
  ['is answered by the node itself', answeredByNode, 'diverted n2 answer'],
  ['is answered by an endpoint with the address of the node', answeredByNode, 'passed', onHost],
  ['is not answered by such an endpoint', upTo(2), 'pod n2', onHost],
  [
    'may have been answered by an endpoint that is not traced',
    answeredByNode,
    'passed',
    { traces: { n3: { isBypassed: true } } },
  ],
  ['keeps its source', unmasqueraded, 'unmasqueraded n2'],
  ['gets a source that the node does not have', upTo(3, { hasForeignSource: true }), 'unmasqueraded n2'],
  ['goes to another MAC', upTo(3, { nextHop: { address: '192.0.2.3', mac: 'x' } }), 'network n2 n3 wrong MAC'],
  ['goes to the right MAC', upTo(3, { nextHop: { address: '192.0.2.3', mac: 'mac of n3' } }), 'network n2 n3'],
  ['stays in the bridge', upTo(5, { isHeld: true }), 'node n3'],
  ['may have been moved by eBPF', upTo(4), 'unknown', { traces: { n3: { isBypassed: true } } }],
  ['may be missing from an incomplete trace', upTo(3), 'unknown', { traces: { n3: { isIncomplete: true } } }],
  ['is a datagram that gets to its Pod', upTo(5), 'passed n2', udp],
  ['is a datagram that does not', upTo(4), 'node n3', udp],
  ['is forwarded by a router', upTo(2), 'passed n2', viaRouter],
  ['is not forwarded by a router', upTo(1), 'network n1', viaRouter],
  ['may have been forwarded by a router', upTo(1), 'unknown', { ...viaRouter, context: { announcing: ['n4'] } }],
]
for (const [name, sightings, ending, changes] of CASES)
  test(`a packet ${name}`, () => assert.equal(endingOf(sightings, changes), ending))

test('a node that waits for the MAC of the address is believed, unless it translates packets that enter alike', () => {
  const translated = PATH.map(sighting => ({ ...sighting, id: 2 }))
  const traces = tracesOf([...waitsFor(ADDRESS), ...translated])
  const endBeside = (other: Sent) => follow([sent, { ...other, firstId: 2 }], traces, context)[0]!.fates[0]!.end
  assert.equal(endBeside(sent), 'node')
  assert.equal(endBeside({ ...sent, kind: 'client', via: undefined }), 'untranslated')
})

test('a packet says nothing if it was not seen to leave, or its sender may have missed the reply', () => {
  assert.deepEqual(follow([sent], tracesOf([]), context)[0]!.fates, [])
  assert.deepEqual(follow([sent], tracesOf(upTo(9), { traces: { n1: { isIncomplete: true } } }), context), [])
})

test('with eBPF, the last sighting is still a hop that was reached', () => {
  const traces = { n2: { isBypassed: true }, n3: { isBypassed: true } }
  const reached = (count: number) => follow([sent], tracesOf(upTo(count), { traces }), context)[0]!.fates[0]!.reached
  assert.deepEqual([1, 2, 3, 4, 5, 6, 9].map(reached), [
    'link',
    'node',
    'forwarded',
    'podNode',
    'pod',
    'podReply',
    'replySent',
  ])
})
