/** `metallbctl test` passes healthy networks, fails broken ones at the right node, and leaves nothing behind. */
import assert from 'node:assert/strict'
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, describe, type TestContext, test } from 'node:test'
import { resultText } from '../../../src/apps/cli/failover-test/text.ts'
import type { Shown } from '../../../src/apps/cli/status/text.ts'
import { EXCLUDE_LABEL } from '../../../src/core/kubernetes/service.ts'
import type { TestResult } from '../../../src/inspect/failover-test/index.ts'
import type { Forecast } from '../../../src/inspect/status/index.ts'
import type { Host } from '../../../src/lab/index.ts'
import { dropFrames, setTable } from '../../framework/faults/network.ts'
import {
  addressesOf,
  apply,
  client,
  configure,
  dir,
  kubectl,
  metallbctl,
  NAMESPACE,
  node,
  owner,
  plan,
  reach,
  router,
} from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { applyComponent, install } from '../../framework/kubernetes/installation.ts'
import { sh, sysctl } from '../../framework/lab/commands.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { clientBehindRouter } from '../../framework/traffic/connections/router.ts'
import { noRequestFails } from '../../framework/traffic/requests.ts'
import { until } from '../../framework/until.ts'
import { fromPool, layer2Yaml, serviceYaml, webServers } from '../../framework/workloads/index.ts'
import { DUAL_STACK_POOLS, dualStackService, isRoutedTo, NODES, startDualStackRouter } from '../shared/dual-stack.ts'

const COMMAND = [process.execPath, 'bin/metallbctl.js', 'test']
const HEALTHY = { 'layer 2': [], IPv6: ['--ipv6'], BGP: ['--pool=bgp'] }

const NAMESPACES = `
apiVersion: v1
kind: Namespace
metadata: { name: restricted, labels: { pod-security.kubernetes.io/enforce: restricted } }
---
{ apiVersion: v1, kind: Namespace, metadata: { name: killed } }
---
{ apiVersion: v1, kind: Namespace, metadata: { name: small } }
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: quota, namespace: small }
spec: { hard: { services.loadbalancers: 0 } }
---`

const CLOSED_PORTS =
  'chain input { type filter hook input priority 0; meta l4proto { tcp, udp } th dport { 7946, 7947 } drop; }'

const objectsIn = (namespace: string) =>
  kubectl('get', 'jobs,services,pods,endpointslices', `--namespace=${namespace}`, '--output=name')

type Tested = TestResult & Pick<Shown, 'ifNodeDies'> & { code: number; failover: Forecast['services'] }

async function testFrom(t: TestContext, machine: Host, ...args: string[]): Promise<Tested> {
  const began = Date.now()
  const { code, stdout, stderr } = await machine.exec([...COMMAND, '--yes', '-n', 'restricted', '-o', 'json', ...args])
  const result = JSON.parse(stdout)
  assert.ok(result.verdict, stderr)
  t.diagnostic(`${stderr}${resultText(result, {})}after ${Date.now() - began} ms`)
  await until(async () => (await objectsIn('restricted')) === '', 'the objects to be gone')
  return { ...result, code }
}

const statusesOf = ({ nodes }: TestResult) => nodes.map(({ node, status }) => `${node} ${status}`).join(', ')

/** The command stops with one sentence, and has created nothing. */
async function refuses(machine: Host, args: readonly string[], exitCode: number, sentence: RegExp): Promise<void> {
  const { code, stderr } = await machine.exec([...COMMAND, '-n', 'restricted', ...args])
  assert.match(stderr.trimEnd().split('\n').at(-1)!, sentence)
  assert.equal(code, exitCode)
  assert.equal(await objectsIn('restricted'), '')
}

async function statusOfCluster(): Promise<Shown> {
  return JSON.parse((await metallbctl('status', '-o', 'json')).stdout)
}

