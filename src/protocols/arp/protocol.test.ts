import assert from 'node:assert/strict'
import { beforeEach, test } from 'node:test'
import { formatAddress, type Mac, parseAddress } from '../../core/ip/index.ts'
import type { NetworkInterface, Random } from '../../ports/index.ts'
import { FakeLink, QUEUE_LENGTH } from '../../testing/network/fake-link.ts'
import { type AnnouncedOn, decodeFrame, ETHERTYPE_ARP, encodeFrame } from '../ethernet/index.ts'
import { arpTakeoverMessages } from '../quiet-takeover/index.ts'
import {
  COUNTERS,
  GRATUITOUS,
  NeighborResponder,
  RECEIVED,
  REPLIES_PER_SECOND,
  type ResponderEvent,
  ROUNDS_MS,
  SENT,
} from '../responder/index.ts'
import { ArpProtocol, decodeArp, encodeArp, REPLY, REQUEST } from './index.ts'

const CLIENT = '02:00:00:00:00:01' as Mac
const VIP = '192.168.1.240'
const middling: Random = { next: () => 0.5, bytes: length => new Uint8Array(length) }

let wires: Map<string, FakeLink>
let events: ResponderEvent[]
let counts: Uint32Array
let refuse: Set<string>
let responder: NeighborResponder<number, FakeLink>
let claimed: Set<number>

beforeEach(() => {
  wires = new Map()
  events = []
  counts = new Uint32Array(4 * COUNTERS)
  refuse = new Set()
  claimed = new Set()
  responder = new NeighborResponder<number, FakeLink>({
    protocol: new ArpProtocol(),
    takeoverMessages: arpTakeoverMessages,
    open: ({ name }) => {
      if (refuse.has(name)) throw new Error(`${name} is busy`)
      const { left, right } = FakeLink.pair()
      wires.set(name, right)
      return left
    },
    excluded: name => name.startsWith('cali'),
    report: event => events.push(event),
    counts,
    verbose: true,
    refreshMs: 0,
    random: middling,
  })
})

const link = (index: number, change: Partial<NetworkInterface> = {}): NetworkInterface => ({
  index,
  name: `eth${index}`,
  mac: `02:42:ac:11:00:0${index}` as Mac,
  up: true,
  carrier: true,
  broadcast: true,
  noArp: false,
  addresses: [],
  ...change,
})
const number = (text: string) => Number(parseAddress(text)!.value) | 0
function claim(now: number, ...rows: [ip: string, interfaces: 'all' | string[]][]): void {
  const entry = (interfaces: 'all' | string[], slot: number): AnnouncedOn => ({
    interfaces: interfaces === 'all' ? 'all' : new Set(interfaces),
    slot,
  })
  const table = new Map(rows.map(([ip, names], slot) => [number(ip), entry(names, slot)]))
  const removed = [...claimed].filter(ip => !table.has(ip))
  claimed = new Set(table.keys())
  responder.change(table, removed, now)
}
function packet(operation: number, senderMac: Mac, senderIp: string, targetIp: string): Uint8Array {
  const ips = { senderIp: parseAddress(senderIp)!, targetIp: parseAddress(targetIp)! }
  const payload = encodeArp({ operation, senderMac, targetMac: '00:00:00:00:00:00' as Mac, ...ips })
  return encodeFrame({ destination: 'ff:ff:ff:ff:ff:ff' as Mac, source: senderMac, etherType: ETHERTYPE_ARP, payload })
}
function hear(index: number, frame: Uint8Array): void {
  responder.receive(index, frame, frame.length)
}
/** The frames at the other end of the wire since the last call, as text. */
function wire(name: string): string[] {
  const heard: string[] = []
  const buffer = new Uint8Array(128)
  for (let length = wires.get(name)!.receive(buffer); length >= 0; length = wires.get(name)!.receive(buffer)) {
    const frame = decodeFrame(buffer.subarray(0, length))
    const { operation, senderIp, senderMac } = decodeArp(frame.payload)
    assert.equal(frame.source, senderMac)
    heard.push(
      `${operation === REQUEST ? 'request' : 'reply'} to ${frame.destination}: ` +
        `${formatAddress(senderIp)} is at ${senderMac}`,
    )
  }
  return heard
}
const gratuitous = (ip: string, mac: string) => [
  `request to ff:ff:ff:ff:ff:ff: ${ip} is at ${mac}`,
  `reply to ff:ff:ff:ff:ff:ff: ${ip} is at ${mac}`,
]
const kinds = () => events.splice(0).map(event => event.kind)

