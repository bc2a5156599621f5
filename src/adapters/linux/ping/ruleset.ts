/**
 * The rules that answer ping for the addresses of Services, and refuse what would be routed back to the router.
 *
 * They need Linux 5.9, because older kernels cannot reject a packet before routing. Packets of the node and of its Pods
 * are not treated.
 */
import { groupBy } from '../../../core/collections/group-by.ts'
import { type Address, addressBytes, type Family, type Prefix } from '../../../core/ip/index.ts'
import type { PingRules } from '../../../ports/index.ts'
import { accept, destinationIn, drop, goto, type Statement } from '../nftables/expressions.ts'
import { encodeInterfaces } from '../nftables/interfaces.ts'
import { field, isIn, KEYS, protocol, reset, state, translated, transport, unreachable } from '../nftables/packets.ts'
import * as nft from '../nftables/services.ts'
import type { FilledSet, Ruleset } from '../nftables/synced-table.ts'
import { type Chain, HOOKS, TYPES } from '../nftables/table.ts'

/** After kube-proxy's DNAT (-100). A rejection in the forward hook would not reach the client. */
const PREROUTING = { number: HOOKS.prerouting, priority: -90 } as const
/** RFC 792, RFC 4443 section 4.1 */
const ECHO_REQUEST = { ipv4: 8, ipv6: 128 } as const

/** A set of prefixes of one length, and the match for it. */
interface PrefixSet extends FilledSet {
  readonly match: Statement
}

export function rulesetOf(family: Family, rules: PingRules): Ruleset {
  const addresses = rules.addresses.filter(({ address }) => address.family === family)
  const frontends = rules.frontends.filter(({ address }) => address.family === family)
  const frontend = nft.keyOf(...nft.destination(family))
  const sources = sourceSets(family, addresses)
  const aggregates = aggregateSets(family, rules.aggregates)
  const sets: FilledSet[] = [
    { name: 'uplinks', key: TYPES.interface, elements: encodeInterfaces(rules.uplinks.map(index => ({ index }))) },
    addressSet(
      'addresses',
      family,
      addresses.map(({ address }) => address),
    ),
    addressSet('hosts', family, rules.hosts),
    { name: 'ports', key: frontend.type, elements: frontends.map(one => ({ key: nft.destinationBytes(one) })) },
    ...sources,
    ...aggregates,
  ]

  const fromOutside = isIn(KEYS.interface, 'uplinks')
  const toService = destinationIn(family, 'addresses')
  const icmp = protocol(family === 'ipv4' ? 'icmp' : 'icmpv6')
  const echoRequest = (operator: '==' | '!=') => field(transport(0, 1), operator, Uint8Array.of(ECHO_REQUEST[family]))
  // A redirect needs an address on the interface, which an unnumbered link lacks.
  const own = rules.nodeAddresses.find(address => address.family === family)
  const toNode = own === undefined ? nft.redirect : nft.dnat(own)
  // Packets to the node's own addresses are left alone. A Service may use one of them, and in IPVS mode every Service
  // address is local.
  const spareLocal = [nft.toLocalAddress, accept]
  const untranslated = [
    [state('established', 'related'), accept],
    [translated, accept],
    [destinationIn(family, 'hosts'), accept],
    [fromOutside, toService, goto('assigned')],
    ...aggregates.map(({ match }) => [fromOutside, match, goto('unassigned')]),
  ]
  const assigned = [
    spareLocal,
    // kube-proxy may not have written its rules yet, and the client will try again.
    [isIn(frontend.load, 'ports'), accept],
    [icmp, echoRequest('!='), accept],
    ...sources.map(({ match }) => [match, goto('refuse')]),
    [drop],
  ]
  const chains: Chain[] = [
    {
      name: 'echo',
      hook: { type: 'nat', ...PREROUTING },
      rules: [[icmp, echoRequest('=='), fromOutside, toService, goto('answer')]],
    },
    { name: 'answer', rules: [spareLocal, ...sources.map(({ match }) => [match, toNode])] },
    { name: 'untranslated', hook: { type: 'filter', ...PREROUTING }, rules: untranslated },
    { name: 'assigned', rules: assigned },
    { name: 'refuse', rules: [[reset], [unreachable(family, 'port')]] },
    { name: 'unassigned', rules: [spareLocal, [reset], [unreachable(family, 'host')]] },
  ]
  return { sets, chains }
}

const networkBytes = ({ family, network }: Prefix): Uint8Array => addressBytes({ family, value: network })

function addressSet(name: string, family: Family, addresses: readonly Address[]): FilledSet {
  const own = addresses.filter(address => address.family === family)
  return { name, key: TYPES[family], elements: own.map(address => ({ key: addressBytes(address) })) }
}

function sourceSets(family: Family, addresses: PingRules['addresses']): PrefixSet[] {
  const pairs = addresses.flatMap(({ address, sources }) => sources.map(source => ({ address, source })))
  return [...groupBy(pairs, ({ source }) => source.length)].map(([length, group]) =>
    prefixSet(
      `sources_${length}`,
      nft.keyOf(nft.address(family, 'daddr'), nft.address(family, 'saddr', length)),
      group.map(({ address, source }) => nft.followedBy(address, networkBytes(source))),
    ),
  )
}

function aggregateSets(family: Family, aggregates: readonly Prefix[]): PrefixSet[] {
  const own = aggregates.filter(prefix => prefix.family === family)
  return [...groupBy(own, ({ length }) => length)].map(([length, group]) =>
    prefixSet(`aggregates_${length}`, nft.keyOf(nft.address(family, 'daddr', length)), group.map(networkBytes)),
  )
}

function prefixSet(name: string, { type, load }: nft.Key, keys: readonly Uint8Array[]): PrefixSet {
  return { name, key: type, elements: keys.map(key => ({ key })), match: isIn(load, name) }
}
