/**
 * Where a packet of an unknown connection goes: to the holder with the lowest address, and from each holder to the next
 * higher one. Addresses only rise, so no packet loops, even if the nodes disagree about who the holders are.
 *
 * A packet usually takes one extra hop in layer 2, and with BGP it visits half of the holders. If none knows the
 * connection, the last one resets it. Only the `MAX_HOPS` holders with the lowest addresses keep their connections.
 */
import { type Address, compareAddresses } from '../../core/ip/index.ts'
import type { PassingRoute } from '../../ports/index.ts'

export const MAX_HOPS = 32

/** Another node with connections to the Service addresses that it claims. */
export interface Holder {
  readonly address: Address
  readonly claims: readonly bigint[]
}

/** One route for each claimed address. `own` is this node's address on the link with the `index`. */
export function routesOf(
  index: number,
  own: Address,
  holders: readonly Holder[],
): (PassingRoute & { readonly holders: number })[] {
  const chains = new Map<bigint, Address[]>()
  for (const { address, claims } of [...holders].sort((a, b) => compareAddresses(a.address, b.address)))
    for (const claim of claims) chains.getOrInsert(claim, []).push(address)
  return [...chains].map(([value, chain]) => ({
    index,
    address: { family: own.family, value },
    first: chain[0]!,
    next: chain.find(holder => holder.value > own.value),
    holders: chain.length,
  }))
}
