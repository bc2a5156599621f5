/** What the closing check of `metallbctl install` takes for the fault of the run. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { systemClock } from '../../../src/adapters/system/clock.ts'
import { closingCheck, judge } from '../../../src/install/carry-out/closing-check.ts'
import { downSessionsOfUpstream } from '../../../src/install/carry-out/upstream-sessions.ts'
import type { Cluster, Status } from '../../../src/install/cluster.ts'
import { fakeHost } from '../../../src/testing/install/host.ts'
import { pod, service, speakerPod, withMetadata } from '../../../src/testing/kubernetes/cluster-objects.ts'

const BASELINE = {
  served: new Map([['default/web', ['192.0.2.1']]]),
  accepted: new Set(['default/given-up']),
  failures: new Set(['session spare n1', 'session spare n2', 'speakerNotReady n2']),
  preemptions: new Set(['old 1']),
  workloads: [
    { metadata: { name: 'speaker' }, spec: { selector: { matchLabels: { component: 'speaker' } } } },
  ] as never[],
}

const problem = (part: string, code: string, about: object, status = 'fail') => ({
  status,
  part,
  code,
  summary: code,
  services: [],
  nodes: [],
  routers: [],
  ...about,
})
const statusWith = (...problems: readonly object[]) => ({ problems, routers: [], unread: [] }) as Status
const session = (router: string, ...nodes: string[]) => problem('bgp', 'sessionDown', { routers: [router], nodes })

const CASES: Record<string, [problem: object, worse: string[], old: string[]]> = {
  'a session that was down': [session('spare', 'n1', 'n2'), [], ['sessionDown (n1, n2)']],
  'a session that was up': [session('main', 'n1'), ['sessionDown (n1)'], []],
  'one more session with a router': [session('spare', 'n1', 'n3'), ['sessionDown (n1, n3)'], []],
  'Services, each by its own past': [
    problem('services', 'notAnnounced', { services: ['default/web', 'default/idle'] }),
    ['notAnnounced (default/web)'],
    ['notAnnounced (default/idle)'],
  ],
  'an accepted loss': [problem('services', 'noAddress', { services: ['default/given-up'] }), [], []],
  'a speaker that was ready': [problem('speakers', 'speakerNotReady', { nodes: ['n1'] }), ['speakerNotReady (n1)'], []],
  'a node that is off': [problem('speakers', 'speakerNotReady', { nodes: ['off'] }), [], ['speakerNotReady (off)']],
  'a new problem of the controller': [problem('controller', 'webhook', {}), ['webhook'], []],
  'a warning': [problem('pools', 'poolFull', {}, 'warn'), [], []],
}
for (const [what, [found, worse, old]] of Object.entries(CASES))
  test(`the closing check judges ${what}`, () => {
    assert.deepEqual(judge(BASELINE, statusWith(found), ['off']), { worse, old })
  })

const clusterWith = (address: string, statuses: Status[]) =>
  ({
    namespace: 'metallb-system',
    get: async (..._args): Promise<object[]> => [],
    status: async () => statuses.shift() ?? statusWith(),
    downNodes: async (): Promise<string[]> => [],
    list: async _type => [withMetadata(service('web', address), { namespace: 'default' })],
  }) as Cluster

test('it shows what it waits for, and ends when that works again', async () => {
  const host = fakeHost()
  assert.deepEqual(
    await closingCheck(host, clusterWith('192.0.2.1', [statusWith(session('main', 'n1'))]), BASELINE),
    [],
  )
  assert.match(host.printed.at(-1)!, /waiting: sessionDown \(n1\)/)
})

test('a changed address fails it at once', async () => {
  await assert.rejects(
    closingCheck(fakeHost(), clusterWith('192.0.2.9', []), BASELINE),
    /default\/web has lost its address 192.0.2.1/,
  )
})

test('a Pod that a Pod of MetalLB has preempted during the run fails it', async () => {
  const checkWith = (uid: string, preemptor: string) => {
    const involvedObject = { namespace: 'shop', name: 'database-0' }
    const event = { metadata: { uid, resourceVersion: '1' }, involvedObject, related: { uid: preemptor } }
    const pods = ['speaker', 'ingress'].map(component => ({ metadata: { uid: component, labels: { component } } }))
    const get = async (kind: string) => (kind === 'pods' ? pods : [event]) as never[]
    return closingCheck(fakeHost(), Object.assign(clusterWith('192.0.2.1', []), { get }), BASELINE)
  }
  await assert.rejects(checkWith('new', 'speaker'), /Pod shop\/database-0 was preempted/)
  assert.deepEqual(await checkWith('old', 'speaker'), [])
  assert.deepEqual(await checkWith('new', 'ingress'), [])
})

const ROUTERS = [
  { id: 'main', address: '192.0.2.1' },
  { id: 'spare', address: '2001:DB8::2' },
]
function sessionsOf(speaker: object, output: string) {
  const cluster = {
    namespace: 'metallb-system',
    list: async _type => [speaker],
    kubectl: async _args => output,
  } as Cluster
  return downSessionsOfUpstream(systemClock, cluster, ROUTERS)
}

test("in native mode, upstream's log tells which sessions are down", async () => {
  const speaker = pod('speaker', 's', undefined, { nodeName: 'n1', containers: [{ name: 'speaker' }] })
  const log = [
    { peer: '192.0.2.1:179', msg: 'failed to connect to peer' },
    { peer: '[2001:db8::2]:179', msg: 'failed to connect to peer' },
    { peer: '192.0.2.1:179', event: 'sessionUp' },
  ]
  const output = log.map(line => JSON.stringify(line)).join('\n')
  assert.deepEqual(await sessionsOf(speaker, output), [{ router: 'spare', node: 'n1' }])
})

test('in FRR mode FRR tells it, and no session counts as down without an answer', async () => {
  const containers = [{ name: 'speaker', env: [{ name: 'METALLB_BGP_TYPE', value: 'frr' }] }]
  const speaker = { ...speakerPod('n1'), spec: { nodeName: 'n1', containers } }
  const neighbors = { vrfId: 0, '192.0.2.1': { bgpState: 'Established' }, '2001:db8::2': { bgpState: 'Active' } }
  assert.deepEqual(await sessionsOf(speaker, JSON.stringify({ default: neighbors })), [{ router: 'spare', node: 'n1' }])
  assert.deepEqual(await sessionsOf(speaker, 'bgpd is not running'), [])
})
