/** One BGPPeer for all racks (docs/guide/bgp.md), with routers that run FRR. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, before, describe, type TestContext, test } from 'node:test'
import { frrK8sCrds } from '../../../src/api/frr-k8s-crds.ts'
import { bgpPeers, frrConfigurations } from '../../../src/api/index.ts'
import { type Lab, Probe, run, startLab, waitFor } from '../../../src/lab/index.ts'
import { ip } from '../../../src/lab/network/network.ts'
import { eventually } from '../../framework/eventually.ts'
import { METALLBCTL } from '../../framework/lab/commands.ts'
import { isAnswered, whyNoLab } from '../../framework/lab/harness.ts'
import { BFD_MS, linkLocalOn, prepareRouter, serveWeb, whyNoFrr } from '../../framework/routers/bgp-router.ts'
import { Frr } from '../../framework/routers/frr.ts'
import { FrrPod } from '../../framework/routers/frr-pod.ts'
import { linkLocalOf } from '../../framework/routers/radvd.ts'
import { poolYaml, resourceYaml } from '../../framework/workloads/index.ts'
import { gatewayAt, Racks } from './racks.ts'

const skip = whyNoLab() ?? whyNoFrr() ?? false
const NAMESPACE = 'metallb-system'
const ADDRESS = '203.0.113.7'
const DETECTION_MS = 3 * BFD_MS
const [, GUIDE = ''] =
  /## One BGPPeer for all racks\n.*?```yaml\n(.*?)```/s.exec(readFileSync('docs/guide/bgp.md', 'utf8')) ?? []
const CONFIGURATION = [
  `${GUIDE.replaceAll('Interval: 300', `Interval: ${BFD_MS}`)}---`,
  poolYaml('routed', `${ADDRESS}/32`),
  resourceYaml('BGPAdvertisement', 'routed', 'peers: [tor]'),
].join('')
const FIRST = ['a1 node1', 'a2 node1', 'b1 node2', 'b2 node2']
const ALL = [...FIRST, 'b1 node3', 'b2 node3']

/** Adds the Pods to `pods` before it starts them, so that they are stopped after a failure too. */
async function switchToFrr(lab: Lab, pods: FrrPod[]): Promise<void> {
  const switching = lab.plan.nodes.map(async ({ name, netns }) => {
    const pod = new FrrPod(netns)
    pods.push(pod)
    await pod.start()
    await lab.restartSpeaker(name, pod.speakerEnv)
  })
  await Promise.all(switching)
}

