import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { type Address, formatAddress, type Mac } from '../../../core/ip/index.ts'
import type { CapturedPacket, NeighborEntry, TracedPacket, Tracing } from '../../../ports/index.ts'
import type { Obstacle } from '../../../speaker-api/index.ts'
import { aDataPlane } from '../../../testing/speaker/data-planes.ts'
import { ip, link, service, slice } from '../../../testing/speaker/probing-node.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { sendSeries, Traces } from './index.ts'

const [CLIENT, ADDRESS, POD, GATEWAY] = ['192.0.2.2', '192.0.2.10', '10.0.0.1', '192.0.2.9']
const [LO, ETH0, CNI0, VETH] = [1, 2, 3, 4]
const LINKS = [
  link(ETH0, 'eth0', '192.0.2.1', 24),
  link(CNI0, 'cni0', '10.0.1.1', 24),
  { ...link(VETH, 'veth', '0.0.0.0', 0), addresses: [], master: CNI0 },
]
const subject = { service, endpointSlices: [slice] }

/** A node whose route to the Pod leads to a gateway on eth0. */
function tracingNode(changes: Partial<Tracing> = {}, forwarding = '1', links = LINKS) {
  const clock = new FakeClock()
  const kernel = { packets: [] as TracedPacket[], arp: [] as CapturedPacket[], sent: [] as Uint8Array[], open: 0 }
  const socket = <T>(queue: T[]) => {
    kernel.open++
    return { read: () => queue.splice(0), hasDropped: () => false, close: () => void kernel.open-- }
  }
  const traces = new Traces({
    node: 'n1',
    clock,
    interfaces: { current: () => links },
    dataPlane: { current: () => aDataPlane(links.at(-1)?.name) },
    network: { setting: () => forwarding, rejectedBy: () => 'blackhole route 10.0.0.0/24' },
    openCapture: () => socket(kernel.arp),
    tracing: {
      open: () => ({ ...socket(kernel.packets), send: (_, frame) => void kernel.sent.push(frame) }),
      forwardRoute: () => ({ interfaceIndex: ETH0, nextHop: ip(GATEWAY) }),
      neighbors: () => [],
      queues: () => [],
      drops: () => ({ ipsec: 0, conntrack: 0, neighbors: 0 }),
      ...changes,
    },
  })
  traces.start('a', { ...subject, nodes: [{ metadata: { name: 'n1' }, spec: { podCIDRs: ['10.0.1.0/24'] } }] })
  return { traces, clock, kernel }
}

function request(direction: 'in' | 'out', interfaceIndex: number, destination: string, source = CLIENT): TracedPacket {
  const ends = { source: ip(source), destination: ip(destination) }
  return { id: 1, kind: 'request', isOutgoing: direction === 'out', interfaceIndex, port: 80, ...ends }
}

function observationsOf(packets: readonly TracedPacket[], { traces, kernel } = tracingNode()) {
  kernel.packets.push(...packets)
  return traces.stop('a')!.sightings
}

const GIVEN_UP = { isIncomplete: false, hasFailed: true } as const
const waitingFor = (address: string, interfaceIndex: number, state = {}): Partial<Tracing> => ({
  neighbors: (): NeighborEntry[] => [
    { interfaceIndex, address: ip(address), isIncomplete: true, isPermanent: false, ...state },
  ],
})
const routingAllBut = (refused: string): Partial<Tracing> => ({
  forwardRoute: (_, to: Address) => (formatAddress(to) === refused ? undefined : { interfaceIndex: ETH0, nextHop: to }),
})
const noNeighbor = (to: string, nextHop: string, on: string): Obstacle => ({ why: 'noNeighbor', to, nextHop, on })

const OBSTACLES: [name: string, kernel: Partial<Tracing>, expected: Obstacle | undefined, forwarding?: string][] = [
  ['nothing in routing', {}, undefined],
  ['forwarding', {}, { why: 'notForwarding', to: POD }, '0'],
  ['the reverse-path filter', routingAllBut('192.0.2.1'), { why: 'reversePath', to: POD }],
  ['a route', routingAllBut(POD), { why: 'noRoute', to: POD, rejectedBy: 'blackhole route 10.0.0.0/24' }],
  ['the MAC of the next hop', waitingFor(GATEWAY, ETH0), noNeighbor(POD, GATEWAY, 'eth0')],
  ["the MAC of the Service's address", waitingFor(ADDRESS, ETH0), noNeighbor(ADDRESS, ADDRESS, 'eth0')],
  ['the MAC of a Pod that is gone', waitingFor('10.0.1.7', CNI0), noNeighbor('10.0.1.7', '10.0.1.7', 'cni0')],
  ['a next hop that the kernel has given up', waitingFor(GATEWAY, ETH0, GIVEN_UP), noNeighbor(POD, GATEWAY, 'eth0')],
  ['not a Pod that it gave up long ago', waitingFor('10.0.1.7', CNI0, GIVEN_UP), undefined],
  ['not the MAC of any other host', waitingFor('192.0.2.77', ETH0), undefined],
]
for (const [name, changes, expected, forwarding] of OBSTACLES)
  test(`what keeps a packet in the node: ${name}`, () => {
    const [arrival] = observationsOf([request('in', ETH0, ADDRESS)], tracingNode(changes, forwarding))
    assert.deepEqual(arrival!.obstacle, expected)
  })

