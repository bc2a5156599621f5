/** Which of several findings is the verdict. The findings are tested beside the file of their phase. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { ReasonCode } from '../../core/reasons/reason.ts'
import {
  aboutNode,
  aboutService,
  aCluster,
  byNode,
  closed,
  ETH0,
  HIDDEN,
  OVERLAPPING,
  probed,
  TO,
} from '../../testing/inspect/diagnosis.ts'
import { NOT_QUERIED } from '../source/index.ts'
import { adviceAgainst } from './causes/advice.ts'
import { culpritOf, type Diagnosis, diagnoseConfig, diagnoseService } from './index.ts'

const noSpeaker = { objects: { 'speaker-n3': undefined } }
const refused = probed(byNode(() => ({ connections: [closed(TO.endpoint)] })))

const verdicts: [
  name: string,
  diagnose: () => Diagnosis,
  status: string,
  phase: string | undefined,
  says: RegExp,
  fix: RegExp,
][] = [
  [
    'all passes that was checked',
    () => aboutService(),
    'pass',
    undefined,
    /checked; not tested: l2-answer, node, endpoints$/,
    /^$/,
  ],
  [
    'there is nothing to check',
    () => diagnoseConfig({ cluster: aCluster(), speakers: [] }),
    'pass',
    undefined,
    /^no problem/,
    /^$/,
  ],
  [
    'all probes pass',
    () => aboutService(probed()),
    'pass',
    undefined,
    /^no problem/,
    / --client, or .* --wait-for-client/,
  ],
  [
    'a warning',
    () => aboutService({ ...probed(), ...noSpeaker }),
    'warn',
    'installation',
    /^no speaker runs on n3/,
    /^kubectl/,
  ],
  [
    'a warning before what was not checked',
    () => aboutService({ ...probed({}, { answers: [] }), ...noSpeaker }),
    'unknown',
    'installation',
    /^no speaker runs on n3/,
    /^kubectl/,
  ],
  [
    'a failure before the unknown',
    () => aboutService({ ...refused, cluster: { pods: undefined } }),
    'fail',
    'endpoints',
    /accepts no connection/,
    /^see whether the endpoint listens/,
  ],
  [
    'of two failures the one that hurts clients',
    () => aboutService({ ...refused, objects: OVERLAPPING }),
    'fail',
    'endpoints',
    /accepts no connection/,
    /^see whether the endpoint listens/,
  ],
  [
    'of two failures of a node the one that hurts clients',
    () => aboutNode({ speaker: { members: ['n1'] }, configuration: { refused: 'no Secret' } }),
    'fail',
    'announcement',
    /does not see those on n2, n3/,
    /7946/,
  ],
]
for (const [name, diagnose, status, phase, says, fix] of verdicts)
  test(`verdict: ${name}`, () => {
    const { verdict } = diagnose()
    assert.deepEqual([verdict.status, verdict.phase], [status, phase])
    assert.match(verdict.summary, says)
    assert.match(verdict.fix ?? '', fix)
  })

test('each phase has the worst status of its checks', () => {
  const { phases } = aboutService({
    ...probed({ n1: { interfaces: [{ ...ETH0, isForwarding: false }] } }),
    ...noSpeaker,
  })
  assert.deepEqual(
    phases.map(({ phase, status }) => `${phase} ${status}`),
    [
      'installation warn',
      'configuration pass',
      'allocation pass',
      'announcement pass',
      'l2-answer pass',
      'bgp-advertise skipped',
      'node fail',
      'endpoints pass',
    ],
  )
})

test('what the user may not read is listed', () => {
  assert.deepEqual([aboutService(HIDDEN).unread, aboutService().unread], [['ipaddresspools'], []])
})

test('for a Service that does not exist, those of the same name are returned', () => {
  const gathered = { cluster: aCluster(), answers: NOT_QUERIED, isLive: true }
  const found = diagnoseService(gathered, 'shop/web', { hash: sha256 })
  assert.deepEqual(found, { namesakes: ['default/web'] })
})

test('a reason says what is at fault', () => {
  const codes = ['noMatchingAdvertisement', 'noMatchingPeer', 'noLocalEndpoints', 'nodeDrained', 'membershipSplit']
  assert.deepEqual(codes.map(culpritOf), ['advertisement', 'router', 'endpoints', 'node', 'node'])
})

const advice: [code: ReasonCode, culprit: string, says: RegExp][] = [
  ['aggregateWithLocalPolicy', 'advertisement', /without aggregation/],
  ['announceFailed', 'node', /spec.interfaces/],
  ['announceSkipped', 'node', /--ignore-exclude-lb/],
  ['apiServerLost', 'node', /reach the API server/],
  ['conflictingAdvertisements', 'advertisement', /same localPref/],
  ['electionLost', 'node', /metallbctl explain/],
  ['invalidIP', 'node', /status.loadBalancer/],
  ['ipNotAllowed', 'node', /into an IPAddressPool/],
  ['memberMissing', 'node', /7946/],
  ['minorityPartition', 'node', /--require-majority/],
  ['noEndpoints', 'endpoints', /selector/],
  ['noIPAllocated', 'node', /what the controller says/],
  ['noLocalEndpoints', 'endpoints', /externalTrafficPolicy/],
  ['noPeerForFamily', 'router', /dualStackAddressFamily/],
  ['nodeDrained', 'node', /uncordon/],
  ['nodeNetworkUnavailable', 'node', /NetworkUnavailable/],
  ['nodeNotForwarding', 'node', /kube-proxy's log/],
  ['nodeShutDown', 'node', /shutdown taint/],
  ['notLoadBalancer', 'node', /spec.type/],
  ['otherLoadBalancerClass', 'node', /--lb-class/],
  ['sharedIPWithServiceSelector', 'advertisement', /serviceSelectors/],
  ['speakerWaits', 'node', /log of the speaker/],
]
test('the advice against a reason names what to change', () => {
  for (const [code, culprit, says] of advice) {
    assert.equal(culpritOf(code), culprit, code)
    assert.match(adviceAgainst(code), says)
  }
})
