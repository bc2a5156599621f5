import assert from 'node:assert/strict'
import { test } from 'node:test'
import { anObject, aSession, aSituation, HEALTHY, type Sketch } from '../../testing/inspect/maintenance.ts'
import { drainProgress } from './index.ts'

const WEB = { name: 'web', ip: '10.0.0.1', localOn: ['n1', 'n2'], prefers: 'n1' }
const BEFORE: Sketch = { services: [WEB], announces: { n1: ['web'] } }
const FORBIDDEN = ['n1', 'n2', 'n3'].map(node => ({ node, error: 'forbidden' }))

/** Of draining n1. */
function progress(now: Partial<Sketch>, before = BEFORE) {
  return drainProgress('n1', aSituation(before), aSituation({ ...before, drained: ['n1'], ...now }))
}

function statusOn(node: string) {
  const status = { node, serviceNamespace: 'default', serviceName: 'web' }
  return anObject('metallb.io/v1beta1', 'ServiceL2Status', `l2-${node}`, { status })
}

const steps: [announces: Sketch['announces'], kind: string, message: string][] = [
  [{ n1: ['web'] }, 'waiting', '1 Service to move: default/web (on n1)'],
  [{ n1: ['web'], n2: ['web'] }, 'waiting', '1 Service to move: default/web (on n1 and n2)'],
  [{}, 'waiting', '1 Service to move: default/web (on no node)'],
  [{ n2: ['web'] }, 'done', 'node n1 is drained'],
]
for (const [announces, kind, message] of steps)
  test(`a drain is done only when the new owner alone announces: ${message}`, () => {
    const { moves, outcome } = progress({ announces })
    assert.deepEqual(moves, [{ service: 'default/web', addresses: ['10.0.0.1'], from: ['n1'], to: 'n2' }])
    assert.deepEqual(outcome, { kind, message })
  })

test('a Service of other nodes does not delay a drain', () => {
  const { moves, outcome } = progress({}, { services: [{ ...WEB, prefers: 'n2' }] })
  assert.deepEqual([moves, outcome.kind], [[], 'done'])
})

test('a Service that no other node can announce stays, with the reason', () => {
  const { moves, stays, outcome } = progress({ services: [{ ...WEB, localOn: ['n1'] }] })
  assert.deepEqual(moves, [])
  const why = 'n2: externalTrafficPolicy is Local and no endpoint on node n2 can serve (likewise n3)'
  assert.deepEqual(stays, [{ service: 'default/web', addresses: ['10.0.0.1'], why }])
  assert.deepEqual(outcome, {
    kind: 'done',
    message: 'node n1 is drained, except for 1 layer 2 Service that no other node can take',
  })
})

test('whether a cordon drains the other candidate is a flag of its own speaker', () => {
  const reports = { n1: HEALTHY, n2: { ...HEALTHY, drainCordoned: true }, n3: HEALTHY }
  assert.match(progress({ cordoned: ['n2'], view: { reports } }).stays[0]!.why, /^n2: node n2 is cordoned; n3: /)
})

test('a Service stays if the other candidate is drained too', () => {
  assert.match(progress({ drained: ['n1', 'n2'] }).stays[0]!.why, /^n2: node n2 is labelled metallb.io\/drain; n3: /)
})

/** With an address that n1 wins without the preference, which such speakers ignore too. */
const ELECTED = Array.from({ length: 20 }, (_, index) => ({ ...WEB, ip: `10.0.0.${index}`, prefers: undefined })).find(
  service => aSituation({ services: [service] }).ownerOf('default/web') === 'n1',
)!

