/** The return path beside kube-proxy, in a cluster with an asymmetric path. */
import assert from 'node:assert/strict'
import { text } from 'node:stream/consumers'
import { after, before, describe, test } from 'node:test'
import type { Host } from '../../../src/lab/index.ts'
import {
  apply,
  configure,
  get,
  kubectl,
  metallbctl,
  node,
  plan,
  podOn,
  podsOf,
  reach,
  rolledOut,
} from '../../framework/kubernetes/cluster.ts'
import { install } from '../../framework/kubernetes/installation.ts'
import { signalOn } from '../../framework/kubernetes/machine.ts'
import { sh } from '../../framework/lab/commands.ts'
import { Bird } from '../../framework/routers/bird.ts'
import { buildBirdConfig } from '../../framework/routers/bird-config.ts'
import { urlOf } from '../../framework/traffic/url.ts'
import { until } from '../../framework/until.ts'
import { fromPool, peerYaml, poolYaml, resourceYaml, serviceYaml, webServers } from '../../framework/workloads/index.ts'
import { addSecondNetwork, enableFirewall, removeSecondNetwork } from './second-network.ts'

/** Prints everything that the return path may change. kube-proxy writes its own tables at any time. */
const SNAPSHOT =
  'for v in -4 -6; do ip $v rule; ip $v route show table all; done; ip neigh show nud permanent; nft list tables'
const NODES = plan.nodes.map(({ name }) => node(name))
/** The only endpoint is on node2. node1 announces `cluster` at first. */
const SERVICES = {
  cluster: ['172.16.0.200', 'fd00:16::200'],
  local: ['172.16.0.201', 'fd00:16::201'],
  routed: ['172.16.9.1'],
}
const CILIUM_RULE = '-m mark --mark 0xa00/0xfffffeff -j ACCEPT'
const ALL = Object.values(SERVICES).flat()

const announce = (pool: string, node: string): string =>
  resourceYaml(
    'L2Advertisement',
    pool,
    `ipAddressPools: [${pool}], nodeSelectors: [{ matchLabels: { kubernetes.io/hostname: ${node} } }]`,
  )

function serviceWithPool([name, ips]: [string, string[]]): string {
  const spec = {
    ipFamilyPolicy: ips.length === 2 ? 'RequireDualStack' : 'SingleStack',
    externalTrafficPolicy: name === 'local' ? 'Local' : 'Cluster',
  }
  const ranges = ips.map(ip => `${ip}-${ip}`)
  return poolYaml(name, ranges) + serviceYaml(name, 'web', spec, fromPool(name))
}

const MANIFEST = [
  webServers('web', { 'kubernetes.io/hostname': 'node2' }),
  webServers('other', { 'kubernetes.io/hostname': 'node1' }),
  ...Object.entries(SERVICES).map(serviceWithPool),
  announce('cluster', 'node1'),
  announce('local', 'node2'),
  peerYaml('edge', '172.16.0.1'),
  resourceYaml('BGPAdvertisement', 'routed', 'ipAddressPools: [routed]'),
].join('')

const BIRD_CONFIG = buildBirdConfig({
  routerId: '172.16.0.1',
  forwards: ['ipv4'],
  multipath: false,
  sessions: [{ name: 'nodes', local: 'as 64513', neighbor: 'range 172.16.0.0/24 as 64512' }],
})

