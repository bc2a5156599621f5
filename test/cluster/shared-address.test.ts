/** The guide's two applications see their clients' addresses through one address, by layer 2 and by BGP. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, before, describe, test } from 'node:test'
import { Probe, SERVICE_RANGE } from '../../src/lab/index.ts'
import { eventually } from '../framework/eventually.ts'
import {
  addressesOf,
  apply,
  client,
  configure,
  kubectl,
  metallbctl,
  node,
  plan,
  shell,
} from '../framework/kubernetes/cluster.ts'
import { install, startRouter } from '../framework/kubernetes/installation.ts'
import { needs, releaseAt } from '../framework/kubernetes/setup/releases.ts'
import { BGP_GUIDE } from '../framework/routers/bgp-router.ts'
import type { Frr } from '../framework/routers/frr.ts'
import { answersAlone } from '../framework/traffic/load.ts'
import { until } from '../framework/until.ts'
import { WEB_CONTAINER, webServers, workloadYaml } from '../framework/workloads/index.ts'

const RELEASE = releaseAt('6a136a20')
const GUIDE = readFileSync('docs/guide/shared-address.md', 'utf8')
const [EXAMPLE = '', AFFINITY = ''] = [...GUIDE.matchAll(/```(?:yaml|sh)\n(.*?)```/gs)].map(([, text]) => text!)
const ON_LINK = SERVICE_RANGE.split(/[-/]/)[0]!
const ROUTED = '203.0.113.1'

/** It speaks HTTP, and serves for a moment after its Pod is deleted. */
const MAIL_SERVER = workloadYaml('Deployment', 'mail', {
  nodeSelector: { 'kubernetes.io/hostname': 'node3' },
  terminationGracePeriodSeconds: 8,
  containers: [
    {
      ...WEB_CONTAINER,
      name: 'mail',
      command: ['httpd', '-f', '-p', '2525', '-h', '/www'],
      resources: { requests: { cpu: '200m' } },
    },
  ],
})

const inDefault = (...args: string[]) => kubectl(...args, '--namespace=default')

function routed(service: string): string {
  return `${service.replace('name: ', 'name: routed-')}  loadBalancerIP: ${ROUTED}\n`
}

async function rollMailTo(name: string | null): Promise<void> {
  const patch = { spec: { template: { spec: { nodeSelector: { 'kubernetes.io/hostname': name } } } } }
  await inDefault('patch', 'deployment/mail', `--patch=${JSON.stringify(patch)}`)
  await inDefault('rollout', 'status', 'deployment/mail')
  await until(async () => !(await inDefault('get', 'pods', '-l=app=mail', '-o=name')).includes('\n'), 'one Pod')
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

  test("with the guide's Pod affinity both see their clients", async () => {
    await shell(AFFINITY)
    await rollMailTo(null)
    assert.equal(await outageMsDuring([80, 25]), 0)
    for (const command of [['status'], ['diagnose', 'service', 'default/routed-web']]) {
      const { code, stdout } = await metallbctl(...command)
      assert.equal(code, 0, stdout)
    }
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

  test('with the controller of 0.2.0 the first Service keeps the address', needs(RELEASE), async () => {
    await kubectl('set', 'image', 'deployment/controller', `*=metallb-ts/controller:${RELEASE.commit}`)
    await until(async () => /<pending>/.test(await inDefault('get', 'service/mail')), 'mail to lose the address')
    await isRoutedTo('node1', 'node2')
    assert.deepEqual(await addressesOf('web'), [ON_LINK])
  })
})
