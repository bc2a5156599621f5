/** A rollout stops at the first speaker that cannot load its configuration, and the only route is never withdrawn. */

import assert from 'node:assert/strict'
import { after, before, describe, type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { LEAVING_MS } from '../../../src/control/speaker/announce/recent-changes.ts'
import {
  addressesOf,
  apply,
  configure,
  kubectl,
  metallbctl,
  owner,
  plan,
  podsOf,
  reach,
  rolledOut,
} from '../../framework/kubernetes/cluster.ts'
import { speakerLog } from '../../framework/kubernetes/daemons.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { install, startRouter } from '../../framework/kubernetes/installation.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { noRequestFails } from '../../framework/traffic/requests.ts'
import { until } from '../../framework/until.ts'
import { passwordYaml, peerYaml, serviceYaml, webServers } from '../../framework/workloads/index.ts'
import { DUAL_STACK_POOLS, dualStackService, NODES, ON_LAN } from '../shared/dual-stack.ts'

const SECRET = passwordYaml('second-password', 'secret')

/** The same router, at its IPv6 address. */
const SECOND_PEER = peerYaml('second', plan.router.address6, 'passwordSecret: { name: second-password }')

const SECOND_SESSIONS = plan.nodes.map(
  ({ address6 }) => ` neighbor ${address6} remote-as 64512
 neighbor ${address6} password secret
 address-family ipv6 unicast
  neighbor ${address6} activate
 exit-address-family
`,
)

const patch = (object: string, spec: object) =>
  kubectl('patch', object, '--type=merge', `--patch=${JSON.stringify({ spec })}`)

/** Restarts the DaemonSet. Returns the node of the new speaker, once the configuration is all that keeps it unready. */
async function rolloutStops(cause: RegExp): Promise<string> {
  const old = (await podsOf('speaker')).map(({ metadata }) => metadata.name)
  await kubectl('rollout', 'restart', 'daemonset/speaker')
  const { metadata, spec } = await until(
    async () =>
      (await podsOf('speaker')).find(
        ({ metadata, status }) => !old.includes(metadata.name) && status?.phase === 'Running',
      ),
    'a new speaker',
  )
  const isVerdict = (line: string) => line.includes('"readyz"') && !/waiting|not been loaded/.test(line)
  assert.match(
    await until(async () => (await kubectl('logs', metadata.name)).split('\n').find(isVerdict), 'a probe'),
    cause,
  )
  return spec!.nodeName!
}

async function readyNodes(): Promise<string[]> {
  const ready = (await podsOf('speaker')).filter(({ status }) =>
    status?.conditions?.some(one => one.type === 'Ready' && one.status === 'True'),
  )
  return ready.map(({ spec }) => spec!.nodeName!).sort()
}

async function commandsName(cause: RegExp, node: string): Promise<void> {
  for (const command of [
    ['status'],
    ['diagnose', 'node', node, '--verbose'],
    ['diagnose', 'service', 'default/routed', '--verbose'],
  ]) {
    const { stdout } = await metallbctl(...command)
    assert.match(stdout, cause)
  }
}

const allBut = (name: string) => NODES.filter(other => other !== name)

describe('faults that MetalLB must not spread', () => {
  let frr: Frr
  let routed: string
  let onLan: string[]
  /** The first peer gets the IPv4 route, and the second one the IPv6 route. */
  const hasRoutesFrom = (family: 'ipv4' | 'ipv6', names: readonly string[]) =>
    until(
      async () => {
        const peers = Object.values(await frr.table(family)).flatMap(paths => paths.map(({ peerId }) => peerId))
        const sending = plan.nodes.filter(({ address, address6 }) =>
          peers.includes(family === 'ipv4' ? address : address6),
        )
        return sending.map(({ name }) => name).join() === names.join()
      },
      `${family} routes from ${names.join(', ')}`,
    )

  before(async () => {
    await install('native') // waits for speakers that are ready without any configuration
    frr = await startRouter(SECOND_SESSIONS.join(''))
    await configure(DUAL_STACK_POOLS + SECRET + SECOND_PEER + webServers('web'))
    // A busy machine would end sessions with BFD.
    await patch('bgppeer/tor', { bfdProfile: null, holdTime: '30s' })
    await apply(dualStackService('routed', 'web', 'bgp') + ON_LAN.map(name => serviceYaml(name, 'web')).join(''))
    routed = (await addressesOf('routed'))[0]!
    onLan = (await Promise.all(ON_LAN.map(addressesOf))).flat()
    for (const family of ['ipv4', 'ipv6'] as const) await hasRoutesFrom(family, NODES)
    for (const address of [routed, ...onLan]) await reach(address)
  })
  after(() => frr?.stop())

  test("without a peer's Secret the rollout stops, and only the new speaker lacks only that session", async t => {
    const summary = await noRequestFails([routed], async () => {
      await kubectl('delete', 'secret/second-password')
      const stopped = await rolloutStops(/not ready.*second-password|second-password.*not ready/)
      await hasRoutesFrom('ipv4', NODES)
      await commandsName(/second-password/, stopped)
      await hasRoutesFrom('ipv6', allBut(stopped))
      assert.deepEqual(await readyNodes(), allBut(stopped))
      await apply(SECRET)
      await rolledOut()
      await hasRoutesFrom('ipv6', NODES)
    })
    t.diagnostic(summary)
  })

  const nextHopsOf = (address: string) => frr.peersOf(`${address}/32`)
  const others = plan.nodes.filter(({ name }) => name !== 'node3')

  /** Creates a Service with policy Local, and deletes its Pod on node3 while the other nodes have no session. */
  async function servesFromTerminatingPod(t: TestContext, name: string): Promise<string> {
    const shutdown = others.map(({ address }) => `neighbor ${address} shutdown`)
    const configureRouter = (lines: string[]) => frr.ask('configure terminal', 'router bgp 64513', ...lines)
    await apply(webServers(name) + dualStackService(name, name, 'bgp', 'Local'))
    t.after(() => kubectl('delete', '--namespace=default', `service/${name}`, `daemonset/${name}`))
    const address = (await addressesOf(name))[0]!
    await until(async () => (await nextHopsOf(address)).length === NODES.length, 'a route from each node')
    await configureRouter(shutdown)
    await hasRoutesFrom('ipv4', ['node3'])
    await reach(address)
    const summary = await noRequestFails([address], async () => {
      // As process 1, the web server ignores SIGTERM and serves until the end of the grace period.
      const pod = ['pod', '--namespace=default', `--selector=app=${name}`, '--field-selector=spec.nodeName=node3']
      await kubectl('delete', ...pod, '--grace-period=60', '--wait=false')
      await sleep(2 * LEAVING_MS)
    }).finally(() => configureRouter(shutdown.map(line => `no ${line}`)))
    t.diagnostic(summary)
    return address
  }

  test('the only node with a session keeps its route to a terminating Pod', async t => {
    const address = await servesFromTerminatingPod(t, 'local')
    const ready = others.map(one => one.address).join()
    await until(async () => (await nextHopsOf(address)).join() === ready, 'routes only to the ready Pods')
  })

  test('without memberlist, a node keeps its route to a terminating Pod', async t => {
    await kubectl('set', 'env', 'daemonset/speaker', 'METALLB_ML_BIND_ADDR-')
    t.after(async () => {
      await kubectl('rollout', 'undo', 'daemonset/speaker')
      await rolledOut()
    })
    await rolledOut()
    await servesFromTerminatingPod(t, 'no-memberlist')
  })

  test('the only node with a peer keeps its route when its kube-proxy stops', async t => {
    await kubectl('delete', 'bgppeer/second')
    await patch('bgppeer/tor', { nodeSelectors: [{ matchLabels: { 'kubernetes.io/hostname': 'node3' } }] })
    await hasRoutesFrom('ipv4', ['node3'])
    t.after(() => faults.repair('kube-proxy-stopped', 'node3'))
    const summary = await noRequestFails([routed], async () => {
      await faults.inject('kube-proxy-stopped', 'node3')
      await until(() => speakerLog('node3').some(line => line.includes('nodeNotForwarding')), 'the check to fail')
    })
    t.diagnostic(summary)
    await patch('bgppeer/tor', { nodeSelectors: null })
    await hasRoutesFrom('ipv4', allBut('node3'))
  })

  test('with an invalid pool the rollout stops, and the other speakers answer for all addresses', async () => {
    await kubectl('delete', 'validatingwebhookconfiguration/metallb-webhook-configuration')
    await patch('ipaddresspool/bgp', { addresses: ['mistyped'] })
    const stopped = await rolloutStops(/mistyped/)
    await commandsName(/mistyped/, stopped)
    for (const address of onLan) assert.ok(allBut(stopped).includes((await owner(address)) ?? ''), address)
    await hasRoutesFrom('ipv4', allBut(stopped))
    assert.deepEqual(await readyNodes(), allBut(stopped))
  })
})
