// Switches with ARP inspection shut a port that sends 15 frames in a second. With the limit a speaker sends fewer than
// 10 that are not replies. By default a node with up to eight addresses sends fewer than 15.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Mac, macBytes, parseAddress } from '../../core/ip/index.ts'
import type { NetworkInterface, Random } from '../../ports/index.ts'
import { FakeLink } from '../../testing/network/fake-link.ts'
import { peakRate } from '../../testing/system/peak-rate.ts'
import { type AnnouncedOn, decodeFrame, ETHERTYPE_ARP, encodeFrame } from '../ethernet/index.ts'
import { arpTakeoverMessages } from '../quiet-takeover/index.ts'
import { COUNTERS, FRAMES_PER_SECOND, NeighborResponder } from '../responder/index.ts'
import { ArpProtocol, decodeArp, encodeArp, REPLY, REQUEST } from './index.ts'

const OWN = '02:42:ac:11:00:01' as Mac
const middling: Random = { next: () => 0.5, bytes: length => new Uint8Array(length) }
const number = (text: string) => Number(parseAddress(text)!.value) | 0
const vip = (index: number) => number('192.168.2.0') + index
const claims = (count: number, after: readonly string[] = []) =>
  Array.from({ length: count }, (_, index): [number, AnnouncedOn] => [
    vip(index),
    { interfaces: 'all', slot: 0, previousOwners: after },
  ])
const ETH0: NetworkInterface = {
  index: 1,
  name: 'eth0',
  mac: OWN,
  up: true,
  carrier: true,
  broadcast: true,
  noArp: false,
  addresses: [{ address: parseAddress('192.168.1.1')!, length: 16 }],
}

interface Sent {
  readonly atMs: number
  readonly ip: string
  readonly isGratuitous: boolean
}

/** A responder on a segment where other nodes answer for their own addresses. */
function aResponder(nodes: Record<string, Mac> = {}, heard = new Set<string>(), limitsGratuitous = true) {
  const { left, right } = FakeLink.pair()
  const responder = new NeighborResponder<number, FakeLink>({
    protocol: new ArpProtocol(),
    takeoverMessages: arpTakeoverMessages,
    open: () => left,
    excluded: () => false,
    report: () => {},
    verbose: false,
    counts: new Uint32Array(COUNTERS),
    refreshMs: 0,
    random: middling,
    framesPerSecond: FRAMES_PER_SECOND,
    limitsGratuitous,
    speakers: { hears: node => heard.has(node), count: () => 2 },
  })
  responder.setInterfaces([ETH0], 0)
  const sent: Sent[] = []
  const buffer = new Uint8Array(60)
  const hear = (atMs: number) => {
    while (right.receive(buffer) >= 0) {
      const { operation, senderIp, targetIp } = decodeArp(decodeFrame(buffer).payload)
      const ip = [24n, 16n, 8n, 0n].map(shift => (targetIp.value >> shift) & 255n).join('.')
      sent.push({ atMs, ip, isGratuitous: senderIp.value === targetIp.value })
      const mac = nodes[ip]
      if (operation !== REQUEST || mac === undefined) continue
      const payload = encodeArp({
        operation: REPLY,
        senderMac: mac,
        senderIp: targetIp,
        targetMac: OWN,
        targetIp: senderIp,
      })
      const answer = encodeFrame({ destination: OWN, source: mac, etherType: ETHERTYPE_ARP, payload })
      responder.receive(1, answer, answer.length)
    }
  }
  const run = (fromMs: number, untilMs: number) => {
    for (let now = fromMs; now < untilMs; now = Math.max(now + 1, Math.ceil(responder.nextAt() ?? untilMs))) {
      for (let before = -1; before < sent.length;) {
        before = sent.length
        responder.announce(now, 8)
        hear(now)
      }
    }
  }
  return { responder, sent, run, link: left }
}

