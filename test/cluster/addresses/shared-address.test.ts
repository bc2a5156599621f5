/** The guide's two applications see their clients' addresses through one address, by layer 2 and by BGP. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, before, describe, test } from 'node:test'
import { stringify } from 'yaml'
import { Probe, SERVICE_RANGE } from '../../../src/lab/index.ts'
import { eventually } from '../../framework/eventually.ts'
import {
  addressesOf,
  apply,
  client,
  configure,
  kubectl,
  metallbctl,
  node,
  plan,
  reach,
  rolledOut,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import { commandsOf, install, startRouter } from '../../framework/kubernetes/installation.ts'
import { BGP_GUIDE } from '../../framework/routers/bgp-router.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { answersAlone } from '../../framework/traffic/load.ts'
import { until } from '../../framework/until.ts'
import { layer2Yaml, WEB_CONTAINER, webServers, workloadYaml } from '../../framework/workloads/index.ts'

const GUIDE = 'docs/guide/shared-address.md'
const [EXAMPLE = '', WORKLOADS = ''] = readFileSync(GUIDE, 'utf8').match(/(?<=```yaml\n).*?(?=```)/gs) ?? []
const ON_LINK = SERVICE_RANGE.split(/[-/]/)[0]!
const ROUTED = '203.0.113.1'

/** The fields of a container that stands in for the guide's image. Like that, it ends at once on SIGTERM. */
function serverOn(port: string): object {
  return {
    image: WEB_CONTAINER.image,
    command: ['sh', '-c', `trap exit TERM; httpd -f -p ${port} -h /www & wait`],
    resources: { requests: { cpu: '200m' } },
  }
}

function withTestServers(workloads: string): string {
  return workloads.replaceAll(/( +)image: .*\n +args: \[--port=(\d+)\]/g, (_, indent, port) =>
    stringify(serverOn(port)).replaceAll(/^/gm, indent),
  )
}

const MAIL_SERVER = workloadYaml('Deployment', 'mail', {
  nodeSelector: { 'kubernetes.io/hostname': 'node3' },
  containers: [{ name: 'mail', ...serverOn('2525') }],
})

const inDefault = (...args: string[]) => kubectl(...args, '--namespace=default')

function routed(service: string): string {
  return `${service.replace('name: ', 'name: routed-')}  loadBalancerIP: ${ROUTED}\n`
}

const GAME = '192.168.10.230'

function gameService(protocol: 'TCP' | 'UDP', key: string, externalTrafficPolicy: string): string {
  const annotations = { 'metallb.io/allow-shared-ip': key, 'metallb.io/address-pool': 'games' }
  const ports = [{ port: 80, protocol, targetPort: 8080 }]
  return stringify({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: `game-${protocol.toLowerCase()}`, namespace: 'default', annotations },
    spec: { type: 'LoadBalancer', externalTrafficPolicy, selector: { app: 'web' }, ports },
  })
}

async function hasEvent(service: string, reason: string): Promise<void> {
  const selector = `--field-selector=reason=${reason},involvedObject.name=${service}`
  await eventually(async () => assert.match(await inDefault('get', 'events', selector), /Warning/))
}

/** Waits until both applications have only Pods of their present templates. */
async function serversRolledOut(): Promise<void> {
  for (const workload of ['daemonset/web', 'deployment/mail']) await inDefault('rollout', 'status', workload)
  const deletions = () => inDefault('get', 'pods', '-o=jsonpath={.items[*].metadata.deletionTimestamp}')
  await until(async () => (await deletions()) === '', 'the old Pods to end')
}

async function updateWeb(): Promise<void> {
  await shell(commandsOf(GUIDE, 'See that it works').at(-1)!)
  await serversRolledOut()
}

async function rollMailTo(name: string): Promise<void> {
  const patch = { spec: { template: { spec: { nodeSelector: { 'kubernetes.io/hostname': name } } } } }
  await inDefault('patch', 'deployment/mail', `--patch=${JSON.stringify(patch)}`)
  await serversRolledOut()
}

/** Returns the longest time for which requests to one address and port failed. Each answer must show the client. */
async function outageMsDuring(ports: readonly number[], change = async () => {}): Promise<number> {
  const probes = [ON_LINK, ROUTED].flatMap(ip =>
    ports.map(port => new Probe(client, `http://${ip}:${port}/`, 100, 5000)),
  )
  const flowing = (since: number) =>
    until(() => probes.every(probe => probe.responsesSince(since).length >= 10), 'every port to answer')
  try {
    await flowing(0)
    await change()
    await flowing(Date.now())
  } finally {
    await Promise.all(probes.map(probe => probe.stop()))
  }
  for (const { body } of probes.flatMap(probe => probe.responsesSince(0)))
    assert.ok(body.includes(`:${plan.client.address}]`), body)
  const failures = probes.map(({ attempts }) => attempts.filter(({ error }) => error !== undefined).length)
  return 100 * Math.max(...failures)
}

