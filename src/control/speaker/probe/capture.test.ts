import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Mac } from '../../../core/ip/index.ts'
import type { CapturedPacket, CaptureFilter, TransportPacket } from '../../../ports/index.ts'
import { ip, node, service } from '../../../testing/speaker/probing-node.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { Captures } from './capture.ts'

const NODE_MAC = '02:00:00:00:00:12' as Mac
const nodes = [{ metadata: { name: 'n2' }, spec: { podCIDRs: ['10.0.0.0/24'] } }]
const BETWEEN = { address: ip('192.0.2.10'), remote: ip('192.0.2.77'), interfaceIndex: 1 }

function tcp(kind: TransportPacket['kind'], changes: Partial<TransportPacket> = {}): TransportPacket {
  return { kind, ...BETWEEN, protocol: 'TCP', port: 80, remotePort: 40000, ...changes }
}

function setUp() {
  const clock = new FakeClock()
  const open = new Set<CaptureFilter>()
  const waiting: CapturedPacket[] = []
  const captures = new Captures({
    ...node().options,
    clock,
    membership: { speakerOf: mac => (mac === NODE_MAC ? 'n2' : undefined) },
    openCapture(filter) {
      open.add(filter)
      return { read: () => waiting.splice(0), hasDropped: () => false, close: () => open.delete(filter) }
    },
  })
  captures.start('a', { service, nodes })
  const after = (...packets: CapturedPacket[]) => {
    waiting.push(...packets)
    return captures.read('a')!
  }
  return { clock, open, captures, after }
}

test('a capture asks the kernel only for the addresses and ports of the Service', () => {
  const filter = { addresses: [ip('192.0.2.10')], ports: { TCP: [80], UDP: [53] }, client: undefined }
  assert.deepEqual([...setUp().open], [filter])
})

test('a packet that passes two interfaces counts once, and a later reset is no refusal', () => {
  const below = { interfaceIndex: 2 }
  const { clients } = setUp().after(
    tcp('request', below),
    tcp('request'),
    tcp('answer'),
    tcp('answer', below),
    tcp('reset'),
  )
  const ends = { ip: '192.0.2.10', port: 80, from: '192.0.2.77', fromPort: 40000, protocol: 'TCP' }
  assert.deepEqual(clients, [{ ...ends, arrivedOn: 'eth0', answeredOn: 'eth0', answers: 1, ageMs: 0 }])
})

test('Pods and nodes are no clients, and a reply without a request is no exchange', () => {
  const answer = setUp().after(
    tcp('request', { remote: ip('10.0.0.5') }),
    { kind: 'neighborRequest', ...BETWEEN, mac: NODE_MAC },
    { kind: 'neighborReply', ...BETWEEN, mac: NODE_MAC },
  )
  assert.deepEqual(answer, { node: 'n1', neighbors: [], clients: [] })
})

test('of many connections the first are kept, and the answer says so', () => {
  const many = Array.from({ length: 100 }, (_, remotePort) => tcp('request', { remotePort }))
  const { clients, isIncomplete } = setUp().after(...many)
  assert.deepEqual([clients.length, isIncomplete], [32, true])
})

test('a capture ends if nobody requests it, and after its longest time if somebody does', () => {
  const abandoned = setUp()
  abandoned.clock.advance(30_000)
  assert.deepEqual([abandoned.open.size, abandoned.captures.read('a')], [0, undefined])
  const { clock, captures, open } = setUp()
  while (captures.read('a') !== undefined && clock.monotonic() < 3_600_000) clock.advance(10_000)
  assert.equal(open.size, 0)
})

test('at most four captures run', () => {
  const { captures } = setUp()
  const started = ['b', 'c', 'd', 'e'].map(id => captures.start(id, { service, nodes }))
  assert.deepEqual(started, [true, true, true, false])
  captures.stop('a')
  assert.ok(captures.start('e', { service, nodes }))
})
