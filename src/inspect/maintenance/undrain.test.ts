import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import { anObject, aSession, aSituation, HEALTHY, type Sketch } from '../../testing/inspect/maintenance.ts'
import { situationOf, undrainProgress } from './index.ts'

const BEFORE: Sketch = { services: [{ name: 'web', ip: '10.0.0.1', prefers: 'n1' }], announces: { n2: ['web'] } }
const UNREACHABLE = [{ node: 'n1', error: 'connection refused', isUnreachable: true as const }]

/** Of undraining n1. */
function progress(now: Partial<Sketch>) {
  return undrainProgress('n1', aSituation({ ...BEFORE, drained: ['n1'] }), aSituation({ ...BEFORE, ...now }))
}

function speakerPod(nodeName: string, phase: string) {
  const metadata = { namespace: 'metallb-system', labels: { component: 'speaker' } }
  return anObject('v1', 'Pod', `speaker-${nodeName}`, { spec: { nodeName }, status: { phase } }, metadata)
}

const withReport = (change: object) => ({ reports: { n1: { ...HEALTHY, ...change }, n2: HEALTHY, n3: HEALTHY } })

const afterReboot: [Partial<Sketch>, waitsFor: string][] = [
  [{ silent: UNREACHABLE, objects: [speakerPod('n2', 'Running')] }, 'the speaker on n1: the node has no speaker Pod'],
  [
    { silent: UNREACHABLE, objects: [speakerPod('n1', 'Pending')] },
    'the speaker on n1: Pod metallb-system/speaker-n1: is Pending',
  ],
  [{ silent: UNREACHABLE }, 'the speaker on n1 to answer: connection refused'],
  [{ view: { waiting: 'waiting to join' } }, 'the speaker on n1, which is waiting to join'],
  [{ view: { members: ['n2', 'n3'] } }, 'the speakers on n1, n2, n3 to see the one on n1'],
  [{ view: withReport({ forwarding: 'failed' }) }, 'kube-proxy on n1 to pass its health check'],
  [{ view: { held: ['n1'] } }, 'the hold-down period of n1 to end (--hold-down)'],
  [
    { view: withReport({ isAgentSilent: true }) },
    'the node agent on n1 to answer, because a move would reset the connections of default/web (on n2)',
  ],
  [{}, '1 Service to move: default/web (on n2)'],
  [{ mode: 'bgp', sessions: { n1: [aSession({ '10.0.0.1/32': [] }, 'connect')] } }, 'a BGP session of n1 with tor'],
  [
    { mode: 'bgp', sessions: { n1: [aSession({ '10.0.0.1/32': ['65535:0'] })] } },
    '1 BGP route to be sent without GRACEFUL_SHUTDOWN: 10.0.0.1/32',
  ],
]
for (const [now, message] of afterReboot)
  test(`undrain waits for ${message}`, () => assert.deepEqual(progress(now).outcome, { kind: 'waiting', message }))

test('undrain is done when the node has its addresses back', () => {
  const { moves, outcome } = progress({ announces: { n1: ['web'] } })
  assert.deepEqual(moves, [{ service: 'default/web', addresses: ['10.0.0.1'], from: ['n2'], to: 'n1' }])
  assert.deepEqual(outcome, { kind: 'done', message: 'node n1 is in service' })
})

test('undrain does not call a node with the exclude label in service', () => {
  const { kind, message } = progress({ excluded: ['n1'], services: [] }).outcome
  assert.equal(kind, 'done')
  assert.match(message, /^node n1 is no longer drained, but announces nothing: .*exclude-from-external-load-balancers/)
})