test('a packet that leaves has its next hop, and no obstacle', () => {
  const entry = {
    interfaceIndex: ETH0,
    address: ip(GATEWAY),
    mac: LINKS[0]!.mac,
    isIncomplete: false,
    isPermanent: true,
  }
  const node = () => tracingNode({ neighbors: () => [entry] }, '0')
  const [arrival, left] = observationsOf([request('in', ETH0, ADDRESS), request('out', ETH0, POD, '192.0.2.1')], node())
  assert.deepEqual([arrival!.obstacle, left!.hasForeignSource], [undefined, undefined])
  assert.deepEqual(left!.nextHop, { address: GATEWAY, mac: entry.mac, isPermanent: true })
  const [, foreign] = observationsOf([request('in', ETH0, ADDRESS), request('out', ETH0, POD, '172.31.0.9')], node())
  assert.equal(foreign!.hasForeignSource, true)
})

test('a bridge is named and its port is not, unless the packet stays in the bridge', () => {
  const places = (...packets: TracedPacket[]) =>
    observationsOf(packets).map(one => `${one.interface}${one.isHeld ? ' held' : ''}`)
  assert.deepEqual(places(request('in', VETH, POD), request('in', CNI0, POD)), ['cni0'])
  assert.deepEqual(places(request('out', CNI0, POD), request('out', VETH, POD)), ['cni0'])
  assert.deepEqual(places(request('out', CNI0, POD)), ['cni0 held'])
})

test('what the speaker gives to its own kernel has not left the node', () => {
  const seen = observationsOf([request('out', LO, ADDRESS), request('in', LO, ADDRESS)])
  assert.deepEqual(
    seen.map(({ isOutgoing }) => isOutgoing),
    [false],
  )
})

test('only what the kernel has dropped during the trace is counted', () => {
  let held = 5
  const queues = () => [1, 2].map(() => ({ interfaceIndex: ETH0, kind: 'tbf', held }))
  const { traces } = tracingNode({ queues, drops: () => ({ ipsec: held, conntrack: 3, neighbors: 0 }) })
  held = 9
  assert.deepEqual(traces.stop('a')!.counted, [
    { by: 'qdisc', interface: 'eth0', kind: 'tbf', count: 8 },
    { by: 'ipsec', count: 4 },
  ])
})

test('ARP requests are noted with whether a reply left, and so are the replies of others', () => {
  const { traces, kernel } = tracingNode()
  const mac = '02:00:00:00:00:99' as Mac
  const arp = (kind: 'neighborRequest' | 'neighborReply' | 'neighborFound', remote: string) =>
    kernel.arp.push({ kind, address: ip(ADDRESS), remote: ip(remote), interfaceIndex: ETH0, mac })
  arp('neighborRequest', CLIENT)
  arp('neighborReply', CLIENT)
  arp('neighborRequest', GATEWAY)
  arp('neighborFound', '192.0.2.1')
  const { requests, found } = traces.stop('a')!
  assert.deepEqual([requests.map(({ isAnswered }) => isAnswered), found], [[true, false], [{ ip: ADDRESS, mac }]])
})

test('a trace is incomplete if the kernel cannot be queried', () => {
  const { traces, clock, kernel } = tracingNode({ neighbors: () => assert.fail('EMFILE') })
  kernel.packets.push(request('in', ETH0, ADDRESS))
  clock.advance(100)
  assert.equal(traces.stop('a')!.isIncomplete, true)
})

test('a trace that nobody stops ends by itself, and at most four run', () => {
  const { traces, clock, kernel } = tracingNode()
  const started = ['b', 'c', 'd', 'e'].map(id => traces.start(id, { ...subject, nodes: [] }))
  assert.deepEqual([started, kernel.open], [[true, true, true, false], 8])
  clock.advance(41_000)
  assert.deepEqual([traces.stop('a'), kernel.open], [undefined, 0])
})

async function send({ traces, clock }: ReturnType<typeof tracingNode>, forbidden: string[] = []) {
  const path = { on: LINKS[0]!, to: LINKS[1]!.mac!, hop: ip(ADDRESS), source: ip('192.0.2.1'), address: ip(ADDRESS) }
  let [port, isDone] = [0, false]
  const plan = { paths: [path], spoofedSources: [ip(CLIENT), ip('2001:db8::2')], firstId: 100 }
  const sending = sendSeries({ ...subject, forbidden }, plan, traces.get('a')!, { clock, nextPort: () => port++ })
  sending.finally(() => (isDone = true))
  while (!isDone) await setImmediate(clock.advance(20))
  return (await sending).map(one => `${one.protocol} from ${one.source}: ${one.count} from ${one.firstId}`)
}

test('each port gets a series over the link, and TCP also a short one in the name of the client', async () => {
  const node = tracingNode()
  node.kernel.packets.push({ ...request('in', ETH0, '192.0.2.1', ADDRESS), id: 100, kind: 'answer' })
  const expected = [
    'TCP from 192.0.2.1: 48 from 100',
    `TCP from ${CLIENT}: 12 from 148`,
    'UDP from 192.0.2.1: 48 from 160',
  ]
  assert.deepEqual(await send(node), expected)
  const sourcePorts = node.kernel.sent.map(frame => (frame[34]! << 8) | frame[35]!)
  assert.deepEqual([sourcePorts.length, new Set(sourcePorts).size], [109, 108], 'the answered one is reset')
})

test('nothing is sent in the name of a client past eBPF, and nothing at all towards a forbidden endpoint', async () => {
  const withEbpf = tracingNode({}, '1', [...LINKS, link(9, 'cilium_host', '10.0.1.2', 32)])
  assert.ok((await send(withEbpf)).every(line => !line.includes(CLIENT)))
  const node = tracingNode()
  assert.deepEqual([await send(node, ['203.0.113.9']), node.kernel.sent], [[], []])
})
