/** Faults, and the phase, check and sentence that a diagnosis names first. */

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { KubeObject } from '../../core/object.ts'
import type { ServiceView } from '../../speaker-api/index.ts'
import { advertisement, node, object, pod, pool, service, slice, speakerPod } from '../../testing/cluster-objects.ts'
import { type Answers, type Cluster, clusterOf, NOT_ASKED } from '../explain/index.ts'
import { type Diagnosis, diagnoseService, type Probes } from './index.ts'

const options = { hash: sha256 }
const IP = '192.0.2.10'
const NODES = ['n1', 'n2', 'n3']

const running = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] }
const healthy = {
  controller: pod('controller', 'controller-1', running),
  pool: pool('blue', ['192.0.2.0/24']),
  advertisement,
  service: service('web', IP),
  slice: slice('web', 'n1'),
  ...Object.fromEntries(
    NODES.flatMap(name => [[name, node(name)] as const, [`speaker-${name}`, speakerPod(name)] as const]),
  ),
} as Record<string, KubeObject>

function diagnose(
  changes: Record<string, KubeObject | undefined>,
  answers: Answers = NOT_ASKED,
  more: Partial<Cluster> = {},
  probes?: Probes,
): Diagnosis {
  const objects = Object.values({ ...healthy, ...changes }).filter(one => one !== undefined)
  const cluster = { ...clusterOf(objects, 'metallb-system'), ...more }
  const diagnosis = diagnoseService(
    { cluster, answers, isLive: true, ...(probes && { probes }) },
    'default/web',
    options,
  )
  assert.ok('verdict' in diagnosis)
  return diagnosis
}

const selecting = { service: service('web', IP, { selector: { app: 'web' } }), slice: undefined }
const crashing = pod('', 'web-1', {
  phase: 'Running',
  conditions: [{ type: 'Ready', status: 'False' }],
  containerStatuses: [
    {
      ...{ name: 'web', restartCount: 7, state: { waiting: { reason: 'CrashLoopBackOff' } } },
      lastState: { terminated: { reason: 'Error', exitCode: 1 } },
    },
  ],
})

const notReady = [{ type: 'Ready', status: 'Unknown', message: 'Kubelet stopped posting node status.' }]
const labelled = (name: string) =>
  object('v1', 'Node', { name, labels: { 'node.kubernetes.io/exclude-from-external-load-balancers': '' } })

function view(
  name: string,
  changes: Partial<ServiceView> = {},
  announces = { layer2: false, bgp: false },
): ServiceView {
  const reasons = [{ code: 'owner' as const, message: 'first' }]
  return {
    node: name,
    speaker: { options: { ignoreExcludeLb: false, lbClass: '' }, members: NODES, held: [], interfaces: {} },
    configuration: { since: '2026-07-01T08:00:00Z', differs: [] },
    verdict: {
      layer2: { node: name, announces: announces.layer2, reasons, interfaces: 'all', score: 0 },
      bgp: { node: name, announces: announces.bgp, reasons, warnings: [], prefixes: [`${IP}/32`], peers: ['tor'] },
      announced: { bgp: [], layer2: [] },
    },
    sessions: [],
    ...changes,
  }
}
const answersOf = (...views: ServiceView[]): Answers => ({ views, silent: [] })
const withPeer = {
  peer: object(
    'metallb.io/v1beta2',
    'BGPPeer',
    { name: 'tor' },
    { spec: { myASN: 64512, peerASN: 64513, peerAddress: '192.0.2.1' } },
  ),
  bgp: object('metallb.io/v1beta1', 'BGPAdvertisement', { name: 'all' }),
}
const session = (state: string, why?: string, notSent: string[] = []) => ({
  peer: 'tor',
  state,
  ...(why && { why }),
  notSent,
})
const byBgp = { layer2: false, bgp: true }
const byLayer2 = { layer2: true, bgp: false }

