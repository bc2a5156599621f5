/** The return path in a cluster with an asymmetric path. It runs from the image, with the settings and rights of deploy/return-path. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, before, describe, test } from 'node:test'
import { parse } from 'yaml'
import { nodes } from '../../src/api/index.ts'
import { type Host, type Lab, nodeCommand, run, startLab, waitFor } from '../../src/lab/index.ts'
import { BIRD, Bird } from '../interop/bird.ts'
import { whyNotInstalled } from '../skip.ts'
import { type Container, startPod } from './container.ts'
import { podYaml } from './harness.ts'
import { whyNoImages } from './image-root.ts'
import { SNAPSHOT } from './return-path-node.ts'
import { addSecondNetwork, enableFirewall, sh } from './second-network.ts'
import type { PodSpec } from './workload.ts'

const POD: PodSpec = parse(readFileSync('deploy/return-path/return-path.yaml', 'utf8')).spec.template.spec
const NODES = ['node1', 'node2']
/** The only endpoint is on node2. node1 announces `cluster` at first. */
const SERVICES = {
  cluster: ['172.16.0.200', 'fd00:16::200'],
  local: ['172.16.0.201', 'fd00:16::201'],
  routed: ['172.16.9.1'],
}
const ALL = Object.values(SERVICES).flat()

const resource = (kind: string, name: string, spec: string): string => `
apiVersion: metallb.io/${kind === 'BGPPeer' ? 'v1beta2' : 'v1beta1'}
kind: ${kind}
metadata: { name: ${name}, namespace: metallb-system }
spec: { ${spec} }
---`

const announce = (pool: string, node: string): string =>
  resource(
    'L2Advertisement',
    pool,
    `ipAddressPools: [${pool}], nodeSelectors: [{ matchLabels: { kubernetes.io/hostname: ${node} } }]`,
  )

const serviceWithPool = ([name, ips]: [string, string[]]): string => `
${resource('IPAddressPool', name, `addresses: ${JSON.stringify(ips.map(ip => `${ip}-${ip}`))}`)}
apiVersion: v1
kind: Service
metadata: { name: ${name}, annotations: { metallb.io/address-pool: ${name} } }
spec:
  type: LoadBalancer
  selector: { app: web }
  ports: [{ port: 80, targetPort: 8080 }]
  ipFamilyPolicy: ${ips.length === 2 ? 'RequireDualStack' : 'SingleStack'}
  externalTrafficPolicy: ${name === 'local' ? 'Local' : 'Cluster'}
---`

const daemonPod = (node: string): string => `
apiVersion: v1
kind: Pod
metadata: { name: return-path-${node}, namespace: metallb-system }
spec: { nodeName: ${node}, hostNetwork: true, containers: [{ name: return-path, image: metallb-ts/speaker }] }
---`

const MANIFEST = [
  podYaml('web', 'web', 'node2'),
  podYaml('other', 'other', 'node1'),
  ...Object.entries(SERVICES).map(serviceWithPool),
  announce('cluster', 'node1'),
  announce('local', 'node2'),
  resource('BGPPeer', 'edge', 'myASN: 64512, peerASN: 64513, peerAddress: 172.16.0.1'),
  resource('BGPAdvertisement', 'routed', 'ipAddressPools: [routed]'),
  ...NODES.map(daemonPod),
].join('')

const BIRD_CONFIG = `router id 172.16.0.1;
protocol device {}
protocol kernel { ipv4 { export all; }; }
protocol bgp { local as 64513; neighbor range 172.16.0.0/24 as 64512; ipv4 { import all; export none; }; }
`