async function setSpeakerPorts(names: readonly string[], state: 'open' | 'closed'): Promise<void> {
  for (const name of names) await setTable(node(name), 'speaker-ports', state === 'open' ? [] : [CLOSED_PORTS])
  // A node with closed ports still reaches open ones by TCP, so its own speaker misses nobody unless all are closed.
  const missing = names.length === NODES.length ? NODES.length : NODES.length - names.length
  await until(async () => {
    const unseen = (await statusOfCluster()).problems.filter(({ code }) => code === 'membersUnseen')
    return unseen.length === (state === 'open' ? 0 : missing)
  }, `the speakers to notice the ${state} ports`)
}

async function startUntilMoving(namespace: string): Promise<ChildProcess> {
  const child = client.start([...COMMAND, '--yes', '-n', namespace])
  let steps = ''
  child.stderr!.on('data', text => {
    steps += text
  })
  await until(() => steps.includes('to node2') || child.exitCode !== null, 'the first move')
  assert.equal(child.exitCode, null, steps)
  return child
}

function passesHealthyNetworks(keepsConnections: boolean): void {
  for (const [name, args] of Object.entries(HEALTHY))
    test(`it passes ${name}, while other Services keep their nodes and lose no request`, async t => {
      const [lan, bgp] = [await addressesOf('lan'), await addressesOf('bgp')]
      const announcer = await owner(lan[0]!)
      const summary = await noRequestFails([...lan, ...bgp], async () => {
        const result = await testFrom(t, client, ...args)
        assert.equal(statusesOf(result), 'node1 pass, node2 pass, node3 pass')
        assert.equal(result.code, 0)
        assert.equal(result.address.includes(':'), name === 'IPv6')
        const advertisement = name === 'BGP' ? 'BGPAdvertisement bgp' : 'L2Advertisement lan'
        assert.equal(result.verdict.summary, `Clients follow the address of ${advertisement} to all 3 tested nodes.`)
        assert.ok(result.nodes.every(({ reachesOtherPods }) => reachesOtherPods))
        const kept = result.nodes.map(({ move }) => move!.hasKeptConnection)
        assert.deepEqual(kept, Array(3).fill(keepsConnections))
      })
      t.diagnostic(summary)
      assert.match(summary, / 0 broke/)
      assert.equal(await owner(lan[0]!), announcer)
    })
}

let frr: Frr

before(async () => {
  await install('native')
  frr = await startDualStackRouter()
  await configure(DUAL_STACK_POOLS + layer2Yaml('single', '192.168.10.199/32', 'autoAssign: false'))
  await apply(NAMESPACES + webServers('web'))
  await kubectl('rollout', 'status', '--namespace=default', 'daemonset/web')
  await apply(dualStackService('lan', 'web', 'lan') + dualStackService('bgp', 'web', 'bgp'))
  await isRoutedTo(frr, 'bgp', NODES)
  for (const address of [...(await addressesOf('lan')), ...(await addressesOf('bgp'))]) await reach(address)
})
after(() => frr?.stop())

