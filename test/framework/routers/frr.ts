/** FRR in a network namespace, without systemd and without touching /etc/frr. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { must, waitFor } from '../../../src/lab/index.ts'
import { Daemons } from '../daemon.ts'
import { inRelease } from './frr-releases.ts'
import { OURS, type Router, type RouterConfig } from './router.ts'

export const BGPD = '/usr/lib/frr/bgpd'
const ZEBRA = '/usr/lib/frr/zebra'
const BFDD = '/usr/lib/frr/bfdd'
/** For `neighbor X bfd profile fast`. */
const fastProfile = (ms: number) =>
  `bfd\n profile fast\n  receive-interval ${ms}\n  transmit-interval ${ms}\n  detect-multiplier 3\n`

export interface FrrOptions {
  readonly netns: string
  /** The configuration of bgpd. */
  readonly config: string
  /** Also zebra, which puts routes into the kernel, and bfdd. */
  readonly forwards?: boolean
  /** The interval of the BFD profile `fast`, in milliseconds. Default: 50. */
  readonly bfdIntervalMs?: number
  /** Additional lines for zebra's configuration. */
  readonly zebra?: string
  /** The root directory of a release. Default: the installed FRR. */
  readonly root?: string
}

export interface FrrPath {
  readonly valid?: boolean
  readonly multipath?: boolean
  readonly peerId: string
  readonly path: string
  readonly metric?: number
  readonly nexthops: readonly { readonly ip: string }[]
}

export class Frr extends Daemons implements Router {
  readonly #config: string
  readonly #forwards: boolean
  readonly #bfd: string
  readonly #zebra: string
  readonly #root: string

  constructor({ netns, config, forwards = false, bfdIntervalMs = 50, zebra = '', root = '/' }: FrrOptions) {
    super(netns)
    this.#root = root
    this.#config = config
    this.#forwards = forwards
    this.#bfd = fastProfile(bfdIntervalMs)
    this.#zebra = `hostname router\n${zebra}\n`
  }

  /** Rejects if it does not answer in time. */
  async start(): Promise<void> {
    const { dir } = this
    writeFileSync(join(dir, 'bgpd.conf'), this.#config)
    writeFileSync(join(dir, 'zebra.conf'), this.#zebra)
    writeFileSync(join(dir, 'bfdd.conf'), this.#bfd)
    await must(['chown', '-R', 'frr:frr', dir]) // zebra does not keep running as root
    if (this.#forwards) {
      await this.#run(ZEBRA, 'zebra')
      const help = await this.output(inRelease(this.#root, [BFDD, '--help']))
      const controlSocket = help.includes('--bfdctl') ? ['--bfdctl', `${dir}/bfdd.sock`] : [] // FRR 10.3 has none
      await this.#run(BFDD, 'bfdd', ...controlSocket)
    }
    await this.#run(BGPD, 'bgpd', ...(this.#forwards ? [] : ['-Z', '-n']))
  }

  /** Requests all IPv4 routes again (RFC 2918). */
  refresh(): Promise<string> {
    return this.ask('clear bgp ipv4 unicast * soft in')
  }

  /**
   * A link that is set up is reported as down once more, until it has a carrier. A veth has that at once. If zebra
   * reads an unnumbered peer's advertisement before the report, bgpd loses the peer's address for good.
   */
  async setLinkUp(name: string): Promise<void> {
    const inRouter = (...command: string[]) => must(['ip', 'netns', 'exec', this.netns, ...command])
    await inRouter('nft', `add table ip6 early { chain c { type filter hook input priority 0; iif ${name} drop; }; }`)
    await inRouter('ip', 'link', 'set', name, 'up')
    await waitFor(async () => (await this.ask(`show interface ${name}`)).includes('protocol is up'), 'zebra to see it')
    await inRouter('nft', 'delete table ip6 early')
  }

  /** The output of vtysh for these commands. */
  ask(...commands: string[]): Promise<string> {
    const args = commands.flatMap(command => ['-c', command])
    return this.output(inRelease(this.#root, ['vtysh', '--vty_socket', this.dir, ...args]))
  }

  /** If bgpd is too busy, vtysh only prints a warning. In that case it is run again. */
  async json<T>(command: string): Promise<T> {
    for (let tries = 0; ; tries++) {
      const text = (await this.ask(`${command} json`)) || '{}'
      const start = text.search(/^[{[]/m)
      if (start >= 0) return JSON.parse(text.slice(start)) as T
      if (tries === 20) throw new Error(`vtysh: ${text}`)
    }
  }

  /** Paths by prefix. */
  async table(family: 'ipv4' | 'ipv6'): Promise<Record<string, FrrPath[]>> {
    const { routes = {} } = await this.json<{ routes?: Record<string, FrrPath[]> }>(`show bgp ${family} unicast`)
    return routes
  }

  async prefixes(family: 'ipv4' | 'ipv6'): Promise<string[]> {
    const entries = Object.entries(await this.table(family))
    return entries.filter(([, paths]) => paths.some(({ valid }) => valid)).map(([prefix]) => prefix)
  }

  /** The neighbors that have sent the prefix, sorted. */
  async peersOf(prefix: string): Promise<string[]> {
    const paths = (await this.table(prefix.includes(':') ? 'ipv6' : 'ipv4'))[prefix] ?? []
    return paths.map(({ peerId }) => peerId).sort()
  }

  async countBfdUp(): Promise<number> {
    return (await this.ask('show bfd peers')).match(/Status: up/g)?.length ?? 0
  }

  async #run(program: string, name: string, ...flags: string[]): Promise<void> {
    const { dir } = this
    const files = ['-f', `${dir}/${name}.conf`, '-i', `${dir}/${name}.pid`, '--vty_socket', dir, '-z', `${dir}/zserv`]
    this.spawn(inRelease(this.#root, [program, ...files, '-P', '0', ...flags]))
    await waitFor(async () => (await this.ask('show daemons')).includes(name), `${name} to answer`)
  }
}

/** A configuration with one neighbor and both families. */
export function frrRouter(router: RouterConfig, root?: string): Frr {
  const { netns, over, ourAsn, asn, password, gtsm, hops = 1, dials, extendedNextHop, bfd = false } = router
  const us = router.between?.us ?? OURS[over]
  const families = ['ipv4', 'ipv6'].map(
    family => ` address-family ${family} unicast\n  neighbor ${us} activate\n exit-address-family`,
  )
  const config = `router bgp ${asn}
 bgp router-id 10.20.0.2
 no bgp ebgp-requires-policy
 neighbor ${us} remote-as ${ourAsn}
${dials ? '' : ` neighbor ${us} passive`}
 neighbor ${us} timers connect 1
${bfd ? ` neighbor ${us} bfd\n neighbor ${us} bfd profile fast` : ''}
${password ? ` neighbor ${us} password ${password}` : ''}
${gtsm ? ` neighbor ${us} ttl-security hops ${hops}` : hops > 1 ? ` neighbor ${us} ebgp-multihop ${hops}` : ''}
${extendedNextHop ? ` neighbor ${us} capability extended-nexthop` : ''}
${families.join('\n')}
`
  return new Frr({ netns, config, forwards: bfd, root })
}