test('undrain names the Services whose ready Pods are all on one node, those with most Pods first', () => {
  const podsOn = { apart: ['n2', 'n3'], single: ['n3'], together: ['n2', 'n2'] }
  const services = Object.keys(podsOn).map((name, index) => ({ name, ip: `10.0.0.${index + 1}`, prefers: 'n2' }))
  const now = aSituation({ services })
  const endpointSlices = Object.entries(podsOn).map(([name, nodes]) => ({
    metadata: { name, namespace: 'default', labels: { 'kubernetes.io/service-name': name } },
    endpoints: nodes.map((nodeName, index) => ({
      addresses: ['10.1.0.1'],
      nodeName,
      targetRef: { name: `p${index}` },
    })),
  }))
  const withPods = situationOf({ ...now.facts, cluster: { ...now.facts.cluster, endpointSlices } }, { hash: sha256 })
  assert.deepEqual(undrainProgress('n1', now, withPods).onOneNode, [
    { service: 'default/together', node: 'n2', pods: 2 },
    { service: 'default/single', node: 'n3', pods: 1 },
  ])
})

test('undrain does not wait for kube-proxy in a cluster that has none', () => {
  const failed = { ...HEALTHY, forwarding: 'failed' as const }
  const view = { reports: { n1: failed, n2: failed, n3: failed } }
  assert.equal(progress({ view, announces: { n1: ['web'] } }).outcome.kind, 'done')
})

test('one BGP session that has the routes is enough', () => {
  const sessions = { n1: [aSession({ '10.0.0.1/32': [] }), aSession({ '10.0.0.1/32': [] }, 'connect')] }
  const { routes, outcome } = progress({ mode: 'bgp', sessions })
  assert.deepEqual(routes, [{ prefix: '10.0.0.1/32', gracefulShutdown: false, staysInUse: false }])
  assert.equal(outcome.kind, 'done')
})

test('a cordoned node stays drained only if its speaker has --drain-cordoned', () => {
  assert.equal(progress({ cordoned: ['n1'], announces: { n1: ['web'] } }).outcome.kind, 'done')
  const { outcome } = progress({ cordoned: ['n1'], view: withReport({ drainCordoned: true }) })
  assert.equal(outcome.kind, 'blocked')
  assert.match(outcome.message, /stays drained, because it is cordoned .* kubectl uncordon n1$/)
})

test('a node that somebody has drained again blocks the wait', () => {
  assert.deepEqual(progress({ drained: ['n1'] }), {
    moves: [],
    stays: [],
    routes: [],
    outcome: { kind: 'blocked', message: 'node n1 is labelled metallb.io/drain again' },
  })
})

const ROUTE = { prefix: '10.0.0.1/32', communities: [] }
const sessions: [name: string, Partial<Sketch>, outcome: string][] = [
  ['is not in its session yet', { sessions: { n1: [aSession({})] } }, 'waiting: 1 BGP route to be sent'],
  ['is not in a session of unknown state', { sessions: { n1: [aSession({}, 'unknown')] } }, 'waiting: 1 BGP route'],
  ['is in a session of unknown state', { sessions: { n1: [aSession({ '10.0.0.1/32': [] }, 'unknown')] } }, 'done'],
  ['cannot be sent', { sessions: { n1: [{ ...aSession({}), routes: [{ ...ROUTE, notSent: 'no IPv4' }] }] } }, 'done'],
  ['cannot be checked', { silent: ['n1', 'n2', 'n3'].map(node => ({ node, error: 'forbidden' })) }, 'unknown'],
]
for (const [name, sketch, expected] of sessions)
  test(`undrain of a node whose route ${name}`, () => {
    const { kind, message } = progress({ mode: 'bgp', ...sketch }).outcome
    assert.equal(`${kind}: ${message}`.slice(0, expected.length), expected)
  })

for (const owner of ['n2', 'n3'])
  test(`undrain does not wait for an address that ${owner} keeps, and says so`, () => {
    const services = [{ name: 'web', ip: '10.0.0.1', recordedOwner: owner }]
    assert.deepEqual(progress({ services, announces: { [owner]: ['web'] } }).outcome, {
      kind: 'done',
      message: 'node n1 is in service; other nodes keep 1 layer 2 Service (--no-fail-back)',
    })
  })
