/**
 * Two racks in a lab, each with two routers that run FRR. The lab's router is their spine.
 *
 *   client ── spine ─┬─ a1 10.1.0.1 ─┬─ node1         A node has a link to both routers of its rack, up1 and up2.
 *                    ├─ a2 10.2.0.1 ─┘                Each ends on a bridge, so that a router does not see it
 *                    ├─ b1 10.3.0.1 ─┬─ node2, node3  lose its carrier.
 *                    └─ b2 10.4.0.1 ─┘
 */
import type { Lab } from '../../../src/lab/index.ts'
import { ip } from '../../../src/lab/network/network.ts'
import { sysctl } from '../../framework/lab/commands.ts'
import { BFD_MS, prepareRouter } from '../../framework/routers/bgp-router.ts'
import { Frr } from '../../framework/routers/frr.ts'

export const ROUTERS = ['a1', 'a2', 'b1', 'b2'] as const
export type RouterName = (typeof ROUTERS)[number]
/** In no network of the nodes, so that replies take their default routes. */
const CLIENT = '198.51.100.7'

const numberOf = (router: RouterName) => ROUTERS.indexOf(router) + 1
export const gatewayAt = (router: RouterName) => `10.${numberOf(router)}.0.1`

const MULTIPATH = ` no bgp ebgp-requires-policy
 bgp bestpath as-path multipath-relax`

/** It names no node. */
const routerConfig = (n: number) => `router bgp ${64600 + n}
 bgp router-id 10.${n}.0.1
${MULTIPATH}
 neighbor nodes peer-group
 neighbor nodes remote-as 64512
 neighbor nodes bfd
 neighbor nodes bfd profile fast
 bgp listen range 10.${n}.0.0/24 peer-group nodes
 neighbor 10.${n}.1.1 remote-as 64600
 neighbor 10.${n}.1.1 timers connect 1
`

const spineNeighbor = (n: number) => ` neighbor 10.${n}.1.2 remote-as external
 neighbor 10.${n}.1.2 route-map nothing out`

const SPINE = `route-map nothing deny 1
router bgp 64600
 bgp router-id 192.168.10.1
${MULTIPATH}
${ROUTERS.map(numberOf).map(spineNeighbor).join('\n')}
`

export class Racks {
  readonly #lab: Lab
  readonly #routers = new Map<string, Frr>()

  constructor(lab: Lab) {
    this.#lab = lab
  }

  /** The nodes lose their default routes, and have no uplinks yet. */
  async start(): Promise<void> {
    const { client, router: spine, plan } = this.#lab
    await prepareRouter(this.#lab)
    await this.#settings(spine.netns)
    await ip(client.netns, [
      `addr add ${CLIENT}/32 dev lo`,
      `route add 203.0.113.0/24 via ${spine.address} src ${CLIENT}`,
    ])
    await ip(spine.netns, [`route add ${CLIENT} via ${client.address}`])
    for (const { netns } of plan.nodes) {
      await ip(netns, ['route del default', 'route del ::/0'])
      await this.#settings(netns)
    }
    for (const name of ROUTERS) await this.#addRouter(name)
    this.#routers.set('spine', new Frr({ netns: spine.netns, config: SPINE, forwards: true }))
    await Promise.all([...this.#routers.values()].map(router => router.start()))
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#routers.values()].map(router => router.stop()))
  }

  /** Gives the node its two uplinks, and one default route over both. */
  async plugIn(node: number, rack: 'a' | 'b'): Promise<void> {
    const { netns } = this.#lab.node(node)
    const routers = [`${rack}1`, `${rack}2`] as const
    for (const [index, name] of routers.entries()) {
      const [link, port] = [`up${index + 1}`, `node${node}`]
      await ip(this.#lab.netns(name), [
        `link add ${port} type veth peer name ${link} netns ${netns}`,
        `link set ${port} master rack up`,
      ])
      await ip(netns, [`addr add 10.${numberOf(name)}.0.${10 + node}/24 dev ${link}`, `link set ${link} up`])
    }
    await ip(netns, [`route add default ${routers.map(name => `nexthop via ${gatewayAt(name)}`).join(' ')}`])
  }

  setUplink(router: RouterName, node: number, state: 'up' | 'down'): Promise<void> {
    return ip(this.#lab.netns(router), [`link set node${node} ${state}`])
  }

  /** The established sessions as `a1 node1`, each with the node's TCP port, which a new session would not have. */
  async sessions(): Promise<Record<string, number>> {
    type Neighbors = Record<string, { bgpState: string; peerGroup?: string; portForeign: number }>
    const found = ROUTERS.map(async name =>
      Object.entries(await this.#routers.get(name)!.json<Neighbors>('show bgp neighbors'))
        .filter(([, { bgpState, peerGroup }]) => bgpState === 'Established' && peerGroup === 'nodes')
        .map(([address, { portForeign }]) => [`${name} node${Number(address.split('.')[3]) - 10}`, portForeign]),
    )
    return Object.fromEntries((await Promise.all(found)).flat())
  }

  async bfdSessionsUp(router: RouterName): Promise<number> {
    const peers = await this.#routers.get(router)!.json<{ status: string }[]>('show bfd peers')
    return peers.filter(({ status }) => status === 'up').length
  }

  /** The routers by which the spine forwards to the address. */
  async pathsTo(address: string): Promise<string> {
    const { stdout } = await this.#lab.router.exec(['ip', 'route', 'show', address])
    return ROUTERS.filter(name => stdout.includes(`dev ${name} `)).join()
  }

  async #addRouter(name: RouterName): Promise<void> {
    const [netns, n] = [this.#lab.netns(name), numberOf(name)]
    await ip(undefined, [`netns add ${netns}`])
    await this.#settings(netns)
    await ip(this.#lab.router.netns, [
      `link add ${name} type veth peer name spine netns ${netns}`,
      `addr add 10.${n}.1.1/30 dev ${name}`,
      `link set ${name} up`,
    ])
    await ip(netns, [
      'link set lo up',
      `link add rack address 02:00:00:00:01:0${n} up type bridge forward_delay 0`,
      // Another host in the rack, which keeps the carrier of the bridge.
      'link add other up type veth peer name other-end',
      'link set other master rack',
      'link set other-end up',
      `addr add ${gatewayAt(name)}/24 dev rack`,
      `addr add 10.${n}.1.2/30 dev spine`,
      'link set spine up',
      `route add default via 10.${n}.1.1`,
    ])
    this.#routers.set(name, new Frr({ netns, config: routerConfig(n), forwards: true, bfdIntervalMs: BFD_MS }))
  }

  #settings(netns: string): Promise<void> {
    const all = ['rp_filter=0', 'ignore_routes_with_linkdown=1'].map(setting => `conf.all.${setting}`)
    const settings = ['ip_forward=1', 'fib_multipath_hash_policy=1', 'conf.default.rp_filter=0', ...all]
    return sysctl({ netns }, ...settings.map(setting => `net.ipv4.${setting}`))
  }
}
