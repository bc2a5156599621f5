/** Gives each next hop a rule that selects its mark, and a table with a default route. */
import { type Address, formatAddress, parseAddress } from '../../../core/ip/index.ts'
import { markOf, type Neighbor, type NextHop, type Reservation, tableOf } from '../../../core/return-path/index.ts'
import { SystemError } from '../ffi.ts'
import type { NetlinkClient } from '../netlink/request.ts'
import {
  addNeighbor,
  addRoute,
  addRule,
  deletion,
  type KernelRoute,
  type Kind,
  type Listed,
  listNeighbors,
  listRoutes,
  listRules,
  MAIN_TABLE,
  OWN_PROTOCOL,
  type Rule,
} from '../netlink/routing-messages.ts'

export interface Routing {
  readonly neighbors: Neighbor[]
  readonly routes: KernelRoute[]
  readonly rules: Rule[]
}

/**
 * A route needs an address as its gateway. If only the router's MAC is known, a permanent neighbor entry maps a
 * placeholder to it. Hosts do not choose addresses from this IPv4 range (RFC 3927 section 2.1).
 */
const PLACEHOLDERS = { ipv4: parseAddress('169.254.255.0')!, ipv6: parseAddress('fe80::6d6c:6200')! }

/** `validatesMarks`: the sysctl `src_valid_mark` is set, as some CNIs and VPNs do. */
export function routingOf(nextHops: readonly NextHop[], reservation: Reservation, validatesMarks: boolean): Routing {
  const { mask, priority } = reservation
  // This rule does nothing. It shows the mask in `ip rule`, and tells the speaker, which cannot read nftables, that the
  // return path is on.
  const sign: Rule = { family: 'ipv4', priority, mark: mask, mask, table: 0, iif: '' }
  const routing: Routing = { neighbors: [], routes: [], rules: [sign] }
  for (const { family, link, mac, gateway, slot } of nextHops) {
    const address: Address = gateway ?? { family, value: PLACEHOLDERS[family].value + BigInt(slot - 1) }
    const table = tableOf(reservation, slot)
    const marked = { family, mark: markOf(reservation, slot), mask }
    if (gateway === undefined) routing.neighbors.push({ index: link.index, address, mac: mac! })
    routing.routes.push({ family, table, via: [{ index: link.index, gateway: address }] })
    // rp_filter then looks up the source of a reply with its mark, as if a packet came from the router. It must find
    // the Pod's route.
    if (validatesMarks && family === 'ipv4')
      routing.rules.push({ ...marked, priority, table: MAIN_TABLE, iif: link.name, skipsDefault: true })
    routing.rules.push({ ...marked, priority: priority + 1, table, iif: '' })
  }
  return routing
}

/** Changes the entries of OWN_PROTOCOL to the wanted ones. Goes on after a refusal, and returns all refusals. */
export function syncRouting(netlink: NetlinkClient, { neighbors, routes, rules }: Routing): string[] {
  const changes = [
    ...difference('neighbor', listNeighbors(netlink), neighbors, describeNeighbor, addNeighbor),
    ...difference('route', listRoutes(netlink), routes, describeRoute, addRoute),
    ...difference('rule', listRules(netlink), rules, describeRule, addRule),
  ]
  return changes.flatMap(([what, request]) => {
    try {
      netlink.change(what, request)
      return []
    } catch (error) {
      if (error instanceof SystemError) return `cannot ${error.message}`
      throw error
    }
  })
}

function* difference<T>(
  kind: Kind,
  listed: readonly Listed<NoInfer<T>>[],
  wanted: readonly T[],
  describe: (entry: T) => string,
  add: (entry: T) => Buffer,
): Generator<[what: string, request: Buffer]> {
  const missing = new Map(wanted.map(entry => [describe(entry), entry]))
  for (const entry of listed)
    if (entry.protocol === OWN_PROTOCOL && !missing.delete(describe(entry)))
      yield [`delete ${describe(entry)}`, deletion(kind, entry)]
  for (const [text, entry] of missing) yield [`add ${text}`, add(entry)]
}

export function describeRule({ family, priority, mark, mask, table, iif }: Rule): string {
  const parts = [
    mask && `fwmark 0x${mark.toString(16)}/0x${mask.toString(16)}`,
    iif && `iif ${iif}`,
    table && `lookup ${table}`,
  ]
  return `${family} rule ${priority} (${parts.filter(Boolean).join(' ')})`
}

function describeRoute({ family, table, via }: KernelRoute): string {
  const hops = via.map(
    ({ index, gateway }) => `${gateway ? `via ${formatAddress(gateway)} ` : ''}on interface ${index}`,
  )
  return `${family} route ${hops.join(', ')} in table ${table}`
}

function describeNeighbor({ index, address, mac }: Neighbor): string {
  return `neighbor ${formatAddress(address)} at ${mac} on interface ${index}`
}