describe('without high availability', () => {
  // A later test sees that the objects are gone.
  test('a killed command leaves its objects, and a second run says so', async () => {
    const child = await startUntilMoving('killed')
    child.kill('SIGKILL')
    const { code, stderr } = await client.exec([...COMMAND, '--yes', '-n', 'killed'])
    assert.match(`${code} ${stderr}`, /^2 .*Job killed\/metallbctl-test exists: another test runs, or was killed/s)
    assert.match(await objectsIn('killed'), /service\/metallbctl-test\n/)
  })

  passesHealthyNetworks(false)

  test('Ctrl-C removes everything', async () => {
    const child = await startUntilMoving('restricted')
    child.kill('SIGINT')
    assert.deepEqual(await once(child, 'exit'), [2, null])
    assert.doesNotMatch(await objectsIn('restricted'), /service\/|pod\//)
    await until(async () => (await objectsIn('restricted')) === '', 'the objects to be gone')
  })

  test('it creates nothing without consent, on a node, with a full pool, or without a permission', async () => {
    await refuses(client, [], 2, /there is no terminal to ask on: add --yes$/)
    await refuses(node('node2'), ['--yes'], 2, /a test from node node2 proves nothing/)

    await apply(serviceYaml('holder', 'web', '', fromPool('single')))
    await addressesOf('holder')
    await refuses(client, ['--yes', '--pool=single'], 2, /the test gets no address: .*single.*exhausted/)

    const config = JSON.parse(await kubectl('config', 'view', '--raw', '--output=json'))
    config.users[0].user = { token: await kubectl('create', 'token', 'default', '--namespace=default') }
    const file = join(dir, 'powerless.kubeconfig')
    writeFileSync(file, JSON.stringify(config), { mode: 0o600 })
    const sentence = /the user needs permission to create jobs in namespace restricted$/
    await refuses(client, ['--yes', `--kubeconfig=${file}`], 4, sentence)
  })

  test('a missing namespace and a quota get one sentence', async () => {
    await refuses(client, ['--yes', '-n', 'absent'], 2, /^metallbctl test: there is no namespace absent: [^:]*$/)
    const sentence = /^metallbctl test: ResourceQuota small\/quota does not admit the test's Service: [^:]*$/
    await refuses(client, ['--yes', '-n', 'small'], 2, sentence)
    await until(async () => (await objectsIn('small')) === '', 'the Job to be gone')
  })

  test('it fails at a node that has no route to the Pods of the others', async t => {
    const others = plan.nodes.filter(({ name }) => name !== 'node2')
    const routes = others.map(({ podCidr, address }) => `${podCidr} via ${address}`)
    const change = (verb: string) => sh(node('node2'), routes.map(route => `ip route ${verb} ${route}`).join('; '))
    t.after(() => change('add'))
    await change('delete')
    const result = await testFrom(t, client)
    assert.equal(statusesOf(result), 'node1 pass, node2 fail, node3 pass')
    assert.match(result.nodes[1]!.problem!, /^the node does not reach the test's Pod on node1, node3 /)
    assert.deepEqual([result.nodes[1]!.hasServed, result.code], [true, 1])
  })

  for (const closed of [['node2'], NODES])
    test(`with the speakers' ports closed at ${closed}, it prints what status says`, async t => {
      t.after(() => kubectl('label', 'node', 'node1', `${EXCLUDE_LABEL}-`))
      t.after(() => setSpeakerPorts(closed, 'open'))
      await kubectl('label', 'node', 'node1', `${EXCLUDE_LABEL}=`)
      await setSpeakerPorts(closed, 'closed')
      const { code, stdout, stderr } = await client.exec([...COMMAND, '--yes', '-n', 'restricted', '-o', 'json'])
      t.diagnostic(stderr)
      assert.match(`${code} ${stderr}`, /^1 metallbctl test: the speakers do not all see each other/)
      assert.match(stderr, /The speaker on node1 does not see those on node2.*\n +Next: .*7946/)
      const ofStatus = (await statusOfCluster()).problems.filter(({ part }) => part === 'speakers')
      assert.deepEqual(JSON.parse(stdout).problems, ofStatus)
    })

  test('it fails at a standby node whose port does not reach the client', async t => {
    t.after(() => dropFrames(plan, []))
    await dropFrames(plan, [
      ['node2', 'client'],
      ['client', 'node2'],
    ])
    const result = await testFrom(t, client)
    assert.equal(statusesOf(result), 'node1 pass, node2 fail, node3 pass')
    assert.equal(result.code, 1)
    assert.notEqual(result.nodes[1]!.diagnosis!.verdict.status, 'pass')
  })

  test('it fails at the second node behind a router that ignores gratuitous ARP', async t => {
    const behind = await clientBehindRouter(plan)
    t.after(() => sysctl(router, 'net.ipv4.conf.eth0.drop_gratuitous_arp=0'))
    await sysctl(router, 'net.ipv4.conf.eth0.drop_gratuitous_arp=1')
    await sh(router, 'ip neighbor flush dev eth0')
    const result = await testFrom(t, behind, 'node1', 'node2')
    assert.deepEqual([result.nodes[0]!.hasServed, result.nodes[1]!.status, result.code], [true, 'fail', 1])
    assert.deepEqual(result.leftOut, [{ nodes: ['node3'], reason: 'other nodes were named' }])
  })

  test('it says that this machine may have no route, if no node answers', async t => {
    const behind = await clientBehindRouter(plan)
    t.after(() => sh(behind, 'ip route delete unreachable 192.168.10.192/26'))
    await sh(behind, 'ip route add unreachable 192.168.10.192/26')
    const { code, verdict, nodes } = await testFrom(t, behind, 'node1', 'node2')
    assert.equal(nodes.filter(({ diagnosis }) => diagnosis).length, 1)
    assert.match(`${code} ${verdict.summary}`, /^2 No node answered, so this machine may have no route/)
  })

  test('it fails at the node whose routes the router rejects', async t => {
    const filter = `neighbor ${node('node3').address} route-map reject in`
    const inFamily = ['configure terminal', 'router bgp 64513', 'address-family ipv4 unicast']
    t.after(() => frr.ask(...inFamily, `no ${filter}`))
    await frr.ask('configure terminal', 'route-map reject deny 10')
    await frr.ask(...inFamily, filter)
    const result = await testFrom(t, client, '--pool=bgp')
    assert.equal(statusesOf(result), 'node1 pass, node2 pass, node3 fail')
    assert.equal(result.code, 1)
  })
})

describe('with high availability', () => {
  before(async () => {
    // The speakers' new Pods get the pull secret of their ServiceAccount.
    await kubectl('patch', 'serviceaccount', 'speaker', '--patch', '{ "imagePullSecrets": [{ "name": "login" }] }')
    await applyComponent('high-availability')
    await isRoutedTo(frr, 'bgp', NODES)
  })

  passesHealthyNetworks(true)

  test("it runs in MetalLB's namespace if the speakers have a pull secret", async t => {
    const config = JSON.parse(await kubectl('config', 'view', '--raw', '--output=json'))
    config.contexts[0].context.namespace = 'small'
    const file = join(dir, 'small.kubeconfig')
    writeFileSync(file, JSON.stringify(config), { mode: 0o600 })
    const { code, stdout, stderr } = await client.exec([...COMMAND, '--yes', `--kubeconfig=${file}`, 'node1', 'node2'])
    t.diagnostic(stderr + stdout)
    assert.match(stderr, new RegExp(`in namespace ${NAMESPACE}, which has the speakers' pull secret`))
    assert.match(stdout, /^Clients follow the address .*\n\nIf a node dies: \d Services lose new connections /m)
    assert.equal(code, 0)
  })

  test('it fails at the node whose port filters source addresses', async t => {
    const lan = { netns: plan.switch }
    t.after(() => sh(lan, 'nft delete table bridge guard'))
    const allowed = `${node('node2').address}, 192.168.10.200-192.168.10.250, 10.244.0.0/16, 203.0.113.0/24`
    const chain = `type filter hook prerouting priority 0; iifname node2 ip saddr != { ${allowed} } drop`
    await sh(lan, `nft 'table bridge guard { chain c { ${chain}; }; }'`)
    const result = await testFrom(t, client)
    assert.equal(statusesOf(result), 'node1 pass, node2 fail, node3 pass')
    assert.match(result.nodes[1]!.problem!, /^the open connection broke in the move from node1/)
    assert.equal(result.code, 1)
  })
})

test("Kubernetes removes a killed command's objects by itself", async () => {
  await until(async () => (await objectsIn('killed')) === '', 'the objects to be gone')
})

test('its forecast is that of status, and does not count its own Service', async t => {
  const { failover, ifNodeDies } = await testFrom(t, client, 'node1', 'node2')
  assert.deepEqual(
    failover.map(({ id }) => id).filter(id => id !== 'default/holder'),
    ['default/bgp', 'default/lan'],
  )
  assert.equal(ifNodeDies, (await statusOfCluster()).ifNodeDies)
})

test('status names a node that is cut off, while Kubernetes still shows it as ready', async t => {
  t.after(() => faults.repairAll())
  await faults.inject('link-down', 'node3')
  const began = Date.now()
  const { code, stdout } = await metallbctl('status')
  t.diagnostic(`${stdout}after ${Date.now() - began} ms`)
  assert.match(stdout, /^✗ Speakers +2\/3 ready$/m)
  assert.match(stdout, /^✗ The speaker on node3 is silent: the others do not hear it/m)
  assert.equal(code, 1)
})
