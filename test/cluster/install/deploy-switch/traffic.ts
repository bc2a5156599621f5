/** The Services of a row, and what their client and the router see while MetalLB is replaced. */
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { text } from 'node:stream/consumers'
import type { TestContext } from 'node:test'
import { SERVICE_RANGE } from '../../../../src/lab/index.ts'
import { addressesOf, apply, kubectl, owner, plan, reach } from '../../../framework/kubernetes/cluster.ts'
import { CONNECT_INTERVAL_MS, NewConnections } from '../../../framework/traffic/new-connections.ts'
import { until } from '../../../framework/until.ts'
import {
  layer2Yaml,
  PROTECTED,
  peerYaml,
  poolYaml,
  resourceYaml,
  serviceYaml,
  webServers,
} from '../../../framework/workloads/index.ts'
import { keepsRoute } from '../../shared/route-watch.ts'
import { ArpHistory } from './arp-history.ts'
import type { Upstream } from './upstream.ts'

const ROUTED = '203.0.113.1'
/** The label of a Service that gets no traffic, because a switch may take its address. */
export const MAY_LOSE = 'may-lose'
const BY_LAYER_2 = ['one', 'two', 'three']

/**
 * Upstream's speakers hand no address over, so a connection can break at the moment when its address or its route
 * moves. An address that nobody serves until a Pod is ready would lose several seconds.
 */
const MAX_LOST_MS = 1000
/** Twice the time that a new Pod of frr-k8s takes to send its routes. */
const MAX_WITHOUT_ROUTE_MS = 50_000
/** Web servers on a busy machine answer late. */
const RESPONSE_TIMEOUT_MS = 15_000

export async function serve(upstream: Upstream): Promise<void> {
  await upstream.configure(
    layer2Yaml('lan', SERVICE_RANGE) +
      // Upstream ignores the label, and it must hinder neither the switch nor the way back.
      poolYaml('routed', `${ROUTED}/32`, 'autoAssign: false', PROTECTED) +
      resourceYaml('BGPAdvertisement', 'routed', 'ipAddressPools: [routed]') +
      peerYaml('router', plan.router.address, 'password: secret'),
  )
  const services = BY_LAYER_2.map(name => serviceYaml(name, 'web')).join('')
  await apply(webServers('web') + services + serviceYaml('routed', 'web', `loadBalancerIP: ${ROUTED}`))
  await kubectl('rollout', 'status', '--namespace=default', 'daemonset/web')
}

/** kubectl's arguments for the Services that must keep their addresses. */
const KEPT = ['services', '--namespace=default', '--field-selector=spec.type=LoadBalancer', `--selector=!${MAY_LOSE}`]

/**
 * Makes the change. Fails if it changes an address, takes the route of both nodes at once, or fails the client.
 * With `losesOnlyAtMoves`, a layer 2 connection may fail only if it is open while its address moves.
 */
export async function underTraffic(
  t: TestContext,
  what: string,
  change: () => Promise<unknown>,
  { mayLoseRoute = false, losesOnlyAtMoves = false } = {},
): Promise<void> {
  const names = (await kubectl('get', ...KEPT, '--output=jsonpath={.items[*].metadata.name}')).split(' ')
  const before = (await Promise.all(names.map(addressesOf))).flat()
  await areServed(before)
  const start = Date.now()
  const format = '--output=jsonpath={.metadata.name} {.status.loadBalancer.ingress[*].ip}{"\\n"}'
  const watch = spawn('kubectl', ['get', ...KEPT, '--watch', format])
  const history = text(watch.stdout)
  const arp = new ArpHistory()
  const traffic = new NewConnections(before, RESPONSE_TIMEOUT_MS)
  const lost = () => before.map(ip => traffic.unanswered.filter(({ address }) => address === ip))
  try {
    if (mayLoseRoute) await change()
    await keepsRoute(ROUTED, mayLoseRoute ? async () => {} : change)
    await areServed(before)
    const end = Date.now()
    await until(() => traffic.knownUntil > end, 'the last connections to end')
  } finally {
    traffic.stop()
    arp.stop()
    watch.kill()
    const counts = lost().map(({ length }, index) => `${names[index]} ${length}`)
    const seconds = Math.round((Date.now() - start) / 1000)
    t.diagnostic(`${what}: ${seconds} s, ${traffic.opened} connections, of which failed: ${counts.join(', ')}`)
  }
  const seen = (await history).trim().split('\n')
  assert.deepEqual(new Set(seen), new Set(names.map((name, index) => `${name} ${before[index]}`)))
  for (const [index, failures] of lost().entries()) {
    const details = failures.map(({ outcome, sentAt }) => `${outcome} at ${new Date(sentAt).toISOString()}`)
    const message = `connections to ${names[index]}: ${details.join(', ')}`
    const isRouted = before[index] === ROUTED
    const limit = isRouted && mayLoseRoute ? MAX_WITHOUT_ROUTE_MS : MAX_LOST_MS
    assert.ok(failures.length * CONNECT_INTERVAL_MS <= limit, message)
    if (isRouted || !losesOnlyAtMoves) continue
    for (const { address, outcome, sentAt, endedAt } of failures)
      assert.ok(outcome === 'broken' && arp.hasMoved(address, sentAt, endedAt), message)
  }
}

/** The client remembers a node's MAC address, so only a new ARP request shows that a speaker still answers. */
async function areServed(all: readonly string[]): Promise<void> {
  const byLayer2 = all.filter(address => address !== ROUTED)
  await Promise.all(byLayer2.map(address => until(() => owner(address), `a node to answer ARP for ${address}`)))
  await Promise.all(all.map(address => reach(address)))
}

/** Shows that the webhook and the controller work, and that the speakers follow them. */
export async function servesNewService(upstream: Upstream): Promise<void> {
  const address = '192.168.10.190'
  await upstream.configure(layer2Yaml('new', `${address}/32`, 'autoAssign: false'))
  await apply(serviceYaml('new', 'web', `loadBalancerIP: ${address}`))
  assert.deepEqual(await addressesOf('new'), [address])
  await until(() => owner(address), `a node to answer ARP for ${address}`)
  await kubectl('delete', '--namespace=default', 'service/new')
  await upstream.kubectl('delete', 'l2advertisement/new', 'ipaddresspool/new')
}
