/** BIRD on the router. Each installation has sessions of its own, on a port of its own. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { must } from '../../src/lab/index.ts'
import { Daemons } from '../framework/daemon.ts'
import { dir, plan, router } from '../framework/kubernetes/cluster.ts'
import { sysctl } from '../framework/lab/commands.ts'
import { prepareRouter } from '../framework/routers/bgp-router.ts'
import { type BirdSession, buildBirdConfig } from '../framework/routers/bird-config.ts'
import { INSTALLATIONS, type Installation } from './results.ts'
import { ASN, bgpPortOf } from './workload.ts'

/** ECMP by addresses and ports. Policy 1 would reuse the client's own hash, which changes at a retransmission. */
const HASH_BY_FLOW = ['ipv4', 'ipv6'].flatMap(family => [
  `net.${family}.fib_multipath_hash_fields=0x37`,
  `net.${family}.fib_multipath_hash_policy=3`,
])

function configuration(): string {
  const sessions = INSTALLATIONS.flatMap(installation =>
    plan.nodes.map(
      ({ name, address }): BirdSession => ({
        name: `${installation}_${name}`,
        local: `${router.address} port ${bgpPortOf(installation)} as ${ASN.router}`,
        neighbor: `${address} port ${bgpPortOf(installation)} as ${ASN.nodes}`,
        families: ['ipv4', 'ipv6'],
        maxErrorWaitSeconds: 1,
        options: ['debug { states, routes }'],
      }),
    ),
  )
  const logFile = `${dir}/router.log`
  return buildBirdConfig({ routerId: router.address, logFile, forwards: ['ipv4', 'ipv6'], sessions })
}

export class Router extends Daemons {
  constructor() {
    super(router.netns)
  }

  async start(): Promise<void> {
    await prepareRouter({ router })
    await sysctl(router, ...HASH_BY_FLOW)
    for (const family of ['-4', '-6']) await this.output(['ip', family, 'route', 'flush', 'proto', 'bird'])
    const file = join(this.dir, 'bird.conf')
    writeFileSync(file, configuration())
    await must(['bird', '-p', '-c', file])
    // A real router does not share its CPU with the nodes.
    this.spawn(['nice', '-n', '-15', 'bird', '-f', '-c', file, '-s', join(this.dir, 'bird.ctl')])
  }

  /** The installations that have a session on every node. */
  async connectedInstallations(): Promise<Installation[]> {
    const protocols = await must(['birdc', '-s', join(this.dir, 'bird.ctl'), 'show', 'protocols'])
    const isUp = (session: string) => new RegExp(`^${session} .*Established`, 'm').test(protocols)
    return INSTALLATIONS.filter(installation => plan.nodes.every(({ name }) => isUp(`${installation}_${name}`)))
  }

  /** Those of the addresses that are not routed to every node. */
  async lacksRoutes(addresses: readonly string[]): Promise<string[]> {
    const text = await must(['ip', '-n', this.netns, '-json', 'route', 'show', 'table', 'all', 'proto', 'bird'])
    const routes: { dst: string; nexthops?: unknown[] }[] = JSON.parse(text)
    const complete = routes.filter(({ nexthops }) => (nexthops?.length ?? 1) === plan.nodes.length)
    return addresses.filter(address => !complete.some(({ dst }) => dst === address))
  }
}
