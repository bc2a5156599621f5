import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatAddress, parseAddress } from '../../../core/ip/index.ts'
import type { InterfaceAddress } from '../../../ports/index.ts'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { BgpSetup, OURS } from '../../../testing/bgp/bgp-setup.ts'
import { anInterface } from '../../../testing/speaker/fake-speaker.ts'
import { localAddresses } from './own-addresses.ts'

const ip = (text: string) => parseAddress(text)!
const on = (...entries: [address: string, length: number][]) =>
  anInterface('eth0', { addresses: entries.map(([text, length]) => ({ address: ip(text), length })) })
const connection = (text: string) => ({ address: ip(text), port: 40000 })

const HOPS: [name: string, connection: string, peer: string, interfaces: ReturnType<typeof on>[], hops: object][] = [
  ['IPv4, no IPv6', '192.0.2.10', '192.0.2.1', [on(['192.0.2.10', 24])], { ipv4: '192.0.2.10' }],
  [
    'IPv4 with a global IPv6',
    '192.0.2.10',
    '192.0.2.1',
    [on(['192.0.2.10', 24], ['fe80::a', 64], ['2001:db8::10', 64])],
    { ipv4: '192.0.2.10', ipv6: '2001:db8::10', linkLocal: 'fe80::a' },
  ],
  [
    'a peer behind a router has no use for link-local',
    '2001:db8::10',
    '2001:db8:9::1',
    [on(['2001:db8::10', 64], ['fe80::a', 64])],
    { ipv6: '2001:db8::10' },
  ],
]
for (const [name, local, peer, interfaces, hops] of HOPS)
  test(`next hops: ${name}`, () => {
    const { connection: own, ...others } = localAddresses(connection(local), ip(peer), interfaces)
    assert.equal(formatAddress(own), local)
    assert.deepEqual(Object.fromEntries(Object.entries(others).map(([key, one]) => [key, formatAddress(one)])), hops)
  })

const CHOICES: [name: string, addresses: string[], chosen: string][] = [
  ['the one that a restart would choose too', ['2001:db8::20/64', '2001:db8::10/64'], '2001:db8::10'],
  ['not one that moves between hosts', ['2001:db8::5/128', '2001:db8::10/64'], '2001:db8::10'],
  ['not a deprecated one', ['2001:db8::5/64 deprecated', '2001:db8::10/128'], '2001:db8::10'],
  ['not one for privacy', ['2001:db8::5/64 temporary', '2001:db8::10/64'], '2001:db8::10'],
  [
    'one for privacy before a deprecated one',
    ['2001:db8::5/64 deprecated', '2001:db8::10/64 temporary'],
    '2001:db8::10',
  ],
  ['a deprecated one before none', ['2001:db8::5/64 deprecated'], '2001:db8::5'],
  ['on a loopback interface, not that of every host', ['::1/128', '2001:db8::10/128'], '2001:db8::10'],
  ['for IPv4, the first', ['192.0.2.5/32', '192.0.2.20/24', '192.0.2.10/24'], '192.0.2.20'],
  ['for IPv4 on a loopback interface, not that of every host', ['127.0.0.1/8', '192.0.2.5/32'], '192.0.2.5'],
]
for (const [name, texts, chosen] of CHOICES)
  test(`the next hop of the other family is the most permanent address: ${name}`, () => {
    const addresses = texts.map((text): InterfaceAddress => {
      const [, address = '', length, flag] = /^(.+)\/(\d+) ?(.*)$/.exec(text)!
      return { address: ip(address), length: Number(length), ...(flag && { [flag]: true }) }
    })
    const family = chosen.includes(':') ? 'ipv6' : 'ipv4'
    const [own, peer] = family === 'ipv6' ? ['198.51.100.10', '198.51.100.1'] : ['2001:db8:7::10', '2001:db8:7::1']
    const connected = { address: ip(own), length: family === 'ipv6' ? 24 : 64 }
    for (const listed of family === 'ipv6' ? [addresses, addresses.toReversed()] : [addresses]) {
      const hops = localAddresses(connection(own), ip(peer), [
        anInterface('eth0', { addresses: [connected, ...listed] }),
      ])
      assert.equal(formatAddress(hops[family]!), chosen)
    }
  })

test('an address added during a session is used, and removing the last one changes nothing', async () => {
  const setup = new BgpSetup()
  await setup.router('192.0.2.1', { families: ['ipv4', 'ipv6'] })
  setup.setPeers(aBgpPeer({ dualStackAddressFamily: true }))
  setup.untilEstablished()
  const [ipv4, ipv6] = [
    { address: OURS, length: 24 },
    { address: ip('2001:db8::10'), length: 64 },
  ]
  const why = () => {
    setup.clock.advance(5000)
    return setup.native.sessions.get('tor-a')?.reasonNotSent({ family: 'ipv6', network: 0n, length: 128 })
  }
  assert.match(why()!, /no IPv6 next hop/)
  setup.interfaces.set(anInterface('eth0', { addresses: [ipv4, ipv6] }))
  assert.equal(why(), undefined)
  setup.interfaces.set(anInterface('eth0'))
  assert.equal(why(), undefined)
})