test('a request is answered on the interface it came in on, counted and reported', () => {
  responder.setInterfaces([link(1), link(2)], 0)
  claim(0, [VIP, 'all'])
  hear(2, packet(REQUEST, CLIENT, '192.168.1.35', VIP))
  assert.deepEqual(wire('eth2'), [`reply to ${CLIENT}: ${VIP} is at 02:42:ac:11:00:02`])
  assert.deepEqual(wire('eth1'), [])
  assert.deepEqual([...counts.subarray(0, COUNTERS)], [1, 1, 0])
  assert.deepEqual(events.at(-1), {
    kind: 'answered',
    packet: {
      interface: 'eth2',
      ip: VIP,
      senderIP: '192.168.1.35',
      senderMAC: CLIENT,
      responseMAC: '02:42:ac:11:00:02',
    },
  })
})

test('a host that sends too many requests gets no more replies until the next second, and other hosts do', () => {
  responder.setInterfaces([link(1)], 0)
  claim(0, [VIP, 'all'])
  const [greedy, other] = [CLIENT, '02:00:00:00:00:02' as Mac].map(mac => packet(REQUEST, mac, '192.168.1.35', VIP))
  const answersTo = (frame: Uint8Array) => {
    wire('eth1')
    hear(1, frame)
    return wire('eth1').length
  }
  responder.announce(10_000, 0)
  for (let count = 0; count < REPLIES_PER_SECOND; count++) hear(1, greedy!)
  assert.equal(answersTo(greedy!), 0)
  assert.equal(answersTo(other!), 1)
  assert.deepEqual(responder.takeIgnored(), [{ interface: 'eth1', reasons: new Map([['rateLimited', 1]]) }])
  responder.announce(10_999, 0)
  assert.equal(answersTo(greedy!), 0)
  responder.announce(11_000, 0)
  assert.equal(answersTo(greedy!), 1)
})

test('an address announced on other interfaces is ignored here, and that is reported', () => {
  responder.setInterfaces([link(1)], 0)
  claim(0, [VIP, ['eth7']])
  hear(1, packet(REQUEST, CLIENT, '192.168.1.35', VIP))
  assert.deepEqual(wire('eth1'), [])
  assert.deepEqual(kinds(), ['created', 'ignored'])
})

test('a reply that cannot be sent counts as received and not as sent', () => {
  responder.setInterfaces([link(1)], 0)
  claim(0, [VIP, 'all'])
  responder.links.get(1)!.down = true
  hear(1, packet(REQUEST, CLIENT, '192.168.1.35', VIP))
  assert.deepEqual([counts[RECEIVED], counts[SENT]], [1, 0])
  assert.deepEqual(kinds(), ['created', 'replyFailed'])
})

test('only eligible interfaces are opened, and closed once they are not', () => {
  responder.setInterfaces([link(1), link(2, { name: 'cali2' }), link(3, { up: false }), link(4, { master: 1 })], 0)
  assert.deepEqual([...responder.links.keys()], [1])
  const left = responder.links.get(1)!
  responder.setInterfaces([link(1, { up: false }), link(3)], 10)
  assert.ok(left.closed)
  assert.deepEqual([...responder.links.keys()], [3])
  assert.deepEqual(kinds(), ['created', 'deleted', 'created'])
})