const ignoring: [Sketch['view'], RegExp][] = [
  [{ reports: { n1: HEALTHY, n2: HEALTHY } }, /speakers on n3 are upstream's or send no report/],
  [{ members: undefined, reports: {} }, /without memberlist/],
]
for (const [view, why] of ignoring)
  test(`a drain fails if layer 2 ignores the label: ${why.source}`, () => {
    const { stays, outcome } = progress({ view }, { ...BEFORE, services: [ELECTED] })
    assert.deepEqual([stays, outcome.kind], [[], 'blocked'])
    assert.match(outcome.message, /^layer 2 ignores the label, and n1 keeps 1 Service \(default\/web\)/)
    assert.match(outcome.message, why)
  })

test('ServiceL2Status objects count for speakers that cannot be queried', () => {
  assert.equal(progress({ silent: FORBIDDEN, objects: [statusOn('n1')] }).outcome.kind, 'waiting')
  assert.equal(progress({ silent: FORBIDDEN, objects: [statusOn('n2')] }).outcome.kind, 'done')
})

test('the ServiceL2Status of a speaker that answers, or that is gone, does not count', () => {
  const moved = { announces: { n2: ['web'] }, objects: [statusOn('n1')] }
  assert.equal(progress(moved).outcome.kind, 'done')
  assert.equal(progress({ ...moved, silent: [FORBIDDEN[0]!], view: { members: ['n2', 'n3'] } }).outcome.kind, 'done')
})

const BGP: Sketch = { services: [WEB], mode: 'bgp' }
const PREFERRED = [aSession({ '10.0.0.1/32': [] })]
const LOWERED = [aSession({ '10.0.0.1/32': ['65535:0'] })]

test('a drain waits until the routes have GRACEFUL_SHUTDOWN', () => {
  const early = progress({ sessions: { n1: PREFERRED, n2: PREFERRED } }, BGP)
  assert.deepEqual(early.routes, [{ prefix: '10.0.0.1/32', gracefulShutdown: true, staysInUse: false }])
  assert.deepEqual(early.outcome, { kind: 'waiting', message: '1 BGP route to get GRACEFUL_SHUTDOWN: 10.0.0.1/32' })
  assert.equal(progress({ sessions: { n1: LOWERED, n2: PREFERRED } }, BGP).outcome.message, 'node n1 is drained')
})

test('a route stays in use if the session of the only other node is down', () => {
  const { routes, outcome } = progress(
    { sessions: { n1: LOWERED, n2: [aSession({ '10.0.0.1/32': [] }, 'idle')] } },
    BGP,
  )
  assert.equal(routes[0]!.staysInUse, true)
  assert.match(outcome.message, /except for 1 BGP route/)
})

test('routes are not taken to be drained if the speaker cannot be queried', () => {
  assert.deepEqual(progress({ silent: FORBIDDEN }, BGP).outcome, {
    kind: 'unknown',
    message: 'the BGP routes of n1 cannot be checked, because its speaker cannot be queried: forbidden',
  })
  assert.equal(progress({ silent: [FORBIDDEN[0]!] }, BGP).outcome.kind, 'waiting')
})

test('a drain waits for a Service that the node should have announced, and names them in order', () => {
  const services = ['web', 'api', 'dns'].map((name, index) => ({ ...WEB, name, ip: `10.0.0.${index}` }))
  const { message } = progress({}, { services }).outcome
  assert.equal(
    message,
    '3 Services to move: default/api (on no node), default/dns (on no node), default/web (on no node)',
  )
})

test('a Service that stays does not move, and is not waited for', () => {
  const { moves, outcome } = progress({}, { services: [{ ...WEB, localOn: ['n1'] }] })
  assert.deepEqual([moves, outcome.kind], [[], 'done'])
})

test('a Service that loses its last endpoint during the drain has nowhere to move', () => {
  const { moves, outcome } = progress({ services: [{ ...WEB, localOn: [] }], announces: {} })
  assert.deepEqual([moves, outcome.kind], [[], 'done'])
})

const NOT_SENT = [{ ...aSession({}), routes: [{ prefix: '10.0.0.1/32', communities: [], notSent: 'no next hop' }] }]
const othersOf: [name: string, Partial<Sketch>, staysInUse: boolean][] = [
  ['is drained too', { sessions: { n1: LOWERED, n2: LOWERED } }, true],
  ['cannot send it', { sessions: { n1: LOWERED, n2: NOT_SENT } }, true],
  ['is silent, and should send it', { silent: [FORBIDDEN[1]!] }, false],
  ['is silent, and drained too', { silent: [FORBIDDEN[1]!], drained: ['n1', 'n2'] }, true],
  ['has no speaker', { silent: [FORBIDDEN[1]!], view: { members: ['n1', 'n3'] } }, true],
]
for (const [name, now, staysInUse] of othersOf)
  test(`a route ${staysInUse ? 'stays in use' : 'is replaced'} if the other node ${name}`, () => {
    assert.equal(progress(now, BGP).routes[0]!.staysInUse, staysInUse)
  })

test('a drain waits for the speaker of the node if the others answer', () => {
  const silent = [{ node: 'n3', error: 'timeout' }, FORBIDDEN[0]!]
  assert.equal(progress({ silent }, BGP).outcome.message, 'the speaker on n1 to answer: forbidden')
})

test('a route whose peer does not select the node is not waited for', () => {
  const spec = { myASN: 1, peerASN: 2, peerAddress: '192.0.2.2', nodeSelectors: [{ matchLabels: { rack: 'b' } }] }
  const objects = [
    anObject('metallb.io/v1beta2', 'BGPPeer', 'near', {
      spec: { ...spec, peerAddress: '192.0.2.3', nodeSelectors: [] },
    }),
    anObject('metallb.io/v1beta2', 'BGPPeer', 'far', { spec }),
    anObject('metallb.io/v1beta1', 'BGPAdvertisement', 'far', { spec: { peers: ['far'] } }),
  ]
  assert.deepEqual(progress({ objects }).routes, [])
})