for (const mode of ['native', 'frr'])
  describe(`one BGPPeer for two racks, in ${mode} mode`, { skip }, () => {
    let lab: Lab
    let racks: Racks
    const pods: FrrPod[] = []
    /** The sessions before the last change. */
    let known: Record<string, number> = {}

    before(async () => {
      lab = await startLab({ name: `racks-${mode}` })
      racks = new Racks(lab)
      await racks.start()
      await racks.plugIn(1, 'a')
      await racks.plugIn(2, 'b')
      if (mode === 'frr') await switchToFrr(lab, pods)
      await serveWeb(lab, CONFIGURATION, ['web-1', 'web-2', 'web-3'])
    })
    after(async () => {
      await Promise.all([racks?.stop(), ...pods.map(pod => pod.stop())])
      await lab?.close()
    })

    /** Waits for exactly these sessions. Those among them that were there before must be the same connections. */
    async function sessionsBecome(names: readonly string[]): Promise<void> {
      const isReached = async () =>
        Object.keys(await racks.sessions())
          .sort()
          .join() === names.toSorted().join()
      await waitFor(isReached, `the sessions ${names.join(', ')}`, 120_000)
      const now = await racks.sessions()
      for (const name of names) assert.equal(now[name], known[name] ?? now[name], `${name} has flapped`)
      known = now
    }

    const pathsBecome = (routers: string) =>
      waitFor(async () => (await racks.pathsTo(ADDRESS)) === routers, `paths by ${routers}`)
    const prints = (pattern: RegExp, ...words: string[]) =>
      waitFor(
        async () => pattern.test((await run([...METALLBCTL, ...words, '--kubeconfig', lab.kubeconfig])).stdout),
        `metallbctl ${words.join(' ')} to print ${pattern}`,
      )
    const hasEvent = (pattern: RegExp) =>
      waitFor(async () => {
        const about = '--field-selector=involvedObject.name=tor'
        return pattern.test((await lab.kubectl(['-n', NAMESPACE, 'get', 'events', about])).stdout)
      }, `the event ${pattern}`)

    test('each node has a session with both routers of its rack', async () => {
      await sessionsBecome(FIRST)
      await pathsBecome('a1,a2,b1,b2')
      await prints(/node1 .* to tor at 10\.1\.0\.1, tor at 10\.2\.0\.1\n/, 'explain', 'service', 'default/web')
      await hasEvent(/BGP session of node "node2" with 10\.4\.0\.1 established/)
    })

    test('a node without a default route is named', async () => {
      await prints(
        /node3.*\n.*has no IPv4 or IPv6 default route.*\n +Next +give node3 a default/,
        'diagnose',
        'peer',
        'tor',
      )
      await hasEvent(/Warning +noDefaultGateway .*node "node3"/)
    })

    test('a new node needs no edit', async () => {
      await racks.plugIn(3, 'b')
      await sessionsBecome(ALL)
      const { metadata } = await lab.kube.get(bgpPeers, { namespace: NAMESPACE, name: 'tor' })
      assert.equal(metadata.generation, 1)
      await prints(/^BGPPeer tor: no problem was found/, 'diagnose', 'peer', 'tor')
    })

    test('routes change, and only the session with a gateway that stays missing ends', async () => {
      const [one, two] = [lab.node(1).netns, lab.node(2).netns]
      await ip(one, ['route del default'])
      await ip(two, [`route replace default via ${gatewayAt('b1')}`])
      await prints(/^BGPPeer tor: no problem was found/, 'diagnose', 'peer', 'tor')
      await new Promise(resolve => setTimeout(resolve, 3000)) // the speaker looks at its routes once a second
      await ip(one, [
        `route add default via ${gatewayAt('a2')} metric 5`,
        `route add default via ${gatewayAt('a1')} metric 9`,
      ])
      await sessionsBecome(ALL.filter(name => name !== 'b2 node2'))
      await hasEvent(/node "node2" has 10\.3\.0\.1, and no longer 10\.4\.0\.1/)
      await ip(two, [`route replace default nexthop via ${gatewayAt('b2')} nexthop via ${gatewayAt('b1')}`])
      await sessionsBecome(ALL)
      await ip(one, [`route add default nexthop via ${gatewayAt('a1')} nexthop via ${gatewayAt('a2')}`])
    })

    test('an uplink is cut, and requests are lost only until BFD notices', async t => {
      await pathsBecome('a1,a2,b1,b2')
      await waitFor(async () => (await racks.bfdSessionsUp('a1')) === 1, 'BFD')
      const probe = new Probe(lab.client, `http://${ADDRESS}/`, 20, 900)
      t.after(() => probe.stop())
      const answered = (since: number) => waitFor(() => probe.responsesSince(since).length >= 100, '100 responses')
      await answered(0)
      await racks.setUplink('a1', 1, 'down')
      t.after(() => racks.setUplink('a1', 1, 'up'))
      const cutAt = Date.now()
      await pathsBecome('a2,b1,b2')
      await answered(Date.now() + 1000)
      const lost = probe.attempts.filter(({ sent, error }) => error !== undefined && sent >= cutAt)
      const lostMs = Math.round(Math.max(...lost.map(({ sent }) => sent)) - cutAt)
      t.diagnostic(
        `${lost.length} requests lost, the last ${lostMs} ms after the cut; detection time ${DETECTION_MS} ms`,
      )
      // The hold time is 90 s. The margin is for a busy machine.
      const losses = lost.map(({ sent, error }) => `${Math.round(sent - cutAt)} ms after the cut: ${error}`)
      assert.ok(lost.length > 0 && lostMs < 2 * DETECTION_MS, losses.join('\n'))
      await sessionsBecome(ALL.filter(name => name !== 'a1 node1'))
      await prints(
        /on node1, peer tor at 10\.1\.0\.1 is down/,
        'diagnose',
        'service',
        'default/web',
        '--passive',
        '--verbose',
      )
      await racks.setUplink('a1', 1, 'up')
      await sessionsBecome(ALL)
    })

    test('an override gives one node a router of its own', async () => {
      const node3 = { nodeSelectors: [{ matchLabels: { rack: 'old' } }], peerAddress: gatewayAt('b2') }
      const annotation = `metallb.io/node-overrides=${JSON.stringify([node3])}`
      await lab.kubectl(['label', 'node', 'node3', 'rack=old'])
      assert.equal((await lab.kubectl(['-n', NAMESPACE, 'annotate', 'bgppeer', 'tor', annotation])).stderr, '')
      delete known['b2 node3']
      await sessionsBecome(ALL.filter(name => name !== 'b1 node3'))
    })
  })