test('one interface that cannot be opened does not stop the others, and is tried again', () => {
  refuse.add('eth1')
  responder.setInterfaces([link(1), link(2)], 0)
  assert.deepEqual([...responder.links.keys()], [2])
  assert.ok(responder.failed)
  refuse.clear()
  responder.retry(5000)
  assert.deepEqual([...responder.links.keys()], [2, 1])
  assert.ok(!responder.failed)
  assert.deepEqual(kinds(), ['createFailed', 'created', 'created'])
})

test('a new address is announced in both forms on every interface it is for', () => {
  responder.setInterfaces([link(1), link(2)], 0)
  claim(0, [VIP, 'all'], ['192.168.1.241', ['eth2']])
  responder.announce(0, 100)
  assert.deepEqual(wire('eth1'), gratuitous(VIP, '02:42:ac:11:00:01'))
  const [first, second] = [VIP, '192.168.1.241'].map(ip => gratuitous(ip, '02:42:ac:11:00:02'))
  assert.deepEqual(wire('eth2'), [first![0], second![0], first![1], second![1]])
  assert.deepEqual([counts[GRATUITOUS], counts[COUNTERS + GRATUITOUS]], [4, 2])
})

test('announcing pauses after the limit and goes on at the next call', () => {
  responder.setInterfaces([link(1)], 0)
  claim(0, [VIP, 'all'], ['192.168.1.241', 'all'])
  for (const ip of [VIP, '192.168.1.241']) {
    assert.equal(responder.nextAt(), 0)
    responder.announce(0, 1)
    assert.deepEqual(wire('eth1'), gratuitous(ip, '02:42:ac:11:00:01').slice(0, 1))
  }
})

test('no gratuitous packet follows a withdrawal', () => {
  responder.setInterfaces([link(1)], 0)
  claim(0, [VIP, 'all'])
  responder.announce(0, 100)
  wire('eth1')
  claim(50)
  responder.announce(10_000, 100)
  hear(1, packet(REQUEST, CLIENT, '192.168.1.35', VIP))
  assert.deepEqual(wire('eth1'), [])
  assert.equal(responder.nextAt(), undefined)
})

/** Waits for the end of all rounds, so that later frames have a new cause. */
function announced(...interfaces: NetworkInterface[]): void {
  responder.setInterfaces(interfaces, 0)
  claim(0, [VIP, 'all'])
  for (let now = responder.nextAt(); now !== undefined; now = responder.nextAt()) responder.announce(now, 100)
  for (const { name } of interfaces) if (wires.has(name)) wire(name)
  events.length = 0
}

const causes: [what: string, before: NetworkInterface, after: NetworkInterface, mac: string][] = [
  ['comes up', link(1, { up: false }), link(1), '02:42:ac:11:00:01'],
  ['has carrier again', link(1, { carrier: false }), link(1), '02:42:ac:11:00:01'],
  ['changes its MAC', link(1), link(1, { mac: '02:42:ac:11:00:99' as Mac }), '02:42:ac:11:00:99'],
  ['leaves its bridge', link(1, { master: 5 }), link(1), '02:42:ac:11:00:01'],
]
for (const [what, before, after, mac] of causes)
  test(`an interface that ${what} announces everything again`, () => {
    announced(before)
    responder.setInterfaces([after], 60_000)
    responder.announce(60_000, 100)
    assert.deepEqual(wire('eth1'), gratuitous(VIP, mac))
    hear(1, packet(REQUEST, CLIENT, '192.168.1.35', VIP))
    assert.deepEqual(wire('eth1'), [`reply to ${CLIENT}: ${VIP} is at ${mac}`])
  })

test('changes that do not matter announce nothing', () => {
  announced(link(1))
  responder.setInterfaces([link(1, { addresses: [{ address: parseAddress('10.0.0.1')!, length: 24 }] })], 60_000)
  claim(60_000, [VIP, ['eth1']])
  assert.equal(responder.nextAt(), undefined)
})

test('without carrier nothing is sent', () => {
  responder.setInterfaces([link(1, { carrier: false })], 0)
  claim(0, [VIP, 'all'])
  responder.announce(0, 100)
  assert.deepEqual(wire('eth1'), [])
  assert.equal(counts[GRATUITOUS], 0)
})

