import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { SpeakerController } from '../../control/speaker/announce/index.ts'
import type { SpeakerVerdict } from '../../speaker-api/index.ts'
import { readServiceView, readSessions } from '../../speaker-api/read.ts'
import { aBgpPeer } from '../../testing/bgp/bgp-peer.ts'
import { BgpSetup } from '../../testing/bgp/bgp-setup.ts'
import { aDataPlane } from '../../testing/speaker/data-planes.ts'
import { type StateSources, stateRoute } from './state.ts'

const VIEW = { options: { ignoreExcludeLb: false, lbClass: '' }, held: ['node-b'], interfaces: {} }
const WORKING = { isConnected: () => true, isUnacknowledged: () => false }
const LEARNED = { dataPlane: aDataPlane() }
const CONFIGURATION = { since: '2026-01-01T00:00:00Z', differs: [] }

/** The route of a speaker that announces `default/web` with these prefixes to these peers. */
function route(
  setup: BgpSetup,
  peers: readonly string[],
  prefixes: readonly string[],
  more: Partial<StateSources> = {},
) {
  const row = { node: 'worker-a', announces: true, reasons: [] }
  const verdict: SpeakerVerdict = {
    layer2: { ...row, interfaces: 'all', score: 0 },
    bgp: { ...row, warnings: [], peers, prefixes },
    announced: { bgp: [], layer2: [] },
  }
  const announcing: Pick<SpeakerController, 'view' | 'verdict'> = {
    view: () => VIEW,
    verdict: key => (key === 'default/web' ? verdict : undefined),
  }
  const config = { status: () => CONFIGURATION, generations: () => new Map([['IPAddressPool ns/blue', '3']]) }
  const ask = stateRoute({
    node: 'worker-a',
    announcing,
    config,
    bgp: setup.bgp,
    troubles: () => ({}),
    learned: () => LEARNED,
    connections: WORKING,
    ...more,
  })
  return async (query: string) => {
    const { status, body } = await ask(new URL(`https://speaker/debug/v1/state${query}`))
    assert.equal(status, 200)
    // What the speaker writes is what metallbctl reads.
    const read: (answer: unknown) => unknown = query === '' ? readSessions : readServiceView
    read(JSON.parse(String(body)))
    return JSON.parse(String(body))
  }
}

test('without a query the answer has all sessions, the view and the configuration', async () => {
  const setup = new BgpSetup()
  await setup.router()
  setup.setPeers(aBgpPeer())
  const { bgp, ...rest } = await route(setup, [], [])('')
  assert.deepEqual(rest, { node: 'worker-a', speaker: VIEW, configuration: CONFIGURATION, learned: LEARNED })
  assert.deepEqual(
    bgp.neighbors.map(({ name }: { name: string }) => name),
    ['tor-a'],
  )
})

test('for a Service the answer has the decision, and why some peers do not get its prefixes', async () => {
  const setup = new BgpSetup()
  const router = await setup.router()
  setup.setPeers(aBgpPeer(), aBgpPeer({ name: 'tor-b' }))
  await setup.announce('default/web', '203.0.113.7/32', '2001:db8::7/128')
  setup.untilEstablished()
  const ask = route(setup, ['tor-a', 'tor-b'], ['203.0.113.7/32', '2001:db8::7/128'])
  const { verdict, sessions, bgp } = await ask('?service=default%2Fweb')
  assert.equal(bgp, undefined)
  assert.equal(verdict.layer2.announces, true)
  assert.deepEqual(sessions[0], {
    peer: 'tor-a',
    address: '192.0.2.1',
    localAddress: '192.0.2.10',
    state: 'established',
    notSent: ['2001:db8::7/128: this address family is not enabled for the peer'],
    unsent: [{ prefix: '2001:db8::7/128', reason: { message: 'this address family is not enabled for the peer' } }],
  })
  assert.deepEqual([sessions[1].state, sessions[1].notSent], ['idle', []])
  assert.match(sessions[1].why, /BGPPeer tor-a already has the session/)
  router.stop({ kind: 'reset', text: 'maintenance' })
  setup.until(() => setup.metric('session_up') === 0)
  const [down] = (await ask('?service=default/web')).sessions
  assert.notEqual(down.state, 'established')
  assert.match(down.why, /reset/i)
})

test('the number of sent prefixes is also served under its former name', async () => {
  const setup = new BgpSetup()
  await setup.router()
  setup.setPeers(aBgpPeer())
  await setup.announce('default/web', '203.0.113.7/32')
  setup.until(() => setup.bgp.state()[0]?.prefixesSent === 1)
  const [{ prefixesSent }] = (await route(setup, [], [])('')).bgp.neighbors
  assert.equal(prefixesSent, 1)
})

test('for an unknown Service the answer has no decision', async () => {
  const answer = await route(new BgpSetup(), [], [])('?service=default/other')
  assert.deepEqual(answer, {
    node: 'worker-a',
    speaker: VIEW,
    configuration: CONFIGURATION,
    learned: LEARNED,
    sessions: [],
    timers: [],
  })
})

test('the objects in force are served on request, refused packets always', async () => {
  const refusedPackets = [{ protocol: 'memberlist', code: 'BAD_KEY', from: '10.0.0.2' }] as const
  const ask = route(new BgpSetup(), [], [], { troubles: () => ({ refusedPackets: [...refusedPackets] }) })
  const answer = await ask('?service=default/web&generations=true')
  assert.deepEqual(answer.configuration.generations, { 'IPAddressPool ns/blue': '3' })
  assert.deepEqual(answer.refusedPackets, refusedPackets)
})

test('sessions of frr-k8s may be old, unless it has been asked to look', async () => {
  const setup = new BgpSetup()
  setup.setPeers(aBgpPeer())
  const ask = (isAccepted: boolean) => route(setup, ['tor-a'], [], { frrK8s: { awaitReports: async () => isAccepted } })
  assert.equal((await ask(true)('')).bgp.neighbors[0].mayBeOld, true)
  assert.equal((await ask(true)('?service=default/web')).sessions[0].mayBeOld, true)
  assert.equal((await ask(false)('?service=default/web&refresh=true')).sessions[0].mayBeOld, true)
  assert.equal((await ask(true)('?service=default/web&refresh=true')).sessions[0].mayBeOld, undefined)
})

test("the kernel's connections correct a session that is reported as established", async () => {
  const setup = new BgpSetup()
  setup.setPeers(aBgpPeer())
  const bgp: StateSources['bgp'] = {
    state: () => setup.bgp.state().map(one => ({ ...one, state: 'established', by: 'frr-k8s' })),
    views: (peer, prefixes) => setup.bgp.views(peer, prefixes).map(one => ({ ...one, state: 'established' })),
  }
  const seenWith = async (connections: Partial<typeof WORKING>) => {
    const ask = route(setup, ['tor-a'], [], { bgp, connections: { ...WORKING, ...connections } })
    const both = [(await ask('')).bgp.neighbors[0], (await ask('?service=default/web')).sessions[0]]
    return both.map(({ state, cause = '-' }) => `${state} ${cause}`).join(', ')
  }
  assert.equal(await seenWith({}), 'established -, established -')
  assert.equal(await seenWith({ isConnected: () => false }), 'idle -, idle -')
  assert.equal(
    await seenWith({ isUnacknowledged: () => true }),
    'established unacknowledged, established unacknowledged',
  )
})