describe('Local Services with different Pods on one address', () => {
  let frr: Frr

  async function isRoutedTo(...names: string[]): Promise<void> {
    const hops = () => frr.peersOf(`${ROUTED}/32`)
    const wanted = names.map(name => node(name).address).join()
    await until(async () => (await hops()).join() === wanted, `routes from ${names}`)
  }

  before(async () => {
    await install('native')
    frr = await startRouter()
    const [pool, advertisement, web, mail] = EXAMPLE.replace('192.0.2.10', ON_LINK).split('---\n')
    await configure([pool, advertisement, BGP_GUIDE].join('---\n'))
    await kubectl('patch', 'ipaddresspool/bgp', '--type=merge', '--patch={"spec": {"autoAssign": false}}')
    await kubectl('annotate', 'ipaddresspool/bgp', 'metallb.io/share-local-services=true')
    await kubectl('label', 'nodes', 'node1', 'node2', 'web=yes')
    await apply([web, routed(web!), webServers('web', { web: 'yes' }) + MAIL_SERVER].join('---\n'))
    const created = Date.now()
    await isRoutedTo('node1', 'node2')
    await until(() => Date.now() > created + 1000, 'a later creation time')
    await apply([mail, routed(mail!)].join('---\n'))
  })
  after(() => frr?.stop())

  test('without a common node the older Service is served, the other is warned, and status fails', async () => {
    assert.deepEqual([await addressesOf('mail'), await addressesOf('routed-mail')], [[ON_LINK], [ROUTED]])
    await eventually(async () => {
      const events = await inDefault('get', 'events', '--field-selector=reason=noCommonNode,type=Warning')
      for (const name of ['mail', 'routed-mail']) assert.match(events, new RegExp(`service/${name} .*Pod affinity`))
    })
    await isRoutedTo('node1', 'node2')
    assert.equal(await outageMsDuring([80]), 0)
    const { code, stdout } = await metallbctl('status')
    assert.equal(code, 1, stdout)
    assert.match(stdout, /Pod\s+affinity/)
    assert.match((await metallbctl('explain', 'service', 'default/mail')).stdout, /cannot serve Service default\/web/)
  })

  test("with the guide's DaemonSet and Deployment both see their clients", async () => {
    await apply(withTestServers(WORKLOADS))
    await serversRolledOut()
    assert.equal(await outageMsDuring([80, 25]), 0)
    for (const command of [['status'], ['diagnose', 'service', 'default/routed-web']]) {
      const { code, stdout } = await metallbctl(...command)
      assert.equal(code, 0, stdout)
    }
  })

  test("an update of the guide's DaemonSet fails no request", async () => {
    assert.equal(await outageMsDuring([80, 25], updateWeb), 0)
  })

  test('both see their clients while a rolling update moves one to another node', async t => {
    const from = await inDefault('get', 'pods', '-l=app=mail', '-o=jsonpath={.items[0].spec.nodeName}')
    const to = from === 'node1' ? 'node2' : 'node1'
    await isRoutedTo(from)
    const outageMs = await outageMsDuring([80, 25], () => rollMailTo(to))
    t.diagnostic(`requests failed for ${outageMs} ms`)
    assert.ok(outageMs <= 200, 'only requests that are under way when the address moves may fail')
    await isRoutedTo(to)
    await answersAlone(to, ON_LINK)
  })

  test("with a DaemonSet's default strategy an update fails requests, as the guide warns", async t => {
    await inDefault('patch', 'daemonset/web', '--patch={"spec": {"updateStrategy": null}}')
    const outageMs = await outageMsDuring([80, 25], updateWeb)
    t.diagnostic(`requests failed for ${outageMs} ms`)
    assert.ok(outageMs > 0)
  })

  test('TCP and UDP keep their address when both get policy Local, and a new key across a restart', async () => {
    await configure(layer2Yaml('games', `${GAME}/31`, 'autoAssign: false'))
    await apply(gameService('TCP', 'old', 'Cluster'))
    assert.deepEqual(await addressesOf('game-tcp'), [GAME])
    await apply(gameService('UDP', 'old', 'Cluster'))
    assert.deepEqual(await addressesOf('game-udp'), [GAME])

    await apply(gameService('UDP', 'old', 'Local'))
    await hasEvent('game-udp', 'WaitingToShare')
    await apply(gameService('TCP', 'old', 'Local'))
    assert.deepEqual(await addressesOf('game-udp'), [GAME])

    await apply(gameService('TCP', 'new', 'Local'))
    await until(async () => /<pending>/.test(await inDefault('get', 'service/game-udp')), 'game-udp to wait')
    await kubectl('delete', 'pods', '--selector=component=controller')
    await apply(gameService('UDP', 'new', 'Local'))
    await rolledOut()
    assert.deepEqual([await addressesOf('game-tcp'), await addressesOf('game-udp')], [[GAME], [GAME]])
  })

  test('ipMode Proxy is reset, and kube-proxy forwards the address', async () => {
    const patch = { status: { loadBalancer: { ingress: [{ ip: GAME, ipMode: 'Proxy' }] } } }
    await inDefault('patch', 'service/game-tcp', '--subresource=status', `--patch=${JSON.stringify(patch)}`)
    await hasEvent('game-tcp', 'IPModeReset')
    const mode = () => inDefault('get', 'service/game-tcp', '-o=jsonpath={.status.loadBalancer.ingress[0].ipMode}')
    await until(async () => (await mode()) === 'VIP', 'ipMode VIP')
    await reach(GAME)
  })
})