test('30 new addresses: each is announced once before any is announced again, with at most 9 frames a second', () => {
  const { responder, sent, run } = aResponder()
  responder.change(claims(30), [], 0)
  run(0, 60_000)
  assert.equal(peakRate(sent), 9)
  assert.equal(sent.filter(({ atMs }) => atMs <= 1).length, 9)
  assert.equal(new Set(sent.slice(0, 30).map(({ ip }) => ip)).size, 30)
  assert.ok(sent[29]!.atMs <= 3300, `${sent[29]!.atMs} ms`)
})

test('at most 9 frames in a second while a link flaps and another host claims an address', () => {
  const { responder, sent, run } = aResponder()
  responder.change(claims(5), [], 0)
  for (let now = 0; now < 20_000; now += 500) {
    responder.setInterfaces([{ ...ETH0, carrier: false }], now)
    responder.setInterfaces([ETH0], now + 1)
    responder.reannounce(vip(3), now + 2)
    run(now + 2, now + 500)
  }
  assert.equal(peakRate(sent), 9)
})

/** Asks for late repetitions every second, as the main thread does. */
function repeatAll({ responder, run }: ReturnType<typeof aResponder>, fromMs: number, untilMs: number): void {
  for (let now = fromMs; now < untilMs; now += 1000) {
    responder.repeat([...responder.addresses.keys()], now)
    run(now, now + 1000)
  }
}

test('late repetitions of 1,000 addresses take turns, keep to the limit, and delay no first announcement', () => {
  const owner = aResponder()
  const { responder, sent, run } = owner
  responder.change(claims(1000), [], 0)
  repeatAll(owner, 0, 240_000)
  assert.equal(new Set(sent.slice(0, 1000).map(({ ip }) => ip)).size, 1000)
  repeatAll(owner, 240_000, 260_000)
  const before = sent.length
  repeatAll(owner, 260_000, 360_000)
  const late = sent.slice(before)
  assert.deepEqual([peakRate(sent), peakRate(late), new Set(late.map(({ ip }) => ip)).size], [9, 5, late.length])
  responder.change(claims(1001).slice(1000), [], 360_000)
  run(360_000, 360_001)
  assert.equal(sent[before + late.length]?.ip, '192.168.5.232')
})

test('late repetitions end for an address that is given up, and for all when they are no longer asked for', () => {
  const owner = aResponder()
  const { responder, sent, run } = owner
  responder.change(claims(30), [], 0)
  run(0, 60_000)
  sent.length = 0
  repeatAll(owner, 60_000, 61_000)
  responder.change([], [vip(5)], 61_000)
  run(61_000, 120_000)
  const hosts = sent.map(({ ip }) => Number(ip.split('.')[3]))
  assert.deepEqual(hosts, [0, 1, 2, 3, 4, 6, 7, 8, 9, 10])
})

const NODES = { '192.168.1.2': '02:42:ac:11:00:02' as Mac, '192.168.1.3': '02:42:ac:11:00:03' as Mac }

function takeOver(count: number, heard?: Set<string>, limitsGratuitous = true) {
  const taker = aResponder(NODES, heard, limitsGratuitous)
  taker.responder.takeovers.setPreviousOwners(
    new Map([
      ['b', [number('192.168.1.2')]],
      ['c', [number('192.168.1.3')]],
    ]),
  )
  taker.responder.change([...claims(count, ['b', 'c'])], [], 0)
  return taker
}

for (const limitsGratuitous of [true, false])
  test(`at most 9 frames a second during takeovers and their checks (limitsGratuitous: ${limitsGratuitous})`, () => {
    const { sent, run } = takeOver(20, undefined, limitsGratuitous)
    run(0, 60_000)
    assert.ok(peakRate(sent) <= 9, `${peakRate(sent)}`)
    assert.ok(
      sent.every(({ isGratuitous }) => !isGratuitous),
      'both nodes forward all the time',
    )
  })

