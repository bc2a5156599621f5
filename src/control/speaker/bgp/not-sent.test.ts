import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress } from '../../../core/ip/index.ts'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { BgpSetup, OURS } from '../../../testing/bgp/bgp-setup.ts'
import { anInterface } from '../../../testing/speaker/fake-speaker.ts'
import { warnOfUnsentRoutes } from './index.ts'

const DUAL_STACK = aBgpPeer({ dualStackAddressFamily: true })

/** `reported` has the reasons as the listeners of changes last saw them. */
async function announcing() {
  const setup = new BgpSetup()
  const { bgp, recorder } = setup
  warnOfUnsentRoutes({ node: 'worker-a', bgp, recorder, serviceCache: { get: metadata => ({ metadata }) } })
  let reasons = ''
  bgp.onChange(service => {
    reasons = bgp
      .notSent(service)
      .map(({ reason }) => reason)
      .join()
  })
  await setup.announce('default/web', '203.0.113.1/32', '2001:db8:5::1/128')
  return { setup, reported: () => reasons, warnings: () => recorder.events.filter(one => one.includes('routeNotSent')) }
}

test('a Service gets one Warning when its only router lacks the family, none while the session is down', async () => {
  const { setup, warnings } = await announcing()
  await setup.router('192.0.2.1', { families: ['ipv4'] })
  setup.setPeers(DUAL_STACK)
  assert.deepEqual(warnings(), [])
  setup.until(() => warnings().length > 0)
  await setup.announce('default/web', '2001:db8:5::1/128')
  assert.deepEqual(warnings(), [
    'Warning routeNotSent node "worker-a" sends the IPv6 route to no router: ' +
      'BGPPeer tor-a: ipv6 unicast is not agreed on with the peer',
  ])
})

test('it gets none while another router may take the route', async () => {
  const { setup, reported, warnings } = await announcing()
  await setup.router('192.0.2.1', { families: ['ipv4'] })
  setup.setPeers(DUAL_STACK, { ...DUAL_STACK, name: 'tor-b', endpoint: { address: parseAddress('192.0.2.2')! } })
  setup.until(() => reported() !== '')
  assert.deepEqual(warnings(), [])
})

test('a route without a next hop is reported until the node has an address of its family', async () => {
  const { setup, reported } = await announcing()
  await setup.router()
  setup.setPeers(DUAL_STACK)
  setup.until(() => reported().startsWith('no IPv6 next hop'))
  const addresses = [
    { address: OURS, length: 24 },
    { address: parseAddress('2001:db8::10')!, length: 64 },
  ]
  setup.interfaces.set(anInterface('eth0', { addresses }))
  setup.until(() => reported() === '')
})
