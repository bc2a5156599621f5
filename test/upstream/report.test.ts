import assert from 'node:assert/strict'
import { test } from 'node:test'
import { failuresOf, toleratedOf } from './report.ts'
import { type EventResult, type Measurement, OPEN_CONNECTIONS, type Outage, outagesOf, type Phase } from './results.ts'
import { rowsOf } from './table.ts'

/** An outage in which every nth connection fails. */
const failing = (seconds: number, nth = 1) =>
  outagesOf(Array.from({ length: (seconds * 10) / nth }, (_, i) => i * nth * 100))

/** Of an event for which no guarantee applies. */
function resultOf(upstream: Partial<Measurement>, ours: Partial<Measurement>): EventResult {
  const service = { protocol: 'layer2', policy: 'Local', outages: { ipv4: [] } } as const
  const measurements: Measurement[] = [
    { ...service, installation: 'upstream', ...upstream },
    { ...service, installation: 'default', ...ours },
  ]
  return {
    cluster: 'workers',
    event: 'switch-reboot',
    phases: [{ name: 'event', startedAt: '', seconds: 30, measurements }],
  }
}

const withCluster = (ipv4: Outage[]) => ({ policy: 'Cluster', outages: { ipv4 } }) as const

const SIX_SECONDS = { outages: { ipv4: failing(6) } }
const KEPT = { open: { reset: 0, hung: 0 } }
const RESET = { open: { reset: 5, hung: 0 } }
const HUNG = { open: { reset: 0, hung: 5 } }