describe('an asymmetric path', { skip: whyNoImages() ?? whyNotInstalled(BIRD) }, () => {
  let lab: Lab
  let outside: Host
  let bird: Bird
  let original: string[]
  const daemons = new Map<string, Container>()

  before(async () => {
    lab = await startLab({ name: 'return-path', nodes: 2 })
    const second = await addSecondNetwork(lab)
    outside = second.outside
    bird = new Bird({ netns: second.edge.netns, config: BIRD_CONFIG })
    await bird.start()
    await lab.apply(readFileSync('deploy/return-path/rbac.yaml', 'utf8'))
    await lab.apply(MANIFEST)
  })
  after(async () => {
    await stopAll()
    await bird?.stop()
    await lab?.close()
  })

  async function start(node: string): Promise<void> {
    daemons.set(node, await startPod(lab, { name: `return-path-${node}`, host: lab.node(node), spec: POD }))
    await daemons.get(node)!.ready()
  }
  const stopAll = () => Promise.all([...daemons.values()].map(daemon => daemon.stop()))
  const snapshots = () => Promise.all(NODES.map(node => sh(lab.node(node), SNAPSHOT)))

  async function get(ip: string, from = outside): Promise<string> {
    const url = `http://${ip.includes(':') ? `[${ip}]` : ip}`
    return (await from.exec(['curl', '-sg', '--noproxy', '*', '--connect-timeout', '1.5', '--max-time', '10', url]))
      .stdout
  }
  const reach = (ips: readonly string[], from = outside) =>
    Promise.all(
      ips.map(ip => waitFor(async () => (await get(ip, from)) || undefined, `an answer of ${ip} at ${from.name}`)),
    )
  const assertUnreachable = async () => assert.equal((await Promise.all(ALL.map(ip => get(ip)))).join(''), '')

  async function diagnose(): Promise<string> {
    const args = ['diagnose', 'service', 'default/cluster', '--client', outside.address, '--kubeconfig', lab.kubeconfig]
    return (await run([process.execPath, 'bin/metallbctl.js', ...args], { timeoutMs: 100_000 })).stdout.replace(
      /\s+/g,
      ' ',
    )
  }

  test('works until the default gateway has a stateful firewall', async () => {
    await reach(ALL)
    await enableFirewall(lab)
    await assertUnreachable()
  })

  test('diagnose names it, and the return path as the remedy', async () => {
    const finding = /asymmetric on node1: .* arrive on eth1, and replies leave by eth0.*enable the return path/
    await waitFor(async () => finding.test(await diagnose()), 'diagnose to name the asymmetric path')
  })

  test('with the return path, both families and both policies work, by layer 2 and by BGP', async () => {
    await waitFor(
      async () => (await Promise.all(NODES.map(node => sh(lab.node(node), 'ip addr show tentative')))).join('') === '',
      'link-local addresses',
    )
    original = await snapshots()
    for (const node of NODES) await start(node)
    const clients = (await reach(ALL)).map(answer => /client=(\S+)/.exec(answer)?.[1])
    assert.deepEqual(clients.slice(0, 4), ['192.168.10.11', 'fd00:192:168:10::11', '172.16.1.2', 'fd00:16:1::2'])
    await waitFor(
      () => daemons.get('node1')!.log.includes('172.16.0.1 on eth1 (ipv4, from BGP peer)'),
      'the peer as next hop',
    )
    await waitFor(async () => (await diagnose()).includes('accepted and forwarded'), 'diagnose to pass the node')
  })

  test('nodes and Pods still reach the Services', async () => {
    for (const from of [lab.node(1), lab.node(2), lab.pod('other')])
      for (const answer of await reach(ALL, from)) assert.match(answer, /pod=web/)
  })

  test('replies from an address of the node still take the default route', async () => {
    const curl = ['curl', '--noproxy', '*', '--connect-timeout', '1', 'http://172.16.0.11:7946']
    const TIMED_OUT = 28
    assert.equal((await outside.exec(curl)).code, TIMED_OUT)
  })

  test('a wrong annotation is an event of the Node', async () => {
    const body = { metadata: { annotations: { 'metallb.io/return-path-gateways': '172.17.0.1' } } }
    await lab.kube.patch(nodes, { name: 'node1' }, { type: 'merge', body })
    const events = async () => (await lab.kubectl(['get', 'events'])).stdout
    await waitFor(async () => /ReturnPathProblem.*"172.17.0.1" is in no subnet/.test(await events()), 'the event')
  })

  test('after a restart', async () => {
    assert.equal(await daemons.get('node1')!.stop(), 0)
    await start('node1')
    await reach(ALL)
  })

  test('after kill -9, without a process and with the next one', async () => {
    daemons.get('node1')!.signal('SIGKILL')
    await daemons.get('node1')!.ended
    await reach(ALL)
    await start('node1')
    await reach(ALL)
  })

  test('after a change of the owner', async () => {
    await lab.apply(announce('cluster', 'node2'))
    const isFromNode2 = (answer: string) => /client=(10.244.2.1|fd00:10:244:2::1)\s/.test(answer)
    await waitFor(async () => (await reach(SERVICES.cluster)).every(isFromNode2), 'answers through node2')
  })

  test('after its removal, rules, routes and ruleset are as before, and so is the fault', async () => {
    assert.deepEqual(await stopAll(), [0, 0])
    assert.deepEqual(await snapshots(), original)
    await assertUnreachable()
  })

  test('it refuses to start if another program uses its mark bits', async () => {
    await sh(lab.node(1), `nft 'add table ip vpn; add chain ip vpn marks; add rule ip vpn marks meta mark set 0x8'`)
    const flags = [
      '--node-name=node1',
      '--pod-name=return-path-node1',
      '--namespace=metallb-system',
      `--kubeconfig=${lab.dir}/speaker.kubeconfig`,
    ]
    const { code, stdout } = await lab
      .node(1)
      .exec(nodeCommand('metallb', ['return-path', ...flags]), { timeoutMs: 100_000 })
    assert.equal(code, 1)
    assert.match(stdout, /nftables chain ip vpn marks uses the mark bits 0x8: choose another --mark-mask/)
  })
})