describe('link-local gateways', { skip }, () => {
  /** Two nodes without default routes. `neighbors` are lines for the router, which put each into the group `nodes`. */
  async function labWith(t: TestContext, mode: string, neighbors: (lab: Lab) => string[]) {
    const lab = await startLab({ name: 'racks-link-local', nodes: 2, uplinks: true })
    const config = `router bgp 64600
 bgp router-id 192.168.10.1
 no bgp ebgp-requires-policy
 neighbor nodes peer-group
 neighbor nodes remote-as 64512
 neighbor nodes capability extended-nexthop
 neighbor nodes bfd
 neighbor nodes bfd profile fast
 ${neighbors(lab).join('\n ')}
`
    const frr = new Frr({ netns: lab.router.netns, config, forwards: true, bfdIntervalMs: BFD_MS })
    const pods: FrrPod[] = []
    t.after(async () => {
      await Promise.all([frr.stop(), ...pods.map(pod => pod.stop())])
      await lab.close()
    })
    await prepareRouter(lab)
    await frr.start()
    for (const { netns } of lab.plan.nodes) await ip(netns, ['route del default', 'route del ::/0'])
    if (mode === 'frr') await switchToFrr(lab, pods)
    await serveWeb(lab, CONFIGURATION, ['web-1', 'web-2'])
    return lab
  }

  async function isServedBy(lab: Lab, ...links: string[]): Promise<void> {
    await eventually(async () => {
      const { stdout } = await lab.router.exec(['ip', 'route', 'show', ADDRESS])
      assert.deepEqual(stdout.match(/(?<=via inet6 fe80::\S+ dev )\S+/g)?.sort(), links)
    })
    assert.ok(await isAnswered(lab.client, `http://${ADDRESS}/`, 60_000))
    await eventually(async () => {
      const { stdout } = await run([...METALLBCTL, 'diagnose', 'peer', 'tor', '--kubeconfig', lab.kubeconfig])
      assert.match(stdout, /^BGPPeer tor: no problem was found/)
    })
  }

  for (const mode of ['native', 'frr'])
    test(`of an IPv4 route and of an IPv6 route, each on a link of its own, in ${mode} mode`, async t => {
      const lab = await labWith(t, mode, ({ plan }) =>
        plan.nodes.map(({ name }) => `neighbor ${name} interface peer-group nodes`),
      )
      const [one, two] = await Promise.all(['node1', 'node2'].map(name => linkLocalOn(lab.router, name)))
      await ip(lab.node(1).netns, [`route add 0.0.0.0/0 via inet6 ${one} dev uplink`])
      await ip(lab.node(2).netns, [`route add ::/0 via ${two} dev uplink`])
      await isServedBy(lab, 'node1', 'node2')
    })

  test('on a link with several nodes, in native mode', async t => {
    const lab = await labWith(t, 'native', ({ plan }) =>
      plan.nodes
        .map(linkLocalOf)
        .flatMap(address => [`neighbor ${address} peer-group nodes`, `neighbor ${address} interface eth0`]),
    )
    for (const { netns } of lab.plan.nodes) await ip(netns, [`route add ::/0 via ${linkLocalOf(lab.router)} dev eth0`])
    await isServedBy(lab, 'eth0', 'eth0')
  })
})

/** The lab has no frr-k8s: only its kinds, and the speaker's right to use them. */
const FRR_K8S = `${frrK8sCrds.map(crd => JSON.stringify(crd)).join('\n---\n')}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: frr-k8s }
rules: [{ apiGroups: [frrk8s.metallb.io], resources: ['*'], verbs: ['*'] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: frr-k8s }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: frr-k8s }
subjects: [{ kind: ServiceAccount, name: speaker, namespace: ${NAMESPACE} }]`

describe('one BGPPeer for two racks, in frr-k8s mode', { skip }, () => {
  test('the FRRConfiguration has a neighbor for each gateway, and a new one changes no other', async t => {
    const lab = await startLab({ name: 'racks-frr-k8s', nodes: 1 })
    t.after(() => lab.close())
    await lab.apply(FRR_K8S)
    await lab.restartSpeaker('node1', { METALLB_BGP_TYPE: 'frr-k8s' })
    await serveWeb(lab, CONFIGURATION, ['web-1'])
    const neighborsBecome = (...wanted: string[]) =>
      waitFor(
        async () => {
          const [written] = await lab.kube.list(frrConfigurations)
          const neighbors = written?.spec?.bgp?.routers?.[0]?.neighbors ?? []
          const found = neighbors.map(
            one => `${one.address ?? one.interface} ${one.toAdvertise?.allowed?.prefixes ?? ''}`,
          )
          return found.join() === wanted.join() && neighbors
        },
        `the neighbors ${wanted.join(', ')}`,
      )
    const [lan, six] = [`192.168.10.1 ${ADDRESS}/32`, 'fd00:192:168:10::1 ']
    const [first] = await neighborsBecome(lan, six)
    await ip(lab.node(1).netns, [
      'route add default via 192.168.10.3 metric 7',
      'route add ::/0 via fe80::1 dev eth0 metric 7',
    ])
    const [again] = await neighborsBecome(lan, `192.168.10.3 ${ADDRESS}/32`, `eth0 ${ADDRESS}/32`, six)
    assert.deepEqual(again, first)
  })
})
