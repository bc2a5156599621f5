import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ConfiguredPeer } from '../../../core/config/index.ts'
import { type Family, parseAddress } from '../../../core/ip/index.ts'
import type { DefaultNextHop } from '../../../ports/index.ts'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { BgpSetup } from '../../../testing/bgp/bgp-setup.ts'
import { anInterface } from '../../../testing/speaker/fake-speaker.ts'
import { BgpProtocol, GatewayPeers, Rib } from './index.ts'

const GAUGE = 'metallb_bgp_default_gateways{bgp_peer="tor"}'

function tor(gateways: Family[] = ['ipv4', 'ipv6'], vrf?: string): ConfiguredPeer {
  return { ...aBgpPeer({ name: 'tor', vrf }), endpoint: { gateways } }
}

function hop(text: string, changes: Partial<DefaultNextHop> = {}): DefaultNextHop {
  const gateway = parseAddress(text)!
  return { family: gateway.family, gateway, interfaceIndex: 1, isInMainTable: true, ...changes }
}

function speaker(peers: ConfiguredPeer[], ...hops: DefaultNextHop[]) {
  const { clock, log, metrics, recorder, interfaces, native, routers } = new BgpSetup()
  interfaces.set(
    anInterface('eth0', { index: 1 }),
    anInterface('red', { index: 2 }),
    anInterface('eth1', { index: 3, master: 2 }),
  )
  const kernel = { hops: hops as DefaultNextHop[] | Error, sockets: 0 }
  const openRoutes = () => {
    kernel.sockets++
    const nextHops = () => {
      if (kernel.hops instanceof Error) throw kernel.hops
      return kernel.hops
    }
    return { nextHops, close: () => kernel.sockets-- }
  }
  const common = { node: 'n1', clock, log }
  const gateways = new GatewayPeers({
    ...common,
    namespace: 'metallb-system',
    interfaces,
    metrics,
    recorder,
    openRoutes,
  })
  const bgp = new BgpProtocol({ ...common, rib: new Rib(), backend: native, gateways })
  bgp.setPeers({ peers, bfdProfiles: [] })
  const sessions = () =>
    bgp.state().map(({ name, address, missing }) => [name, address, missing ?? []].flat().join(' '))
  return { clock, metrics, recorder, native, routers, kernel, bgp, sessions }
}

test('each gateway has one session, under the name of the BGPPeer, and a link-local one is unnumbered', () => {
  const { bgp, metrics } = speaker([tor()], hop('192.0.2.2'), hop('192.0.2.1'), hop('192.0.2.1'), hop('fe80::1'))
  const views = bgp.views('tor', []).map(({ peer, gateway }) => `${peer} ${gateway}`)
  assert.deepEqual(views, ['tor 192.0.2.1', 'tor 192.0.2.2', 'tor eth0'])
  assert.equal(bgp.state()[2]?.config.interface, 'eth0')
  assert.equal(metrics.series.get(GAUGE), 3)
})

test('a link-local gateway is dialled whoever else advertises on its link, unless the link has two gateways', () => {
  const { bgp, clock, kernel, routers, sessions } = speaker([tor()], hop('fe80::1'), hop('fe80::1', { family: 'ipv4' }))
  for (const advertising of [['fe80::12'], ['fe80::1', 'fe80::12']]) {
    routers.discover('eth0', ...advertising)
    assert.equal(bgp.state()[0]?.linkLocal, 'fe80::1')
  }
  kernel.hops = [hop('fe80::2')]
  clock.advance(1000)
  assert.match(sessions().join(), /^tor eth0 more than one router on interface eth0 \(fe80::1, fe80::2\)/)
  clock.advance(30_000)
  assert.equal(bgp.state()[0]?.linkLocal, 'fe80::2')
  routers.fail('eth0', 'interface eth0 has no carrier')
  assert.deepEqual(sessions(), ['tor eth0 interface eth0 has no carrier'])
})

test('only the routes of its family and of its VRF count', () => {
  const inOtherTable = (text: string, interfaceIndex: number) => hop(text, { interfaceIndex, isInMainTable: false })
  const hops = [hop('192.0.2.1'), hop('2001:db8::1'), inOtherTable('192.0.2.7', 1), inOtherTable('10.0.0.1', 3)]
  assert.deepEqual(speaker([tor(['ipv4'])], ...hops).sessions(), ['tor 192.0.2.1'])
  assert.deepEqual(speaker([tor(['ipv4'], 'red')], ...hops).sessions(), ['tor 10.0.0.1'])
})

test('a gateway that is missing for a moment keeps its session, and changes touch no other', () => {
  const { clock, kernel, native, sessions, recorder } = speaker([tor()], hop('192.0.2.1'), hop('192.0.2.2'))
  const first = native.sessions.get('tor/192.0.2.1')!
  kernel.hops = []
  clock.advance(29_000)
  kernel.hops = [hop('192.0.2.3'), hop('192.0.2.1')]
  clock.advance(1000)
  assert.deepEqual(sessions(), ['tor 192.0.2.1', 'tor 192.0.2.2', 'tor 192.0.2.3'])
  clock.advance(1000)
  assert.deepEqual(sessions(), ['tor 192.0.2.1', 'tor 192.0.2.3'])
  assert.equal(native.sessions.get('tor/192.0.2.1'), first)
  assert.match(recorder.events.at(-1)!, /defaultGateways node "n1" has 192.0.2.1, 192.0.2.3, and no longer 192.0.2.2/)
})

test('routes that cannot be read end no session', () => {
  const { clock, kernel, sessions } = speaker([tor()], hop('192.0.2.1'))
  kernel.hops = new Error('ENOBUFS')
  clock.advance(60_000)
  assert.deepEqual(sessions(), ['tor 192.0.2.1'])
})

test('without a gateway the state, an event and the metric say so', () => {
  const { bgp, recorder, metrics } = speaker([tor(['ipv4'])])
  const [{ cause, why } = {}] = bgp.views('tor', [])
  assert.deepEqual([cause, why], ['noGateway', 'the node has no IPv4 default route with a gateway'])
  assert.deepEqual(recorder.events, [`Warning noDefaultGateway node "n1": ${why}`])
  assert.equal(metrics.series.get(GAUGE), 0)
})

test('a BGPPeer that names the router has the session', () => {
  assert.deepEqual(speaker([tor(), aBgpPeer({ name: 'zone' })], hop('192.0.2.1')).sessions(), [
    'tor 192.0.2.1 BGPPeer zone already has the session with this router',
    'zone 192.0.2.1',
  ])
})

test('without the annotation nothing is opened, and its removal leaves nothing', () => {
  assert.equal(speaker([aBgpPeer()]).kernel.sockets, 0)
  const { bgp, clock, kernel, metrics } = speaker([tor()], hop('192.0.2.1'))
  bgp.setPeers({ peers: [], bfdProfiles: [] })
  clock.advance(5000)
  assert.deepEqual([kernel.sockets, metrics.series.has(GAUGE)], [0, false])
})

test('of two BGPPeers for the gateways the older has the session, and the other gets an event', () => {
  const peers = [
    { ...tor(), name: 'copy', created: '2026' },
    { ...tor(), created: '2025' },
  ]
  const { sessions, recorder } = speaker(peers, hop('192.0.2.1'))
  assert.deepEqual(sessions(), ['copy 192.0.2.1 BGPPeer tor already has the session with this router', 'tor 192.0.2.1'])
  assert.match(recorder.events.join(), /Warning duplicatePeer .*BGPPeer tor/)
})
