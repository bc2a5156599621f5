import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Admitted, admit, type Forwarding } from '../../../core/announcement/index.ts'
import { SEARCH_MS } from '../../../ports/index.ts'
import { aBgpAdvertisement, aBgpPeer } from '../../../testing/bgp-peer.ts'
import { BgpSetup } from '../../../testing/bgp-setup.ts'
import { aClusterState, aPool, aService, NODES } from '../../../testing/cluster-state.ts'
import { FakeClock } from '../../../testing/fake-clock.ts'
import { FakeMembership } from '../../../testing/fake-speaker.ts'
import { BgpProtocol, Rib } from './index.ts'
import { RouteHold } from './route-hold.ts'

/** A node that is cut off, whose check has had these results. `changes` has each new value of `isHolding`. */
function cutOff(results: Forwarding[], session = { isUp: false }) {
  const [clock, membership] = [new FakeClock(), new FakeMembership(NODES)]
  const hold = new RouteHold({ node: 'node-a', membership, hasSession: () => session.isUp, clock })
  const changes: boolean[] = []
  hold.subscribe(() => changes.push(hold.isHolding))
  membership.setCutOff(true)
  for (const forwarding of results) membership.report({ forwarding, failingPorts: [], drainCordoned: false })
  clock.advance(10_000)
  return { clock, membership, session, changes }
}

test('a node that is cut off and fails its check sends routes only after it has looked for the others', () => {
  const { clock, session, changes } = cutOff(['confirmed', 'failed'])
  session.isUp = true
  clock.advance(SEARCH_MS - 500)
  assert.deepEqual(changes, [true])
  clock.advance(1000)
  assert.deepEqual(changes, [true, false])
})

test('the hold ends when the others are found', () => {
  const { membership, changes } = cutOff(['confirmed', 'failed'])
  membership.setCutOff(false)
  assert.deepEqual(changes, [true, false])
})

test('routes that a router has are not taken from it, since this may be the last node', () => {
  assert.deepEqual(cutOff(['confirmed', 'failed'], { isUp: true }).changes, [])
})

test('nothing is held back if the check passes, or the cluster has no kube-proxy', () => {
  assert.deepEqual(cutOff(['confirmed']).changes, [])
  assert.deepEqual(cutOff(['failed']).changes, [])
})

test('BGP refuses a Service while routes are held back, and announces it when the session has lasted', async () => {
  const setup = new BgpSetup()
  const { clock, log, native: backend } = setup
  const membership = new FakeMembership(NODES)
  const bgp = new BgpProtocol({ node: 'node-a', clock, log, rib: new Rib(), backend, membership })
  const base = aClusterState({
    pools: [aPool({ name: 'p4', entries: ['203.0.113.0/24'] })],
    service: aService({ ips: ['203.0.113.7'] }),
  })
  const bgpConfig = { peers: [aBgpPeer()], advertisements: [aBgpAdvertisement()], bfdProfiles: [], extras: '' }
  const state = { ...base, config: { ...base.config, bgp: bgpConfig } }
  const outcomes: string[] = []
  bgp.subscribe(() => {
    const outcome = bgp.planner(state).shouldAnnounce(admit(state.service, state.config) as Admitted)
    outcomes.push('code' in outcome ? outcome.code : 'announced')
  })
  membership.setCutOff(true)
  for (const forwarding of ['confirmed', 'failed'] as const)
    membership.report({ forwarding, failingPorts: [], drainCordoned: false })
  await setup.router()
  bgp.setPeers(bgpConfig)
  setup.untilEstablished()
  assert.deepEqual(outcomes, ['nodeNotForwarding'])
  clock.advance(SEARCH_MS + 500)
  assert.deepEqual(outcomes, ['nodeNotForwarding', 'announced'])
})