const CASES: [name: string, upstream: Partial<Measurement>, ours: Partial<Measurement>, failure?: RegExp][] = [
  ['an outage within the margin', SIX_SECONDS, { outages: { ipv4: failing(8) } }],
  ['a longer outage', SIX_SECONDS, { outages: { ipv4: failing(8.5) } }, /8\.5 s, upstream's for 6\.0 s/],
  ['an outage of IPv6 alone', SIX_SECONDS, { outages: { ipv4: [], ipv6: failing(9) } }, /ipv6 failed for 9\.0 s/],
  [
    'a full outage beside a partial one',
    { outages: { ipv4: failing(30, 3) } },
    { outages: { ipv4: failing(30) } },
    /300 new/,
  ],
  ['a dead Pod that chance hides from upstream for 3 s', withCluster(failing(27, 3)), withCluster(failing(30, 3))],
  ['a dead Pod that is used 6 s longer', withCluster(failing(24, 3)), withCluster(failing(30, 3)), /failed for 29/],
  ['a full outage of 3 s with policy Cluster', withCluster([]), withCluster(failing(3)), /30 new/],
  ['a reset where upstream keeps connections', KEPT, RESET, /5 open connections were reset/],
  ['a hang where upstream resets', RESET, HUNG, /5 open connections hang/],
  ['a reset where upstream hangs', HUNG, RESET],
  ['more moved UDP flows', { lost: { 'UDP flows': 1 } }, { lost: { 'UDP flows': 9 } }],
  ['one more restart', { restarts: 1 }, { restarts: 2 }, /restarted 2 times/],
]

for (const [name, upstream, ours, failure] of CASES)
  test(`${name} ${failure ? 'fails' : 'passes'}`, () => {
    assert.match(failuresOf(resultOf(upstream, ours)).join(), failure ?? /^$/)
  })

test('failures less than 2 s apart are one outage', () => {
  assert.deepEqual(outagesOf([1500, 0, 1600, 9000]), [
    { fromMs: 0, toMs: 1700, failed: 3, blackoutMs: 200 },
    { fromMs: 9000, toMs: 9100, failed: 1, blackoutMs: 100 },
  ])
})

test('the table shows a worse figure in bold', () => {
  const [row] = rowsOf(resultOf({ ...SIX_SECONDS, ...RESET }, HUNG))
  assert.match(row!, /\| layer 2, Local \| 6 s, reset \| \*\*0 s, stalled\*\* \|/)
})

test('an event that could not be measured fails', () => {
  const result = { cluster: 'workers', event: 'hang', phases: [], error: 'no routes' }
  assert.deepEqual(failuresOf(result), ['workers, hang: not measured: no routes'])
})

const flapOf = (upstream: Partial<Measurement>, ours: Partial<Measurement>) => ({
  ...resultOf(upstream, ours),
  event: 'link-flap',
})

test('nothing is tolerated in a link flap', () => {
  for (const ours of [RESET, HUNG, { ...RESET, installation: 'ha' } as const])
    assert.equal(failuresOf(flapOf(KEPT, ours)).length, 1)
})

test('a session or a Pod that only ours loses fails the test', () => {
  const result = flapOf({ lost: { sessions: 1, Pods: 0 } }, { lost: { sessions: 1, Pods: 2 } })
  assert.match(failuresOf(result).join(), /^[^:]*: 2 Pods were lost, and 0 of upstream's$/)
  assert.match(rowsOf(result)[0]!, /lost sessions: 1, lost Pods: 2/)
})

test('resets when a node returns fail the test if upstream has none', () => {
  const phases = resultOf(KEPT, RESET).phases.map(phase => ({ ...phase, name: 'return' as const }))
  assert.match(failuresOf({ cluster: 'workers', event: 'hang', phases }).join(), /hang, return .* were reset/)
})

/** With policy Cluster, up to half of the connections may hang in any event. */
const CLUSTER_RESET = { ...RESET, policy: 'Cluster' } as const
const CLUSTER_HUNG = { policy: 'Cluster', open: { reset: 0, hung: OPEN_CONNECTIONS } } as const

const STALLS: [name: string, where: string, upstream: object, ours: Partial<Measurement>, fails: boolean][] = [
  ['in a return with iptables, where upstream resets', 'two-nodes return', RESET, {}, false],
  ['in a return with iptables, where upstream loses nothing', 'two-nodes return', KEPT, {}, true],
  ['in a return with nftables', 'workers return', RESET, {}, true],
  ['in a failover with iptables', 'two-nodes event', RESET, {}, true],
  ['with `ha` in a return with iptables', 'two-nodes return', RESET, { installation: 'ha' }, true],
  ['with policy Cluster in a return with iptables', 'two-nodes return', CLUSTER_RESET, CLUSTER_HUNG, true],
]

for (const [name, where, upstream, ours, fails] of STALLS)
  test(`a hang ${name} ${fails ? 'fails' : 'passes'}`, () => {
    const [cluster = '', phaseName] = where.split(' ')
    const [phase] = resultOf(upstream, { ...HUNG, ...ours }).phases
    const result = { cluster, event: 'power-loss', phases: [{ ...phase!, name: phaseName as Phase['name'] }] }
    assert.match(failuresOf(result).join(), fails ? /\d+ open connections hang/ : /^$/)
  })

test('after the boot of a single node, up to 5 s more are tolerated', () => {
  const failuresWith = (cluster: string, seconds: number) =>
    failuresOf({ ...resultOf(SIX_SECONDS, { outages: { ipv4: failing(seconds) } }), cluster, event: 'power-loss-all' })
  assert.equal(failuresWith('one-node', 11).length, 0)
  assert.equal(failuresWith('one-node', 11.5).length, 1)
  assert.equal(failuresWith('three-servers', 11).length, 1)
})

test('a reset in a CPU shortage fails', () => {
  const bgp = { protocol: 'bgp' } as const
  assert.equal(failuresOf({ ...resultOf({ ...KEPT, ...bgp }, { ...RESET, ...bgp }), event: 'cpu-shortage' }).length, 1)
})

test('where all sessions return, their time is compared, and resets count only with high availability', () => {
  const upstream = { ...KEPT, protocol: 'bgp', sessionsBackSeconds: 2 } as const
  const failuresWith = (ours: Partial<Measurement>) => failuresOf(resultOf(upstream, { ...upstream, ...ours })).join()
  assert.equal(failuresWith({ ...RESET, sessionsBackSeconds: 3 }), '')
  assert.match(
    failuresWith({ sessionsBackSeconds: 3.2 }),
    /the last BGP session was back after 3\.2 s, and upstream's after 2\.0 s/,
  )
  assert.match(failuresWith({ ...RESET, installation: 'ha' }), /5 open connections were reset/)
})

const HA = { installation: 'ha' } as const
const ELSEWHERE = { isOnOtherNode: true, policy: 'Cluster' } as const
const FLOWS = { lost: { 'UDP flows': 4 } }
const SESSION = { isIngress: true, lost: { sessions: 1 } }

/** Upstream loses nothing in these cases. */
const LASTING: [name: string, event: string, ours: Partial<Measurement>, isTolerated: boolean][] = [
  ['flows that move with their address', 'pause', { ...HA, ...FLOWS }, false],
  ['affinities that move with their address', 'pause', { lost: { affinities: 4 } }, false],
  ['flows through another node', 'pause', { ...HA, ...ELSEWHERE, ...FLOWS }, false],
  ["flows to the silent node's Pod", 'long-pause', { ...HA, ...ELSEWHERE, ...FLOWS }, true],
  ['those flows without high availability', 'long-pause', { ...ELSEWHERE, ...FLOWS }, false],
  ["flows to another node's own Pod", 'cut', { ...HA, ...ELSEWHERE, ...FLOWS, policy: 'Local' }, false],
  ['a sticky session', 'pauses', { ...HA, ...SESSION }, false],
  ['a sticky session', 'long-pause', { ...HA, ...SESSION }, true],
  ['a deleted Pod', 'long-pause', { ...HA, isIngress: true, lost: { Pods: 1 } }, false],
]

for (const [name, event, ours, isTolerated] of LASTING)
  test(`in ${event}, the loss of ${name} ${isTolerated ? 'is tolerated' : 'fails'}`, () => {
    const result = { ...resultOf({ ...ours, installation: 'upstream', lost: {} }, ours), event }
    assert.equal(toleratedOf(result).length > 0, isTolerated)
    assert.equal(failuresOf(result).length > 0, !isTolerated)
  })

const BGP = { protocol: 'bgp' } as const
const local = (seconds: number) => ({ outages: { ipv4: failing(seconds) } })
const behindIngress = (seconds: number) => ({ isIngress: true, outages: { ipv4: failing(seconds, 3) } })

/** Upstream has the same figures in each case, so only a guarantee can fail. */
const GUARANTEES: [name: string, where: string, ours: Partial<Measurement>, failure?: RegExp][] = [
  ['a failover of 5 s after a hang', 'workers hang', local(5)],
  ['a failover of 7 s after a hang', 'workers hang', local(7), /7 s, and served-hang allows 5 s/],
  ['a failover of 2 s with `ha`', 'three-servers power-loss', { ...HA, ...local(2) }, /served-crash allows 1 s/],
  ['the same where one node remains', 'two-nodes power-loss', { ...HA, ...local(2) }],
  ['the same with UDP', 'cut-off long-pause', { ...HA, ...local(2), hasFlows: true }],
  ['a failover of 4 s after a crash', 'three-servers power-loss', local(4)],
  ['a failover of 5 s after a crash', 'three-servers power-loss', local(5), /served-crash allows 4.6 s/],
  ['an outage of 2 s with a frozen speaker', 'workers frozen-speaker', local(2), /served-speaker allows 1 s/],
  ['a route that stays for the hold time', 'workers hang', { ...BGP, ...local(9) }],
  ['a route that stays longer', 'workers hang', { ...BGP, ...local(13) }, /served allows 12 s/],
  ['a dead Pod that stays in use', 'workers hang', withCluster(failing(30, 3))],
  ['a failover of 7 s with policy Cluster', 'workers hang', withCluster(failing(7)), /served-hang/],
  ['a dead Pod that `ha` uses for 9 s', 'workers hang', { ...HA, ...withCluster(failing(9, 3)) }, /avoided-hang/],
  ['a dead Pod behind an ingress', 'behind-ingress power-loss', behindIngress(45)],
  ['the same for 12 s with `ha`', 'behind-ingress power-loss', { ...HA, ...behindIngress(12) }, /ingress allows 10 s/],
  ['one failure while the API server restarts', 'two-nodes api-restart', local(0.1), /undisturbed/],
  ['resets on another node', 'cut-off cut', { ...ELSEWHERE, ...RESET }, /5 connections through another node/],
  ['moved flows on another node', 'cut-off cut', { ...ELSEWHERE, ...FLOWS }, /4 UDP flows through another node/],
  ['resets by the default fail-back', 'workers hang return', RESET],
  ['resets with `ha` when the node returns', 'workers hang return', { ...HA, ...RESET }, /5 open connections/],
]

for (const [name, where, ours, failure] of GUARANTEES)
  test(`${name} ${failure ? 'fails' : 'passes'}`, () => {
    const [cluster = '', event = '', phaseName = 'event'] = where.split(' ')
    const [phase] = resultOf({ ...ours, installation: 'upstream' }, ours).phases
    const result = { cluster, event, phases: [{ ...phase!, name: phaseName as Phase['name'] }] }
    assert.match(failuresOf(result).join(), failure ?? /^$/)
  })