test('a renamed interface is matched by its new name', () => {
  announced(link(1))
  claim(50_000, [VIP, ['lan0']])
  responder.setInterfaces([link(1, { name: 'lan0' })], 60_000)
  responder.announce(60_000, 100)
  assert.deepEqual(wire('eth1'), gratuitous(VIP, '02:42:ac:11:00:01'))
})

test('a claim by another host is a conflict; one by another interface of this node is not', () => {
  announced(link(1), link(2))
  hear(1, packet(REPLY, '02:42:ac:11:00:02' as Mac, VIP, VIP))
  assert.deepEqual(kinds(), [])
  hear(1, packet(REPLY, CLIENT, VIP, VIP))
  const [conflict] = events
  assert.equal(conflict?.kind, 'conflict')
  const claim = { interface: 'eth1', ip: VIP, senderIP: VIP, senderMAC: CLIENT, responseMAC: '02:42:ac:11:00:01' }
  assert.deepEqual(conflict, { kind: 'conflict', packet: claim })
})

test('a gratuitous packet that cannot be sent is reported and not counted, and the next round comes', () => {
  responder.setInterfaces([link(1)], 0)
  claim(0, [VIP, 'all'])
  responder.links.get(1)!.down = true
  responder.announce(0, 100)
  const failed = events.filter(({ kind }) => kind === 'gratuitousFailed')
  assert.deepEqual(
    failed.map(event => ({ ...event, error: 'error' in event && event.error.message })),
    [{ kind: 'gratuitousFailed', interface: 'eth1', ip: VIP, error: 'the link is down' }],
  )
  assert.equal(counts[GRATUITOUS], 0)
  responder.links.get(1)!.down = false
  responder.announce(50, 100)
  assert.deepEqual(wire('eth1'), gratuitous(VIP, '02:42:ac:11:00:01'))
})

test('an interface that refuses all gratuitous packets is reported once, and again after it has worked', () => {
  responder.setInterfaces([link(1)], 0)
  claim(0, [VIP, 'all'], ['192.168.1.241', 'all'])
  const failuresAfter = (startMs: number, isDown: boolean) => {
    responder.links.get(1)!.down = isDown
    responder.reannounce(number(VIP), startMs)
    for (let now = startMs; now < startMs + 10_000; now += 10) responder.announce(now, 100)
    return events.filter(({ kind }) => kind === 'gratuitousFailed').length
  }
  assert.equal(failuresAfter(0, true), 1)
  assert.equal(failuresAfter(10_000, false), 1)
  assert.equal(failuresAfter(20_000, true), 2)
})

test('asked to, one address is announced again', () => {
  announced(link(1))
  const other = '192.168.1.241'
  claim(50_000, [VIP, 'all'], [other, 'all'])
  for (let now = 50_000; now < 60_000; now += 10) responder.announce(now, 100)
  wire('eth1')
  responder.reannounce(number(VIP), 60_000)
  responder.announce(60_000, 100)
  assert.deepEqual(wire('eth1'), gratuitous(VIP, '02:42:ac:11:00:01'))
})

test('a frame from an interface that was just removed is ignored', () => {
  announced(link(1))
  responder.setInterfaces([], 60_000)
  hear(1, packet(REQUEST, CLIENT, '192.168.1.35', VIP))
  assert.deepEqual(kinds(), ['deleted'])
})

test('addresses are watched on their interfaces while they are announced there, and failures are tried again', () => {
  const watched: string[] = []
  let broken = true
  const { left } = FakeLink.pair()
  const watching = new NeighborResponder<number, FakeLink>({
    protocol: new ArpProtocol(),
    takeoverMessages: arpTakeoverMessages,
    open: () => left,
    watch: (_, key) => {
      if (broken) throw new Error('no memory')
      watched.push(`+${key & 255}`)
    },
    unwatch: (_, key) => watched.push(`-${key & 255}`),
    excluded: () => false,
    report: event => events.push(event),
    counts,
    verbose: false,
    refreshMs: 0,
    random: middling,
  })
  watching.change([[number(VIP), { interfaces: 'all', slot: 0 }]], [], 0)
  watching.setInterfaces([link(1)], 0)
  assert.ok(watching.failed)
  broken = false
  watching.retry(5000)
  assert.ok(!watching.failed)
  watching.retry(10_000)
  assert.deepEqual(watched, ['+240'], 'once it works it is not done again')
  watching.change([[number(VIP), { interfaces: new Set(['eth7']), slot: 0 }]], [], 0)
  watching.change([], [number(VIP)], 0)
  assert.deepEqual(watched, ['+240', '-240', '-240'])
  assert.deepEqual(kinds(), ['created', 'watchFailed'])
})

