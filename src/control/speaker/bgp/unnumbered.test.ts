import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress } from '../../../core/ip/index.ts'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { BgpSetup } from '../../../testing/bgp/bgp-setup.ts'
import { anInterface } from '../../../testing/speaker/fake-speaker.ts'
import { settingsOf, targetOf } from './settings.ts'

const ROUTER = 'fe80::1'
const OTHER = 'fe80::2'
const peer = { ...aBgpPeer({ name: 'spine' }), endpoint: { interface: 'eth1' } }

/** eth1 and another interface both have link-local addresses, which are all in the same network. */
async function setup() {
  const setup = new BgpSetup()
  const linkLocal = (text: string) => [{ address: parseAddress(text)!, length: 64 }]
  setup.interfaces.set(
    anInterface('eth0', { addresses: linkLocal('fe80::a') }),
    anInterface('eth1', { index: 2, addresses: linkLocal('fe80::b') }),
  )
  const options = { identifier: parseAddress('198.51.100.1')!, extendedNextHop: true }
  return { setup, router: await setup.router(ROUTER, options), other: () => setup.router(OTHER, options) }
}

const refused = (setup: BgpSetup) => setup.logLines('failed to create BGP session').map(({ fields }) => fields.error)

test('an unnumbered peer is dialled once a router on its interface advertises itself', async () => {
  const { setup: node } = await setup()
  node.setPeers(peer)
  assert.deepEqual(node.routers.watched, ['eth1'])
  assert.deepEqual(refused(node), ['no router advertises itself on interface eth1'])
  assert.equal(node.bgp.state()[0]?.missing, 'no router advertises itself on interface eth1')
  node.routers.discover('eth1', ROUTER)
  node.untilEstablished('spine')
  const [state] = node.bgp.state()
  assert.deepEqual([state?.address, state?.linkLocal, state?.families], ['eth1', ROUTER, ['ipv4', 'ipv6']])
  const [up] = node.logLines('BGP session established')
  assert.equal(up?.fields.peer, 'eth1')
  assert.equal(node.metrics.series.get('metallb_bgp_session_up{peer="eth1:179"}'), 1)
})

test('the connection and its next hops use link-local addresses of the interface', () => {
  const found = { ...peer, endpoint: { address: parseAddress(ROUTER)!, interface: 'eth1' } }
  assert.equal(targetOf(found).scope, 'eth1')
  const settings = settingsOf(found, 'worker-a', false)
  assert.deepEqual([settings.families, settings.extendedNextHop], [['ipv4', 'ipv6'], true])
})

test('the session ends as soon as the link goes down, and starts as soon as it is back', async () => {
  const { setup: node } = await setup()
  node.setPeers(peer)
  node.routers.discover('eth1', ROUTER)
  node.untilEstablished('spine')
  node.routers.fail('eth1', 'interface eth1 has no carrier')
  assert.deepEqual(
    node.logLines('BGP session down').map(({ fields }) => fields.reason),
    ['interface eth1 has no carrier'],
  )
  assert.notEqual(node.native.sessions.get('spine')?.status.state, 'established')
  node.routers.discover('eth1', ROUTER)
  node.until(() => node.native.sessions.get('spine')?.status.state === 'established', 1000)
  assert.deepEqual(refused(node), ['no router advertises itself on interface eth1'], 'logged once')
})

test('the reason why a link cannot have a session is shown, also before the first one', async () => {
  const { setup: node } = await setup()
  node.setPeers(peer)
  node.routers.discover('eth1', ROUTER)
  const missing = () => node.bgp.state()[0]?.missing
  assert.deepEqual([node.bgp.state()[0]?.state === 'established', missing()], [false, undefined])
  node.routers.fail('eth1', 'interface eth1 has no carrier')
  assert.equal(missing(), 'interface eth1 has no carrier')
  node.routers.fail('eth1', 'interface eth1 is down')
  assert.equal(missing(), 'interface eth1 is down')
  node.routers.discover('eth1', ROUTER)
  node.untilEstablished('spine')
  assert.equal(missing(), undefined)
})

test('a router with a new address gets a new session; with two routers at once there is none', async () => {
  const { setup: node, other } = await setup()
  await other()
  node.setPeers(peer)
  node.routers.discover('eth1', ROUTER)
  node.untilEstablished('spine')
  node.routers.discover('eth1')
  node.routers.discover('eth1', ROUTER, OTHER)
  assert.equal(node.logLines('BGP session down').length, 0, 'a session that is up needs no advertisements')
  node.streams.cut()
  node.until(() => node.logLines('BGP session down').length === 1)
  node.routers.discover('eth1', OTHER, ROUTER)
  const why = /^more than one router on interface eth1 \(fe80::2, fe80::1\)/
  assert.match(String(refused(node).at(-1)), why)
  assert.match(String(node.bgp.state()[0]?.missing), why)
  node.routers.discover('eth1', OTHER)
  node.untilEstablished('spine')
  assert.equal(node.bgp.state()[0]?.linkLocal, OTHER)
})

test('BFD uses the interface of the router', async () => {
  const { setup: node } = await setup()
  node.setPeers({ ...peer, bfdProfile: 'fast' })
  node.routers.discover('eth1', ROUTER)
  node.untilEstablished('spine')
  const [target] = node.targets
  assert.deepEqual([target?.interface, target?.multihop], ['eth1', false])
})

test('interfaces without a peer are no longer used', async () => {
  const { setup: node } = await setup()
  node.setPeers(peer, { ...aBgpPeer({ name: 'leaf' }), endpoint: { interface: 'eth0' } })
  assert.deepEqual(node.routers.watched.sort(), ['eth0', 'eth1'])
  node.setPeers(peer)
  assert.deepEqual(node.routers.watched, ['eth1'])
  await node.bgp.stop()
  assert.deepEqual(node.routers.watched, [])
})
