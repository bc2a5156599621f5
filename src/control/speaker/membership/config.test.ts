import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseMac } from '../../../core/ip/index.ts'
import { LAN } from '../../../protocols/memberlist/index.ts'
import { parseMemberlistFile } from './config.ts'
import { publishable, readMeta, writeMeta } from './meta.ts'

const FILE = {
  TCPTimeout: '5s',
  IndirectChecks: 2,
  RetransmitMult: 3,
  SuspicionMult: 5,
  SuspicionMaxTimeoutMult: 7,
  PushPullInterval: '1m30s',
  ProbeInterval: '2s',
  ProbeTimeout: '700ms',
  DisableTcpPings: true,
  AwarenessMaxMultiplier: 6,
  GossipInterval: '100ms',
  GossipNodes: 4,
  GossipToTheDeadTime: '40s',
  GossipVerifyIncoming: false,
  GossipVerifyOutgoing: false,
  EnableCompression: false,
  HandoffQueueDepth: 512,
  UDPBufferSize: 1200,
  QueueCheckInterval: '20s',
}
const read = (change: object) => parseMemberlistFile(JSON.stringify({ ...FILE, ...change }))

test('all 19 keys are read, whatever their case', () => {
  const expected = {
    tcpTimeoutMs: 5000,
    indirectChecks: 2,
    retransmitMult: 3,
    suspicionMult: 5,
    suspicionMaxTimeoutMult: 7,
    pushPullIntervalMs: 90_000,
    probeIntervalMs: 2000,
    probeTimeoutMs: 700,
    disableTcpPings: true,
    awarenessMaxMultiplier: 6,
    gossipIntervalMs: 100,
    gossipNodes: 4,
    gossipToTheDeadMs: 40_000,
    verifyIncoming: false,
    sealOutgoing: false,
    enableCompression: false,
    udpBufferSize: 1200,
  }
  assert.equal(Object.keys(FILE).length, 19)
  assert.deepEqual(read({}), expected)
  assert.deepEqual(Object.keys(LAN).sort(), Object.keys(expected).sort())
  assert.deepEqual(read({ ProbeInterval: undefined, probeinterval: '2s' }), expected)
})

for (const key of Object.keys(FILE))
  test(`without ${key} the start fails and names it`, () => {
    assert.throws(() => read({ [key]: undefined }), { message: `parsing ${key} "" in memberlist config file: missing` })
  })

const REFUSED: [change: object, words: RegExp][] = [
  [{ ProbeInterval: '1' }, /parsing ProbeInterval "1" in memberlist config file: not a duration/],
  [{ ProbeInterval: 5 }, /parsing ProbeInterval 5 .*not a duration/],
  [{ ProbeInterval: '1ns' }, /outside 50ms to 24h/],
  [{ AwarenessMaxMultiplier: 0 }, /AwarenessMaxMultiplier 0 .*outside 1 to 100/],
  [{ GossipNodes: 2.5 }, /not an integer/],
  [{ EnableCompression: 'true' }, /not true or false/],
  [{ ProbeTimeout: '2s' }, /ProbeTimeout is not shorter than ProbeInterval/],
  [{ Other: 1 }, /unknown key "Other"/],
  [{ probetimeout: '1s' }, /"ProbeTimeout" is given twice/],
]
for (const [change, words] of REFUSED)
  test(`${JSON.stringify(change)} is refused`, () => void assert.throws(() => read(change), words))

test('all problems are reported together, and anything but a JSON object is refused', () => {
  assert.throws(
    () => read({ Other: 1, GossipNodes: 0, TCPTimeout: '' }),
    (error: { problems: string[] }) => error.problems.length === 3,
  )
  for (const text of ['', '[]', 'null', '{'])
    assert.throws(() => parseMemberlistFile(text), { name: 'MemberlistFileError' })
})

test("a speaker's meta survives encoding and decoding, and unknown meta means a full member with LAN timing", () => {
  const macs = ['02:00:00:00:00:01', 'fe:dc:ba:98:76:54'].map(text => parseMac(text)!)
  for (const fast of [true, false])
    for (const joining of [true, false])
      for (const interfaces of [undefined, [], ['eth0', 'a;b', 'c,d']]) {
        const meta = {
          fast,
          heartbeats: !fast,
          joining,
          held: !fast,
          stable: joining,
          interfaces: interfaces?.sort(),
          macs,
          ...(fast && { isolated: true }),
        }
        assert.deepEqual(readMeta(writeMeta(meta)), meta)
      }
  const words = { fast: false, heartbeats: false, joining: false, held: false, stable: false }
  const nothing = { ...words, interfaces: undefined, macs: [] }
  const bytes = (text: string) => new TextEncoder().encode(text)
  for (const meta of ['', 'role=fast', 'metallb.io/speaker;', 'metallb.io/speaker;later,mac-x'])
    assert.deepEqual(readMeta(bytes(meta)), nothing)
})

test('the meta has the words that speakers of every release read', () => {
  const meta = { fast: true, heartbeats: true, joining: true, held: true, stable: true, interfaces: ['eth0'], macs: [] }
  const text = new TextDecoder().decode(writeMeta(meta))
  assert.equal(text, 'metallb.io/speaker;fast,heartbeats,joining,held,settled;eth0')
})

const PUBLISHABLE: [given: readonly string[] | undefined, published: readonly string[] | undefined][] = [
  [undefined, undefined],
  [[], []],
  [
    ['eth1', 'eth0', 'eth1'],
    ['eth0', 'eth1'],
  ],
  [['eth0', 'wlan\u00e9'], undefined],
  [['a name'], undefined],
  [['sixteen-letters-'], undefined],
]
for (const [given, published] of PUBLISHABLE)
  test(`interfaces ${JSON.stringify(given)} are published as ${JSON.stringify(published)}`, () => {
    assert.deepEqual(publishable(given), published)
  })

test('interfaces that do not fit into 512 bytes of meta are not published at all', () => {
  const names = Array.from({ length: 100 }, (_, place) => `interface-${place}`)
  const most = names.findIndex((_, count) => publishable(names.slice(0, count)) === undefined) - 1
  assert.ok(most > 30 && most < 40, `${most} fit`)
  const all = {
    fast: true,
    heartbeats: true,
    joining: true,
    held: true,
    stable: true,
    interfaces: publishable(names.slice(0, most))!,
    macs: [],
  }
  const bytes = writeMeta(all)
  assert.ok(bytes.length > 490 && bytes.length <= 512, `${bytes.length} bytes`)
  assert.deepEqual(readMeta(bytes), all)
  const isolated = writeMeta({ ...all, interfaces: ['eth0'], isolated: true })
  assert.deepEqual(readMeta(isolated), { ...all, interfaces: ['eth0'], isolated: true })
  const full = { ...all, interfaces: [...all.interfaces, 'x'.repeat(511 - bytes.length)] }
  assert.deepEqual(readMeta(writeMeta({ ...full, isolated: true })), full, '`isolated` is left out if it does not fit')
  const macs = Array.from({ length: 100 }, (_, place) => parseMac(`02:00:00:00:00:${10 + place}`.slice(0, 17))!)
  const read = readMeta(writeMeta({ ...all, interfaces: ['eth0'], macs }))
  assert.ok(read.macs.length > 20 && read.macs.length < 30, 'as many MACs as fit')
  assert.deepEqual(read, { ...all, interfaces: ['eth0'], macs: macs.slice(0, read.macs.length) })
})