test('frames that are not answered are counted by interface and reason, once', () => {
  responder.setInterfaces([link(1), link(2)], 0)
  claim(0, [VIP, 'all'], ['192.168.1.241', ['eth2']])
  const ignored = () =>
    responder.takeIgnored().map(({ interface: name, reasons }) => [name, Object.fromEntries(reasons)])
  hear(1, packet(REQUEST, CLIENT, '192.168.1.35', VIP))
  assert.deepEqual(ignored(), [])
  hear(1, packet(REQUEST, CLIENT, '192.168.1.35', '192.168.1.1'))
  hear(1, packet(REQUEST, CLIENT, '192.168.1.35', '192.168.1.1'))
  hear(1, packet(REQUEST, CLIENT, '192.168.1.35', '192.168.1.241'))
  hear(1, packet(REPLY, CLIENT, '192.168.1.35', VIP))
  hear(2, new Uint8Array(60))
  hear(2, encodeFrame({ ...decodeFrame(packet(REQUEST, CLIENT, '192.168.1.35', VIP)), destination: CLIENT }))
  assert.deepEqual(ignored(), [
    ['eth1', { notAnnounced: 2, notMatchInterface: 1, notRequest: 1 }],
    ['eth2', { malformed: 1, ethernetDestination: 1 }],
  ])
  assert.deepEqual(ignored(), [])
  for (let count = 0; count < 300; count++) wires.get('eth2')!.send(new Uint8Array(60)) // without reading them
  assert.deepEqual(ignored(), [['eth2', { receiveBufferFull: 300 - QUEUE_LENGTH }]])
  assert.deepEqual(ignored(), [])
})

// ── takeover from a node that still forwards ──

const NODE = '02:00:00:00:00:0a' as Mac
const NODE_IP = '192.168.1.10'
/** A request and a reply in each round. */
const WITHIN_500_MS = 2 * ROUNDS_MS.filter(ms => ms <= 500).length

function takeOver(now: number, ...previousOwners: string[]): void {
  responder.takeovers.setPreviousOwners(new Map(previousOwners.map((node, i) => [node, [number(NODE_IP) + i]])))
  responder.change(new Map([[number(VIP), { interfaces: 'all', slot: 0, previousOwners }]]), [], now)
}

/** The frames sent until the given time. `answer` sees each of them and may reply. */
function live(name: string, untilMs: number, answer: (words: string, now: number) => void = () => {}): string[] {
  const sent: string[] = []
  for (let now = responder.nextAt(); now !== undefined && now <= untilMs; now = responder.nextAt()) {
    responder.announce(now, 32)
    for (const words of wire(name)) {
      sent.push(`${now} ${words}`)
      answer(words, now)
    }
  }
  return sent
}
const isCheck = (words: string) => !words.includes(VIP)
const reply = (mac: Mac, ip: string) => packet(REPLY, mac, ip, '192.168.1.2')
const on = (address: string) => ({ addresses: [{ address: parseAddress(address)!, length: 24 }] })

