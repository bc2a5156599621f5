/** Pools with IPv4 and IPv6 for layer 2 and for BGP, and a router that has a session with BFD to each node. */
import { SERVICE_RANGE, SERVICE_RANGE6 } from '../../../src/lab/index.ts'
import { addressesOf, client, node, owner, plan, router } from '../../framework/kubernetes/cluster.ts'
import { startRouter } from '../../framework/kubernetes/installation.ts'
import { sysctl } from '../../framework/lab/commands.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { until } from '../../framework/until.ts'
import { bgpYaml, fromPool, layer2Yaml, peerYaml, resourceYaml, serviceYaml } from '../../framework/workloads/index.ts'

/** Long enough for a busy machine. */
const BFD_MS = 400

export const NODES = plan.nodes.map(({ name }) => name)

export const DUAL_STACK_POOLS = [
  layer2Yaml('lan', [SERVICE_RANGE, SERVICE_RANGE6]),
  bgpYaml('bgp', ['203.0.113.0/24', '2001:db8:113::/120'], 'autoAssign: false'),
  resourceYaml('BFDProfile', 'fast', { receiveInterval: BFD_MS, transmitInterval: BFD_MS, detectMultiplier: 3 }),
  peerYaml('tor', router.address, 'holdTime: 9s, password: secret, dualStackAddressFamily: true, bfdProfile: fast'),
].join('')

export function dualStackService(name: string, app: string, pool: 'lan' | 'bgp', policy = 'Cluster'): string {
  return serviceYaml(name, app, `ipFamilyPolicy: RequireDualStack, externalTrafficPolicy: ${policy}`, fromPool(pool))
}

/** With so many, each of three nodes has an address. */
export const ON_LAN = ['lan-1', 'lan-2', 'lan-3', 'lan-4', 'lan-5', 'lan-6']

/** Waits until the node announces one of `ON_LAN`, and returns its name. */
export function serviceOn(nodeName: string): Promise<string> {
  return until(async () => {
    for (const name of ON_LAN) if ((await owner((await addressesOf(name))[0]!)) === nodeName) return name
  }, `an address on ${nodeName}`)
}

export async function startDualStackRouter(): Promise<Frr> {
  const neighbors = plan.nodes.map(({ address }) => `  neighbor ${address} activate\n`).join('')
  await sysctl(router, 'net.ipv6.fib_multipath_hash_policy=1')
  // Client and nodes share a link, so the router would redirect the client to one of the nodes.
  await sysctl(client, 'net.ipv6.conf.eth0.accept_redirects=0')
  return startRouter(` address-family ipv6 unicast\n${neighbors}  maximum-paths 16\n exit-address-family\n`)
}

/**
 * Waits until the router has routes to both addresses of the Service from exactly these nodes, and BFD is up with all
 * nodes.
 */
export async function isRoutedTo(frr: Frr, service: string, nodeNames: readonly string[]): Promise<void> {
  const [ipv4, ipv6] = await addressesOf(service)
  const wanted = nodeNames.map(name => node(name).address).sort()
  const hasPaths = async (prefix: string) => (await frr.peersOf(prefix)).join() === wanted.join()
  const hasRoutes = async () => (await hasPaths(`${ipv4}/32`)) && (await hasPaths(`${ipv6}/128`))
  await until(hasRoutes, `routes to ${service} from ${nodeNames.join(', ')}`)
  await until(async () => (await frr.countBfdUp()) === plan.nodes.length, 'BFD to be up')
}