const faults: [name: string, found: Diagnosis, status: string, phase: string | undefined, says: RegExp][] = [
  ['none', diagnose({}), 'pass', undefined, /^no problem was found/],
  [
    'with policy Local the node of the only endpoint is excluded',
    diagnose({
      service: service('web', IP, { externalTrafficPolicy: 'Local' }),
      slice: slice('web', 'n2'),
      n2: labelled('n2'),
    }),
    ...(['fail', 'announcement', /n2.*exclude-from-external-load-balancers/] as const),
  ],
  [
    'the controller is not ready',
    diagnose({
      controller: pod('controller', 'c', { phase: 'Running', conditions: [{ type: 'Ready', status: 'False' }] }),
    }),
    ...(['fail', 'installation', /controller is not working.*not ready/] as const),
  ],
  ['there is no controller', diagnose({ controller: undefined }), 'fail', 'installation', /no controller runs/],
  [
    'no speaker runs',
    diagnose(Object.fromEntries(NODES.map(name => [`speaker-${name}`, speakerPod(name, 'Failed')]))),
    ...(['fail', 'installation', /no speaker runs/] as const),
  ],
  [
    'a node is dead',
    diagnose({ n3: object('v1', 'Node', { name: 'n3' }, { status: { conditions: notReady } }) }),
    ...(['warn', 'installation', /speaker on n3 is not working: Node n3: is not ready: Kubelet stopped/] as const),
  ],
  ['a node has no speaker', diagnose({ 'speaker-n2': undefined }), 'warn', 'installation', /no speaker runs on n2/],
  [
    'a speaker does not answer',
    diagnose(
      {},
      { views: [view('n1', {}, byLayer2), view('n2')], silent: [{ node: 'n3', error: 'no answer within 10000 ms' }] },
    ),
    ...(['warn', 'installation', /speaker on n3 cannot be asked: no answer/] as const),
  ],
  [
    'pools overlap',
    diagnose({ other: pool('green', ['192.0.2.128/25']) }),
    ...(['fail', 'configuration', /configuration is not valid.*green.*overlaps/] as const),
  ],
  [
    'a speaker refuses the configuration',
    diagnose(
      {},
      answersOf(view('n1', { configuration: { refused: 'peer tor: no Secret', differs: [] } }, byLayer2), view('n2')),
    ),
    ...(['fail', 'configuration', /speaker-n1: the newest configuration is refused.*no Secret/] as const),
  ],
  [
    'no pool has a free address',
    diagnose({ service: service('web'), pool: pool('blue', [`${IP}/32`]), older: service('old', IP) }),
    ...(['fail', 'allocation', /no address: no available IPs: .*blue.*exhausted/] as const),
  ],
  [
    'the Service is of another type',
    diagnose({ service: service('web', undefined, { type: 'ClusterIP' }) }),
    ...(['fail', 'allocation', /type ClusterIP, not LoadBalancer/] as const),
  ],
  [
    'nothing advertises the pool',
    diagnose({ advertisement: undefined }),
    'fail',
    'announcement',
    /no L2Advertisement for pool blue/,
  ],
  [
    'no endpoint',
    diagnose({ slice: undefined }),
    'fail',
    'announcement',
    /the Service has no selector, and no EndpointSlice/,
  ],
  [
    'no Pod has the labels',
    diagnose(selecting, NOT_ASKED, { backends: [] }),
    ...(['fail', 'announcement', /no Pod has the labels that the Service selects: app=web/] as const),
  ],
  [
    'the Pods crash',
    diagnose(selecting, NOT_ASKED, { backends: [crashing] }),
    ...([
      'fail',
      'announcement',
      /the only Pod that the Service selects is not ready: Pod metallb-system\/web-1: is not ready: container web CrashLoopBackOff, exit code 1, restarted 7 times/,
    ] as const),
  ],
  [
    'no Pod has the named port',
    diagnose(
      {
        service: service('web', IP, { ports: [{ port: 80, targetPort: 'http' }] }),
        slice: { ...healthy.slice!, ports: [] } as KubeObject,
      },
      answersOf(view('n1', {}, byLayer2)),
      {},
      {
        answers: [{ node: 'n1', neighbors: [], requests: {}, interfaces: [], clients: [], connections: [] }],
        silent: [],
      },
    ),
    ...([
      'fail',
      'endpoints',
      /port 80 of the Service leads nowhere: no ready Pod has a container port named http/,
    ] as const),
  ],
  [
    'no speaker answers',
    diagnose(
      {},
      { views: [], silent: NODES.map(node => ({ node, error: 'no answer', isUnreachable: true as const })) },
    ),
    ...(['fail', 'installation', /no speaker answers, so nothing is announced/] as const),
  ],
  [
    'a CustomResourceDefinition is missing',
    diagnose({}, NOT_ASKED, { missing: ['ipaddresspools', 'servicel2statuses'] }),
    ...(['fail', 'installation', /does not know MetalLB's ipaddresspools/] as const),
  ],
  [
    'the Lease is renewed late',
    diagnose({}, NOT_ASKED, {
      lateLease: { metadata: { name: 'metallb-controller' }, spec: { renewTime: '2026-07-01T08:00:00Z' } },
    }),
    ...(['warn', 'installation', /the controller runs, but renews its Lease late/] as const),
  ],
  [
    'every node is excluded by its label',
    diagnose(Object.fromEntries(NODES.map(name => [name, labelled(name)]))),
    ...(['fail', 'announcement', /exclude-from-external-load-balancers/] as const),
  ],
  [
    'two speakers announce it',
    diagnose({}, answersOf(view('n1', {}, byLayer2), view('n2', {}, byLayer2), view('n3'))),
    ...(['fail', 'announcement', /^n1 and n2 both announce/] as const),
  ],
  [
    'a speaker does not see another one',
    diagnose(
      {},
      answersOf(
        view('n1', {}, byLayer2),
        view('n2', { speaker: { ...view('n2').speaker, members: ['n2', 'n3'] } }),
        view('n3'),
      ),
    ),
    ...(['warn', 'announcement', /speaker on n2 does not see those on n1/] as const),
  ],
  [
    'no BGP session is up',
    diagnose(
      withPeer,
      answersOf(...NODES.map(name => view(name, { sessions: [session('active', 'unexpected AS number')] }, byBgp))),
    ),
    ...(['fail', 'bgp-advertise', /no router gets the route: n1: .*peer tor is active: unexpected AS number/] as const),
  ],
  [
    'BFD is down',
    diagnose(
      withPeer,
      answersOf(...NODES.map(name => view(name, { sessions: [{ ...session('established'), bfd: 'down' }] }, byBgp))),
    ),
    ...(['warn', 'bgp-advertise', /peer tor is up, but BFD is down/] as const),
  ],
  [
    'one of the BGP sessions is down',
    diagnose(
      withPeer,
      answersOf(
        view('n1', { sessions: [session('established')] }, byBgp),
        view('n2', { sessions: [session('idle')] }, byBgp),
        view('n3', { sessions: [session('established')] }, byBgp),
      ),
    ),
    ...(['warn', 'bgp-advertise', /^on n2, the session with peer tor is idle/] as const),
  ],
  [
    'a route cannot be sent',
    diagnose(
      withPeer,
      answersOf(
        ...NODES.map(name =>
          view(name, { sessions: [session('established', undefined, [`${IP}/32: no next hop`])] }, byBgp),
        ),
      ),
    ),
    ...(['fail', 'bgp-advertise', /does not get the route: 192.0.2.10\/32: no next hop/] as const),
  ],
]

for (const [name, { verdict }, status, phase, says] of faults)
  test(`fault: ${name}`, () => {
    assert.deepEqual([verdict.status, verdict.phase], [status, phase], verdict.summary)
    assert.match(verdict.summary, says)
    if (status === 'fail') assert.ok(verdict.fix, 'a failure comes with what to do next')
  })

test('a webhook that the API server does not reach, and a second installation, are named', () => {
  const cluster = clusterOf(Object.values(healthy), 'metallb-system')
  const about = (trouble: object) => {
    const found = diagnoseService(
      { cluster: { ...cluster, ...trouble }, answers: NOT_ASKED, isLive: true },
      'default/web',
      options,
    )
    return (found as Diagnosis).verdict.summary
  }
  assert.match(about({ webhookTrouble: 'x509: unknown authority' }), /cannot reach the webhook: x509/)
  assert.match(about({ otherInstallations: ['old'] }), /installed a second time, in namespace old/)
})

test('a node that the speakers’ DaemonSet avoids is not missing a speaker', () => {
  const tainted = object('v1', 'Node', { name: 'n2' }, { spec: { taints: [{ key: 'gpu', effect: 'NoSchedule' }] } })
  assert.equal(diagnose({ n2: tainted, 'speaker-n2': undefined }).verdict.status, 'pass')
})

test('what the user may not read is listed, and the Service itself still tells its address', () => {
  const objects = [healthy.service!, healthy.slice!]
  const cluster = { ...clusterOf(objects, 'metallb-system'), unread: ['ipaddresspools', 'nodes', 'pods'] }
  const found = diagnoseService({ cluster, answers: NOT_ASKED, isLive: true }, 'default/web', options) as Diagnosis
  assert.deepEqual(found.unread, ['ipaddresspools', 'nodes', 'pods'])
  assert.equal(found.verdict.status, 'unknown')
  assert.ok(
    found.checks.some(({ check, status, summary }) => check === 'address' && status === 'pass' && summary.includes(IP)),
  )
})

test("a node that fails kube-proxy's check is named, also if only other speakers answer", () => {
  const passing = { forwarding: 'confirmed', failingPorts: [], drainCordoned: false } as const
  const reports = { n1: passing, n3: { ...passing, forwarding: 'failed' } } as const
  const { checks } = diagnose({}, answersOf(view('n1', { speaker: { ...view('n1').speaker, reports } })))
  const found = checks.filter(({ check }) => check === 'kube-proxy')
  assert.deepEqual(
    found.map(({ node, status, reason }) => [node, status, reason]),
    [['n3', 'warn', 'nodeNotForwarding']],
  )
})