test('nodes whose heartbeats arrive are not checked; without heartbeats a death is noticed within 0.5 s', () => {
  const heard = new Set(['b', 'c'])
  const { sent, run } = takeOver(3, heard)
  run(0, 10_000)
  assert.equal(sent.filter(({ atMs }) => atMs > 2000).length, 0)
  const mac = NODES['192.168.1.2']
  Reflect.deleteProperty(NODES, '192.168.1.2')
  heard.delete('b')
  run(10_000, 12_000)
  Object.assign(NODES, { '192.168.1.2': mac })
  const announced = sent.filter(({ isGratuitous }) => isGratuitous).map(({ atMs }) => atMs)
  assert.ok(announced[2]! <= 10_500, `${announced[2]} ms`)
})

test('nothing is due while heartbeats of the former owners arrive, and a check is due as soon as they stop', () => {
  const heard = new Set(['b', 'c'])
  const { responder, sent, run } = takeOver(3, heard)
  assert.equal(responder.needsPolling, true)
  run(0, 10_000)
  assert.deepEqual([responder.nextAt(), responder.needsPolling], [undefined, false])
  heard.delete('c')
  assert.ok(responder.nextAt()! <= 10_000)
  run(10_000, 10_001)
  assert.deepEqual(sent.at(-1), { atMs: 10_000, ip: '192.168.1.3', isGratuitous: false })
})

test('a scan goes before the repetitions of gratuitous packets, with at most 9 frames in a second', () => {
  const { responder, sent, run } = aResponder()
  responder.change(claims(4), [], 0)
  let now = 0
  do {
    run(now, now + 50)
    now += 50
  } while (responder.request(1, number('192.168.1.9'), 1, 'owners') === 'limited')
  run(now, 10_000)
  assert.ok(now < 1300, `the request has waited for ${now} ms`)
  assert.ok(sent.at(-1)!.isGratuitous)
  assert.equal(peakRate(sent), 9)
})

const byDefault = () => aResponder({}, new Set(), false)
const addressesIn = (sent: readonly Sent[]) => new Set(sent.map(({ ip }) => ip)).size

test('by default 1,000 new addresses are announced at once', () => {
  const { responder, sent, run } = byDefault()
  responder.change(claims(1000), [], 0)
  run(0, 1)
  assert.equal(addressesIn(sent), 1000)
})

test('by default every address gets through a switch that passes only 100 frames in 0.1 s', () => {
  const { responder, sent, run } = byDefault()
  responder.change(claims(1000), [], 0)
  run(0, 2000)
  const inTenth = (tenth: number) => sent.filter(({ atMs }) => Math.floor(atMs / 100) === tenth)
  const passed = Array.from({ length: 20 }, (_, tenth) => inTenth(tenth).slice(0, 100)).flat()
  assert.equal(addressesIn(passed), 1000)
})

test('by default gratuitous packets do not use up the frames that takeovers and queries need', () => {
  const { responder, sent, run } = byDefault()
  responder.change(claims(1000), [], 0)
  run(0, 100)
  responder.request(1, number('192.168.1.9'), 1, 'owners')
  run(100, 101)
  assert.ok(sent.some(({ ip }) => ip === '192.168.1.9'))
})

