import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Admitted, admit } from '../../../core/announcement/index.ts'
import { aBgpAdvertisement, aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { BgpSetup } from '../../../testing/bgp/bgp-setup.ts'
import { aClusterState, aPool, aService, NODES } from '../../../testing/speaker/cluster-state.ts'
import { FakeMembership, FakeWatches, startLifecycle } from '../../../testing/speaker/fake-speaker.ts'
import { BgpProtocol, Rib } from './index.ts'

/** A speaker with a peer whose session is not up yet. `outcomes` has the decision after each change of the hold. */
async function open(localTrafficPolicy: boolean) {
  const setup = new BgpSetup()
  const { clock, log, native: backend } = setup
  const membership = new FakeMembership(NODES)
  const watches = new FakeWatches()
  const lifecycle = startLifecycle({ membership, watches, clock, hasLostRouters: () => bgp.hasLostRouters() })
  const bgp: BgpProtocol = new BgpProtocol({ node: 'node-a', clock, log, rib: new Rib(), backend, lifecycle })
  const service = { ...aService({ ips: ['203.0.113.7'] }), localTrafficPolicy }
  const base = aClusterState({ pools: [aPool({ name: 'p4', entries: ['203.0.113.0/24'] })], service })
  const bgpConfig = { peers: [aBgpPeer()], advertisements: [aBgpAdvertisement()], bfdProfiles: [], extras: '' }
  const state = { ...base, config: { ...base.config, bgp: bgpConfig } }
  const outcomes: string[] = []
  bgp.subscribe(() => {
    const outcome = bgp.planner(state).shouldAnnounce(admit(service, state.config) as Admitted)
    outcomes.push('code' in outcome ? outcome.code : 'announced')
  })
  await setup.router()
  bgp.setPeers(bgpConfig)
  return { setup, clock, membership, watches, outcomes }
}

test('a node that returns sends Local routes when its watches have caught up', async () => {
  const { setup, clock, membership, watches, outcomes } = await open(true)
  membership.setCutOff(true)
  setup.untilEstablished()
  clock.advance(1000)
  assert.deepEqual(outcomes, ['apiServerLost'])
  watches.catchUp()
  clock.advance(100)
  assert.deepEqual(outcomes, ['apiServerLost', 'announced'])
})

test('without the API server it sends them after a limit', async () => {
  const { clock, membership, outcomes } = await open(true)
  membership.setCutOff(true)
  membership.setCutOff(false)
  clock.advance(5000)
  assert.deepEqual(outcomes, ['apiServerLost', 'announced'])
})

test('routes with policy Cluster do not wait', async () => {
  const { membership, outcomes } = await open(false)
  membership.setCutOff(true)
  assert.deepEqual(outcomes, ['announced'])
})

test('a node that keeps a session keeps its routes', async () => {
  const { setup, clock, membership, watches, outcomes } = await open(true)
  setup.untilEstablished()
  membership.setCutOff(true)
  watches.fail()
  clock.advance(1000)
  assert.deepEqual(outcomes, [])
})

test('a node that is cut off and fails its check sends any route only when the session has lasted', async () => {
  const { setup, clock, membership, outcomes } = await open(false)
  for (const forwarding of ['confirmed', 'failed'] as const)
    membership.report({ forwarding, failingPorts: [], drainCordoned: false })
  membership.setCutOff(true)
  setup.untilEstablished()
  assert.deepEqual(outcomes, ['nodeNotForwarding'])
  clock.advance(2500)
  assert.deepEqual(outcomes, ['nodeNotForwarding', 'announced'])
})

test('in a cluster without kube-proxy a failed check holds no route back', async () => {
  const { membership, outcomes } = await open(false)
  membership.report({ forwarding: 'failed', failingPorts: [], drainCordoned: false })
  membership.setCutOff(true)
  assert.deepEqual(outcomes, ['announced'])
})
