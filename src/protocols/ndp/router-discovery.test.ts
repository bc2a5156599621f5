import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { formatAddress, type Mac, macFromBytes, parseAddress } from '../../core/ip/index.ts'
import { hex } from '../../testing/network/hex.ts'
import { DecodeError } from '../bytes/index.ts'
import { decodeFrame, encodeFrame } from '../ethernet/index.ts'
import { decodeRouterPacket, encodeRouterPacket, groupMac, RouterDiscovery, type RouterPacket } from './index.ts'

const ip = (text: string) => parseAddress(text)!.value
const NODE = { mac: '02:42:ac:11:00:02' as Mac, address: ip('fe80::42:acff:fe11:2') }
const ROUTER = ip('fe80::1')
const ROUTER_MAC = '02:00:00:00:00:01' as Mac
const ALL = ip('ff02::1')

// 24 bytes with the option; checksums as `python3 -c` over the pseudo header gives them.
const ADVERTISEMENT: RouterPacket = {
  source: NODE.address,
  destination: ALL,
  message: { kind: 'router advertisement', hopLimit: 64, lifetime: 0, linkLayer: NODE.mac },
}
const ADVERTISEMENT_BYTES = hex`
  60000000 0018 3aff fe80000000000000 0042acfffe110002 ff020000000000000000000000000001
  86 00 e17b 40 00 0000 00000000 00000000 0101 0242ac110002`
const SOLICITATION: RouterPacket = {
  source: NODE.address,
  destination: ip('ff02::2'),
  message: { kind: 'router solicitation', linkLayer: NODE.mac },
}
const SOLICITATION_BYTES = hex`
  60000000 0010 3aff fe80000000000000 0042acfffe110002 ff020000000000000000000000000002
  85 00 2283 00000000 0101 0242ac110002`

for (const [name, packet, bytes] of [
  ['advertisement', ADVERTISEMENT, ADVERTISEMENT_BYTES],
  ['solicitation', SOLICITATION, SOLICITATION_BYTES],
] as const)
  test(`router ${name}: bytes and packet, both ways and cut anywhere`, () => {
    assert.deepEqual(encodeRouterPacket(packet), bytes)
    assert.deepEqual(decodeRouterPacket(bytes), packet)
    for (let cut = 0; cut < bytes.length; cut++)
      assert.throws(() => decodeRouterPacket(bytes.subarray(0, cut)), DecodeError, `${cut}`)
  })

test('every router message comes back as it was', async () => {
  const mac = fc.uint8Array({ minLength: 6, maxLength: 6 }).map(macFromBytes)
  const linkLayer = fc.option(mac, { nil: undefined }).map(one => (one === undefined ? {} : { linkLayer: one }))
  const host = fc.bigInt({ min: 1n, max: 2n ** 64n - 1n }).map(low => ip('fe80::') | low)
  const advertisement = fc
    .tuple(fc.nat(255), fc.nat(65_535), linkLayer)
    .map(([hopLimit, lifetime, option]): RouterPacket['message'] => ({
      kind: 'router advertisement',
      hopLimit,
      lifetime,
      ...option,
    }))
  const solicitation = linkLayer.map((option): RouterPacket['message'] => ({ kind: 'router solicitation', ...option }))
  await fc.assert(
    fc.property(host, fc.oneof(advertisement, solicitation), (source, message) => {
      const packet = { source, destination: ALL, message }
      assert.deepEqual(decodeRouterPacket(encodeRouterPacket(packet)), packet)
    }),
  )
})

const from = (source: string, change: Partial<RouterPacket> = {}) =>
  encodeRouterPacket({ ...ADVERTISEMENT, source: ip(source), ...change })

const DISCARDED: [why: RegExp, bytes: Uint8Array][] = [
  [/hop limit 254/, changed(ADVERTISEMENT_BYTES, 7, 254)],
  [/wrong ICMPv6 checksum/, changed(ADVERTISEMENT_BYTES, 44, 65)],
  [/not link-local/, from('2001:db8::1')],
  [/a link-layer address, but no source/, encodeRouterPacket({ ...SOLICITATION, source: 0n })],
  [/next header 6/, changed(ADVERTISEMENT_BYTES, 6, 6)],
]
for (const [why, bytes] of DISCARDED)
  test(`discarded: ${why.source}`, () => {
    assert.throws(() => decodeRouterPacket(bytes), { name: 'DecodeError', code: 'MALFORMED', message: why })
  })

