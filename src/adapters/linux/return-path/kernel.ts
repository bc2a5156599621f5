import { isDeepStrictEqual } from 'node:util'
import type { Address } from '../../../core/ip/index.ts'
import {
  comparedBits,
  type DefaultRoute,
  type ForeignUse,
  type NetworkState,
  type Reservation,
  type ReturnPaths,
  type Sender,
} from '../../../core/return-path/index.ts'
import type { NodeNetwork, ReturnPathKernel } from '../../../ports/index.ts'
import { NetlinkReader } from '../netlink/reader.ts'
import { NETLINK_NETFILTER, NETLINK_ROUTE, NetlinkClient } from '../netlink/request.ts'
import {
  type Listed,
  listNeighbors,
  listRoutes,
  listRules,
  MAIN_TABLE,
  OWN_PROTOCOL,
} from '../netlink/routing-messages.ts'
import { unlessMissing } from '../nftables/table.ts'
import { foreignMarks } from './foreign-marks.ts'
import { describeRule, routingOf, syncRouting } from './policy-routing.ts'
import { chainsOf } from './ruleset.ts'
import { ReturnPathTable } from './table.ts'

/**
 * A NetlinkReader reads only a few dozen messages in one call, and kube-proxy may add thousands of addresses at once.
 */
const READS_PER_POLL = 32

const isForeign = ({ protocol }: Listed<unknown>): boolean => protocol !== OWN_PROTOCOL

/** Needs CAP_NET_ADMIN. Its sockets stay open until the process ends. */
export class LinuxReturnPath implements ReturnPathKernel {
  readonly #reservation: Reservation
  readonly #network: Pick<NodeNetwork, 'setting'>
  readonly #routing = new NetlinkClient(NETLINK_ROUTE)
  readonly #netfilter = new NetlinkClient(NETLINK_NETFILTER)
  readonly #interfaces = new NetlinkReader()
  readonly #tables = [new ReturnPathTable(this.#netfilter, 'ipv4'), new ReturnPathTable(this.#netfilter, 'ipv6')]
  #senders: (Sender[] | undefined)[] = []
  /** Interfaces that have had a next hop. Changes of others, such as those of Pods, are not urgent. */
  readonly #watched = new Set<number>()

  constructor(reservation: Reservation, network: Pick<NodeNetwork, 'setting'>) {
    this.#reservation = reservation
    this.#network = network
  }

  foreignUses(): ForeignUse[] {
    const rules = listRules(this.#routing).filter(isForeign)
    const routes = listRoutes(this.#routing).filter(isForeign)
    return [
      ...(unlessMissing(() => foreignMarks(this.#netfilter)) ?? []),
      ...rules.map(rule => ({ ...rule, name: describeRule(rule), markBits: comparedBits(rule.mark, rule.mask) })),
      ...routes.map(({ family, protocol, table }) => ({ name: `an ${family} route of proto ${protocol}`, table })),
    ]
  }

  read(): NetworkState {
    this.#changedInterfaces()
    this.#senders = this.#tables.map(table => table.senders())
    return {
      links: this.#interfaces.current(),
      neighbors: listNeighbors(this.#routing).filter(isForeign),
      defaultRoutes: this.#defaultRoutes(),
      senders: this.#senders.flatMap(senders => senders ?? []),
    }
  }

  hasChanged(): boolean {
    if (this.#changedInterfaces().some(index => this.#watched.has(index))) return true
    return this.#tables.some((table, at) => !isDeepStrictEqual(table.senders(), this.#senders[at] ?? []))
  }

  install(paths: ReturnPaths, addresses: readonly Address[]): string[] {
    for (const { link } of paths.nextHops) this.#watched.add(link.index)
    const validatesMarks = this.#network.setting('net/ipv4/conf/all/src_valid_mark') === '1'
    for (const table of this.#tables) table.install(chainsOf(table.family, paths, this.#reservation), addresses)
    return syncRouting(this.#routing, routingOf(paths.nextHops, this.#reservation, validatesMarks))
  }

  setAddresses(addresses: readonly Address[]): void {
    for (const table of this.#tables) table.setAddresses(addresses)
  }

  remove(): void {
    const refusals = syncRouting(this.#routing, { neighbors: [], routes: [], rules: [] })
    for (const table of this.#tables) table.remove()
    if (refusals.length > 0) throw new Error(refusals.join('; '))
  }

  #changedInterfaces(): number[] {
    const now = performance.now()
    for (let count = 0; count < READS_PER_POLL; count++) this.#interfaces.read(now)
    return this.#interfaces.takeChanges(now).map(change => (change.kind === 'link' ? change.link.index : change.index))
  }

  #defaultRoutes(): DefaultRoute[] {
    const routes = listRoutes(this.#routing).filter(route => route.isDefault && isForeign(route))
    const main = routes.filter(({ table }) => table === MAIN_TABLE)
    return routes.flatMap(({ family, table, metric, via }) => {
      const isPreferred = table === MAIN_TABLE && !main.some(other => other.family === family && other.metric < metric)
      return via.map(hop => ({ family, ...hop, isPreferred }))
    })
  }
}
