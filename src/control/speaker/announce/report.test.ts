import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ReasonCode } from '../../../core/reasons/reason.ts'
import { FakeRecorder } from '../../../testing/kubernetes/fake-kube.ts'
import { aService } from '../../../testing/speaker/cluster-state.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { Report } from './report.ts'

function bench() {
  const [log, recorder] = [new FakeLog(), new FakeRecorder()]
  return { log, recorder, report: new Report({ node: 'n', log, recorder, metrics: new FakeMetrics() }) }
}

const REFUSALS: [code: ReasonCode, message: string, level: string, fields: object][] = [
  ['notOwner', 'no BGPAdvertisement …', 'debug', { reason: 'pool not matching my node' }],
  ['noMatchingAdvertisement', '…', 'debug', { reason: 'no advertisement matching service' }],
  [
    'conflictingAdvertisements',
    "advertisements 'A' and 'B' …",
    'error',
    {
      event: 'conflictingAdvertisements',
      reason: "advertisements 'A' and 'B' …",
      error: "advertisements 'A' and 'B' …",
    },
  ],
  [
    'nodeNetworkUnavailable',
    "speaker's node has NodeNetworkUnavailable condition",
    'warn',
    { reason: "speaker's node has NodeNetworkUnavailable condition" },
  ],
]
for (const [code, message, level, fields] of REFUSALS)
  test(`BGP, not announced: ${code} is logged as ${level}`, () => {
    const { log, report } = bench()
    report.notAnnounced('default/web', 'bgp', { code, reasons: () => [{ code, message }], cause: () => code })
    const event = 'skipping should announce bgp'
    assert.deepEqual(log.lines, [{ level, fields: { event, service: 'default/web', reasons: [code], ...fields } }])
  })

test('a warning about an announcement is an event of its own', () => {
  const { recorder, report } = bench()
  const warnings = [{ code: 'noMatchingPeer' as const, message: 'not advertised' }]
  report.announced(aService(), 'bgp', { kind: 'start', announcement: { pool: 'p', addresses: [], warnings } })
  assert.deepEqual(recorder.events, [
    'Normal nodeAssigned announcing from node "n" with protocol "bgp"',
    'Warning noMatchingPeer not advertised',
  ])
})
