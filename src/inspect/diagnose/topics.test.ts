/** `diagnose node`, `peer` and `config`. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { NeighborState } from '../../speaker-api/index.ts'
import { node, object, pool, speakerPod } from '../../testing/cluster-objects.ts'
import { clusterOf } from '../explain/index.ts'
import { diagnoseConfig, diagnoseNode, diagnosePeer, type NodeSubject } from './index.ts'

const neighbor = (changes: Partial<NeighborState> = {}): NeighborState => ({
  ...{ name: 'tor', address: '192.0.2.1', port: 179, localAsn: 64512, remoteAs: 64513, state: 'established' },
  ...{
    establishedCount: 1,
    sent: {},
    received: {},
    prefixesWanted: 1,
    prefixesSent: 1,
    prefixesReceived: 0,
    routes: [],
  },
  config: { signed: 'md5' } as NeighborState['config'],
  ...changes,
})
const speaker = { options: { ignoreExcludeLb: false, lbClass: '' }, members: ['n1', 'n2'], held: [], interfaces: {} }
const state = { node: 'n1', speaker, configuration: { differs: [] }, bgp: { neighbors: [neighbor()] } }

function aboutNode(changes: Partial<NodeSubject> = {}, own = node('n1')) {
  const objects = [own, node('n2'), speakerPod('n1'), speakerPod('n2')]
  return diagnoseNode({ name: 'n1', cluster: clusterOf(objects, 'metallb-system'), state, ...changes }).verdict
}

test('a node: what keeps it from announcing', () => {
  assert.equal(aboutNode().status, 'pass')
  const labels = { 'node.kubernetes.io/exclude-from-external-load-balancers': '' }
  assert.match(
    aboutNode({}, object('v1', 'Node', { name: 'n1', labels })).summary,
    /announces nothing, because it has the label/,
  )
  assert.match(
    aboutNode({ state: { ...state, speaker: { ...speaker, members: ['n1'] } } }).summary,
    /does not see those on n2/,
  )
  assert.match(aboutNode({ state: new Error('no answer') }).summary, /cannot be asked: no answer/)
  assert.match(aboutNode({ name: 'n3' }).summary, /no speaker runs on it/)
  const idle = { ...state, bgp: { neighbors: [neighbor({ state: 'idle' })] } }
  assert.deepEqual([aboutNode({ state: idle }).phase, aboutNode({ state: idle }).status], ['bgp-advertise', 'fail'])
})

const closed = (reason: string, cause?: NeighborState['cause']) => ({
  state: 'active',
  cause,
  lastClose: { reason, agoMs: 2000 },
})
const sessions: [name: string, changes: Partial<NeighborState>, status: string, says: RegExp, fix?: RegExp][] = [
  ['is up', {}, 'pass', /no problem was found/],
  [
    'has the wrong AS number',
    closed('unexpected peer ASN 64999, want 64513', 'badPeerAs'),
    'fail',
    /is Active: unexpected peer ASN 64999/,
    /compare spec.peerASN/,
  ],
  [
    'is refused',
    closed('connect: connection refused', 'connectionRefused'),
    'fail',
    /refused/,
    /let the router listen on 192.0.2.1 port 179/,
  ],
  ['gets no answer', closed('connection timed out'), 'fail', /timed out/, /whether the password is the same/],
  ['misses a route', { prefixesSent: 0 }, 'warn', /gets 0 of 1 route$/],
  ['has BFD down', { bfd: { state: 'down' } as NeighborState['bfd'] }, 'warn', /is up, but BFD is down/],
]
for (const [name, changes, status, says, fix] of sessions)
  test(`a peer: its session ${name}`, () => {
    const cluster = clusterOf([], 'metallb-system')
    const { verdict } = diagnosePeer({ name: 'tor', cluster, nodes: [{ node: 'n1', neighbors: [neighbor(changes)] }] })
    assert.equal(verdict.status, status)
    assert.match(verdict.summary, says)
    if (fix) assert.match(verdict.fix ?? '', fix)
  })

test('a peer that no node has a session with', () => {
  const found = diagnosePeer({
    name: 'tor',
    cluster: clusterOf([], 'metallb-system'),
    nodes: [{ node: 'n1', neighbors: [] }],
  })
  assert.match(found.verdict.summary, /no node has a session/)
})

test('the configuration: every error, and who uses an older one', () => {
  const cluster = clusterOf([pool('blue', ['192.0.2.0/24']), pool('green', ['192.0.2.0/28'])], 'metallb-system')
  const status = { since: '2026-07-01T08:00:00Z', refused: 'green overlaps', differs: ['IPAddressPool green added'] }
  const { verdict, checks } = diagnoseConfig({ cluster, speakers: [{ node: 'n1', status }] })
  assert.match(verdict.summary, /IPAddressPool .*green.*overlaps/)
  assert.ok(checks.some(({ summary }) => summary === 'speaker-n1 refuses the newest one: green overlaps'))
})