describe('an asymmetric path', () => {
  let outside: Host
  let bird: Bird
  let original: string[]

  before(async () => {
    const second = await addSecondNetwork(plan)
    outside = second.outside
    bird = new Bird({ netns: second.edge.netns, config: BIRD_CONFIG })
    await bird.start()
    await install('native')
    await configure(MANIFEST)
  })
  after(async () => {
    await bird?.stop()
    await removeSecondNetwork(plan)
  })

  const snapshots = () => Promise.all(NODES.map(host => sh(host, SNAPSHOT)))
  const reachAll = (from = outside) => Promise.all(ALL.map(ip => reach(ip, from)))
  const assertUnreachable = async () => assert.equal((await Promise.all(ALL.map(ip => get(ip, outside)))).join(''), '')
  const logOfNode1 = async () => kubectl('logs', await podOn('node1', 'return-path'))

  async function diagnose(): Promise<string> {
    const { stdout } = await metallbctl(
      'diagnose',
      'service',
      'default/cluster',
      '--client',
      outside.address,
      '--verbose',
    )
    return stdout.replace(/\s+/g, ' ')
  }

  test('works until the default gateway has a stateful firewall', async () => {
    await reachAll()
    await enableFirewall(plan)
    await assertUnreachable()
  })

  test('diagnose names it, and the return path as the remedy', async () => {
    const finding = /^(?=.*enable the return path).*asymmetric on node1: .* on eth1, and replies leave by eth0/
    await until(async () => finding.test(await diagnose()), 'diagnose to name the asymmetric path')
  })

  test("with the return path, beside Cilium's rule, both families and policies work, by layer 2 and BGP", async () => {
    await sh(NODES[0]!, `iptables-nft -t raw -A OUTPUT ${CILIUM_RULE}`)
    original = await snapshots()
    await kubectl('apply', '-k', 'deploy/return-path')
    await rolledOut()
    const clients = (await reachAll()).map(answer => /client=(\S+)/.exec(answer)?.[1])
    assert.deepEqual(clients.slice(0, 4), ['192.168.10.11', 'fd00:192:168:10::11', '172.16.1.2', 'fd00:16:1::2'])
    await until(async () => (await logOfNode1()).includes('172.16.0.1 on eth1 (ipv4, from BGP peer)'), 'the next hop')
    await until(async () => (await diagnose()).includes('are forwarded to an endpoint'), 'diagnose to pass the node')
  })

  test('nodes and Pods still reach the Services', async () => {
    for (const host of NODES) await reachAll(host)
    for (const ip of ALL) {
      const wget = ['wget', '-qO-', urlOf(ip)]
      assert.match(await kubectl('exec', '--namespace=default', 'daemonset/other', '--', ...wget), /node=node2/)
    }
  })

  test('replies from an address of the node still take the default route', async () => {
    const TIMED_OUT = 28
    assert.equal((await outside.exec(['curl', '--connect-timeout', '1', 'http://172.16.0.11:7946'])).code, TIMED_OUT)
  })

  test('a wrong annotation is an event of the Node', async () => {
    await kubectl('annotate', 'node', 'node1', 'metallb.io/return-path-gateways=172.17.0.1')
    const events = () => kubectl('get', 'events', '--namespace=default')
    await until(async () => /ReturnPathProblem.*"172.17.0.1" is in no subnet/.test(await events()), 'the event')
    await kubectl('annotate', 'node', 'node1', 'metallb.io/return-path-gateways-')
  })

  test('a rolling restart does not remove the rules', async () => {
    const monitors = NODES.map(host => host.start(['ip', 'monitor', 'rule']))
    const changes = Promise.all(monitors.map(({ stdout }) => text(stdout!)))
    await kubectl('rollout', 'restart', 'daemonset/return-path')
    await rolledOut()
    await reachAll()
    for (const monitor of monitors) monitor.kill()
    // A removal deletes the rule that shows the mask too. Those of routers, at 91, the successor may replace.
    assert.doesNotMatch((await changes).join(), /Deleted 90:/)
  })

  const containerOnNode1 = async () =>
    (await podsOf('return-path')).find(({ spec }) => spec?.nodeName === 'node1')?.status?.containerStatuses?.[0]

  test('after kill -9, at once and with the next process', async () => {
    await signalOn('node1', /metallb\.js return-path/, 'SIGKILL')
    await reachAll()
    await until(async () => (await containerOnNode1())?.restartCount === 1, 'the next process')
    await rolledOut()
    await reachAll()
  })

  test('after a change of the owner', async () => {
    await apply(announce('cluster', 'node2'))
    const isFromNode2 = async (ip: string) => /client=(10.244.2.1|fd00:10:244:2::1)$/.test(await reach(ip, outside))
    for (const ip of SERVICES.cluster) await until(() => isFromNode2(ip), 'answers through node2')
  })

  test('after its removal, rules, routes and tables are as before, and so is the fault', async () => {
    await kubectl('delete', '-k', 'deploy/return-path')
    await until(async () => (await podsOf('return-path')).length === 0, 'its Pods to end')
    assert.deepEqual(await snapshots(), original)
    await assertUnreachable()
  })

  test('it refuses to start if another program uses its mark bits', async t => {
    await sh(NODES[0]!, `nft 'add table ip vpn; add chain ip vpn marks; add rule ip vpn marks meta mark set 0x8'`)
    t.after(() => sh(NODES[0]!, 'nft delete table ip vpn'))
    await kubectl('apply', '-k', 'deploy/return-path')
    assert.equal(await until(async () => (await containerOnNode1())?.lastState?.terminated?.exitCode, 'its end'), 1)
    const refusal = /nftables chain ip vpn marks uses the mark bits 0x8: choose another --mark-mask/
    await until(async () => refusal.test(await logOfNode1()), 'the reason in its log')
  })
})