test('after a takeover, gratuitous ARP is suppressed while the former node answers for its own address', () => {
  responder.setInterfaces([link(1, on('192.168.1.2'))], 0)
  takeOver(0, 'node-a')
  const sent = live('eth1', 5000, words => isCheck(words) && hear(1, reply(NODE, NODE_IP)))
  assert.ok(sent.length >= 15)
  assert.equal(sent[0], '0 request to ff:ff:ff:ff:ff:ff: 192.168.1.2 is at 02:42:ac:11:00:01')
  for (const words of sent.slice(1))
    assert.match(words, /^\d+ request to 02:00:00:00:00:0a: 192\.168\.1\.2 is at 02:42:ac:11:00:01$/)
  hear(1, packet(REQUEST, CLIENT, '192.168.1.35', VIP))
  assert.deepEqual(wire('eth1'), [`reply to ${CLIENT}: ${VIP} is at 02:42:ac:11:00:01`])
})

test('when the former node has not answered for 0.4 s, gratuitous ARP is sent and this is reported', () => {
  responder.setInterfaces([link(1)], 0)
  takeOver(0, 'node-a')
  const death = 1000
  const sent = live('eth1', 10_000, (words, now) => now < death && isCheck(words) && hear(1, reply(NODE, NODE_IP)))
  const [first, ...rest] = sent.filter(words => !isCheck(words))
  assert.ok(Number.parseInt(first!, 10) <= death + 400, first)
  assert.equal(rest.length, 2 * ROUNDS_MS.length - 1)
  assert.deepEqual(
    events.find(({ kind }) => kind === 'suppressionEnded'),
    { kind: 'suppressionEnded', interface: 'eth1', node: 'node-a', reason: 'unreachable', addresses: 1 },
  )
})

test('each interface has its own check: if the former node never answers there, gratuitous ARP goes at 1.5 s', () => {
  responder.setInterfaces([link(1), link(2)], 0)
  takeOver(0, 'node-a')
  for (let now = 0; now <= 2000; now += 50) {
    responder.announce(now, 32)
    if (wire('eth1').some(isCheck)) hear(1, reply(NODE, NODE_IP))
  }
  assert.equal(wire('eth2').filter(words => !isCheck(words)).length, WITHIN_500_MS)
  assert.deepEqual(
    events.flatMap(event => (event.kind === 'suppressionEnded' ? [event.interface, event.reason] : [])),
    ['eth2', 'noEvidence'],
  )
})

test('if there are several former nodes, each has to answer', () => {
  responder.setInterfaces([link(1)], 0)
  takeOver(0, 'node-a', 'node-b')
  live('eth1', 1000, words => isCheck(words) && hear(1, reply(NODE, NODE_IP)))
  assert.equal(
    live('eth1', 2000, () => hear(1, reply(NODE, NODE_IP))).filter(words => !isCheck(words)).length,
    WITHIN_500_MS,
  )
})

test('without a previous owner gratuitous ARP is sent at once, and it is not suppressed again', () => {
  responder.setInterfaces([link(1)], 0)
  takeOver(0, 'node-a')
  live('eth1', 1000, words => isCheck(words) && hear(1, reply(NODE, NODE_IP)))
  takeOver(1000)
  assert.deepEqual(
    live('eth1', 1000),
    gratuitous(VIP, '02:42:ac:11:00:01').map(words => `1000 ${words}`),
  )
  assert.equal(live('eth1', 60_000).filter(isCheck).length, 0)
})

test('when the interface gets another MAC, gratuitous ARP is sent even if it was suppressed', () => {
  responder.setInterfaces([link(1)], 0)
  takeOver(0, 'node-a')
  live('eth1', 1000, words => isCheck(words) && hear(1, reply(NODE, NODE_IP)))
  responder.setInterfaces([link(1, { mac: '02:42:ac:11:00:99' as Mac })], 1000)
  assert.deepEqual(
    live('eth1', 1000),
    gratuitous(VIP, '02:42:ac:11:00:99').map(words => `1000 ${words}`),
  )
})

test('the request of a scan goes out on one interface, and tells other hosts nothing', () => {
  responder.setInterfaces([link(1), link(2)], 0)
  responder.request(2, number(VIP), 1, 'owners')
  assert.deepEqual(
    [wire('eth1'), wire('eth2')],
    [[], ['request to ff:ff:ff:ff:ff:ff: 0.0.0.0 is at 02:42:ac:11:00:02']],
  )
})