for (const count of [1, 2, 5, 8]) {
  test(`by default ${count} addresses are announced at once, and again, with fewer than 15 frames a second`, () => {
    const { responder, sent, run } = byDefault()
    responder.change(claims(count), [], 0)
    run(0, 1)
    assert.equal(addressesIn(sent), count)
    assert.equal(sent.length, Math.min(2 * count, 14), 'a request for each address, and a reply if there is room')
    run(1, 60_000)
    assert.ok(peakRate(sent) < 15, `${peakRate(sent)}`)
    assert.equal(addressesIn(sent.filter(({ atMs }) => atMs >= 4400)), count)
    for (let fromMs = 1000; fromMs < 4000; fromMs += 1100) {
      const inTwoRounds = sent.filter(({ atMs }) => fromMs <= atMs && atMs < fromMs + 2200)
      assert.equal(addressesIn(inTwoRounds), count, 'the addresses take turns')
    }
    assert.ok(sent.at(-1)!.atMs < 7000, `the last repetition was at ${sent.at(-1)!.atMs} ms`)
  })

  test(`by default ${count} addresses stay below 15 frames while a link flaps, with scans`, () => {
    const { responder, sent, run } = byDefault()
    responder.change(claims(count), [], 0)
    for (let now = 0; now < 20_000; now += 300) {
      responder.setInterfaces([{ ...ETH0, carrier: false }], now)
      responder.setInterfaces([ETH0], now)
      responder.setTime(now)
      for (const key of responder.addresses.keys()) responder.request(1, key, count, 'all hosts')
      responder.request(1, number('192.168.1.9'), 1, 'owners')
      responder.repeat([...responder.addresses.keys()], now)
      run(now, now + 300)
    }
    assert.equal(peakRate(sent), 14)
  })
}

test('by default repetitions leave room for the addresses that come later, one by one or together', () => {
  for (const before of [1, 2, 4, 7])
    for (const apartMs of [0, 2, 60])
      for (const startMs of [10, 200, 1150, 6010]) {
        const { responder, sent, run } = byDefault()
        responder.change(claims(before), [], 0)
        run(0, startMs - 5)
        responder.repeat([...responder.addresses.keys()], startMs - 5)
        run(startMs - 5, startMs)
        for (let index = before; index < 8; index++) {
          const now = startMs + (index - before) * apartMs
          responder.change(claims(8).slice(index, index + 1), [], now)
          run(now, now + Math.max(1, apartMs))
          assert.equal(sent.find(({ ip }) => ip === `192.168.2.${index}`)?.atMs, now)
        }
        assert.ok(peakRate(sent) < 15, `${peakRate(sent)}`)
      }
})

test('by default a scan for 1,000 addresses does not wait, and neither does a query that follows it', () => {
  const { responder } = byDefault()
  assert.ok(claims(1000).every(([key]) => responder.request(1, key, 1000, 'all hosts') === 'sent'))
  assert.equal(responder.request(1, vip(0), 1, 'all hosts'), 'sent')
})

for (const code of ['EWOULDBLOCK', 'ENOBUFS']) {
  const full = () => {
    throw Object.assign(new Error(`send: ${code}`), { code })
  }

  test(`a first announcement that the kernel refuses with ${code} is sent as soon as there is room`, t => {
    const { responder, sent, run, link } = byDefault()
    responder.change(claims(100), [], 0)
    const { mock } = t.mock.method(link, 'send', full)
    run(0, 10)
    mock.restore()
    run(10, 11)
    assert.equal(sent.length, 200, 'a request and a reply for each address')
  })

  test(`a link that refuses everything with ${code} is not tried for ever`, t => {
    const { responder, run, link } = byDefault()
    responder.change(claims(3), [], 0)
    t.mock.method(link, 'send', full)
    run(0, 5000)
    assert.equal(responder.nextAt(), undefined)
  })
}

test('a probe counts in the limit, after first announcements and before their repetitions', () => {
  const { responder, sent, run } = aResponder()
  const results: boolean[] = []
  const frame = new ArpProtocol().request(number('192.168.1.77'), {
    name: 'eth0',
    mac: macBytes(OWN),
    linkLocal: undefined,
  })
  responder.change(claims(10), [], 0)
  responder.sendProbe({ link: 1, frame, done: isSent => results.push(isSent) })
  run(0, 60_000)
  assert.deepEqual([sent.findIndex(({ isGratuitous }) => !isGratuitous), peakRate(sent)], [20, 9])
  responder.sendProbe({ link: 2, frame, done: isSent => results.push(isSent) })
  run(60_000, 60_001)
  assert.deepEqual(results, [true, false], 'the second interface is not open')
})