test('advertisements go at once, 4 times 1 s apart, then every 10 s; solicitations 3 times, then every 60 s', () => {
  const discovery = new RouterDiscovery(NODE, 0)
  const said: string[] = []
  for (let ms = 0; ms <= 70_000; ms += 100)
    for (const frame of discovery.tick(ms)) {
      const { destination, source, payload } = decodeFrame(frame)
      const { message } = decodeRouterPacket(payload)
      assert.equal(source, NODE.mac)
      assert.equal(destination, groupMac(decodeRouterPacket(payload).destination))
      said.push(`${ms / 1000} ${message.kind.split(' ')[1]}`)
      if (message.kind === 'router advertisement') assert.equal(message.lifetime, 0)
    }
  const of = (kind: string) => said.filter(text => text.endsWith(kind)).map(text => Number(text.split(' ')[0]))
  assert.deepEqual(of('advertisement'), [0, 1, 2, 3, 4, 14, 24, 34, 44, 54, 64])
  assert.deepEqual(of('solicitation'), [0, 4, 8, 68])
})

test('a solicitation is answered at once, a flood of them twice a second', () => {
  const discovery = new RouterDiscovery(NODE, 0)
  for (let ms = 0; ms <= 5000; ms += 100) discovery.tick(ms)
  const query = frameOf({ ...SOLICITATION, source: ROUTER })
  let answers = 0
  for (let ms = 5100; ms < 7100; ms += 10) {
    discovery.receive(query, ms)
    answers += discovery.tick(ms).length
    if (ms === 5100) assert.equal(answers, 1)
  }
  assert.equal(answers, 4)
})

/** The known routers, and the seconds at which solicitations were sent. `hears`: which routers advertise when. */
function followed(seconds: number, hears: (second: number, asked: boolean) => [address: string, lifetime: number][]) {
  const discovery = new RouterDiscovery(NODE, 0)
  const known: string[] = []
  const asked: number[] = []
  for (let second = 0; second <= seconds; second++) {
    const kinds = discovery
      .tick(second * 1000)
      .map(frame => decodeRouterPacket(decodeFrame(frame).payload).message.kind)
    if (kinds.includes('router solicitation')) asked.push(second)
    for (const [address, lifetime] of hears(second, kinds.includes('router solicitation')))
      discovery.receive(frameOf(advertised(address, lifetime)), second * 1000)
    const now = discovery.routers.map(value => formatAddress({ family: 'ipv6', value })).join(' ')
    if (now !== (known.at(-1)?.replace(/^\d+ ?/, '') ?? '')) known.push(`${second} ${now}`.trim())
  }
  return { known, asked }
}
const advertised = (address: string, lifetime: number): RouterPacket => ({
  source: ip(address),
  destination: ALL,
  message: { kind: 'router advertisement', hopLimit: 64, lifetime },
})

test('a router that advertises every ten minutes is always known', () => {
  const { known, asked } = followed(3600, second => (second % 600 === 1 ? [['fe80::1', 1800]] : []))
  assert.deepEqual([known, asked], [['1 fe80::1'], [0]])
})

test('a router that stops advertising is solicited before its lifetime ends, and then forgotten', () => {
  const { known, asked } = followed(1900, second => (second === 1 ? [['fe80::1', 1800]] : []))
  assert.deepEqual(known, ['1 fe80::1', '1801'])
  assert.deepEqual(asked, [0, 1789, 1793, 1797, 1857])
})

test('a router without a lifetime that advertises rarely is solicited, and stays known', () => {
  const { known } = followed(600, (_, asked) => (asked ? [['fe80::1', 0]] : []))
  assert.deepEqual(known, ['0 fe80::1'])
})

test('a router that comes back with another address takes the place of the first one', () => {
  const { known, asked } = followed(400, second => {
    if (second === 1) return [['fe80::1', 1800]]
    return second >= 300 && second % 10 === 0 ? [['fe80::2', 1800]] : []
  })
  assert.deepEqual(known, ['1 fe80::1', '300 fe80::1 fe80::2', '312 fe80::2'])
  assert.deepEqual(asked, [0, 301, 305, 309])
})

test('two routers that answer both stay known', () => {
  const { known } = followed(2000, (second, asked) => {
    if (asked)
      return [
        ['fe80::1', 1800],
        ['fe80::2', 1800],
      ]
    return second % 600 === 1 ? [['fe80::1', 1800]] : []
  })
  assert.deepEqual(known, ['0 fe80::1 fe80::2'])
})

test('own advertisements are ignored, and the number of routers is limited', () => {
  const discovery = new RouterDiscovery(NODE, 0)
  discovery.receive(frameOf(ADVERTISEMENT), 0)
  assert.deepEqual(discovery.routers, [])
  for (let host = 10n; host < 100n; host++)
    discovery.receive(frameOf({ ...ADVERTISEMENT, source: ip('fe80::') | host }), 0)
  assert.equal(discovery.routers.length, 8)
  discovery.tick(24_000)
  assert.equal(discovery.routers.length, 0, 'none of them answered')
})

function frameOf(packet: RouterPacket): Uint8Array {
  const payload = encodeRouterPacket(packet)
  return encodeFrame({ destination: groupMac(packet.destination), source: ROUTER_MAC, etherType: 0x86dd, payload })
}

function changed(bytes: Uint8Array, at: number, value: number): Uint8Array {
  const copy = bytes.slice()
  copy[at] = value
  return copy
}
