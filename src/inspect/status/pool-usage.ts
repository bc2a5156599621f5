/** How full a pool is. */
import type { IPAddressPoolResource } from '../../api/index.ts'
import { rangeCapacity } from '../../core/allocator/index.ts'
import {
  type Address,
  compareAddresses,
  type Family,
  parseAddress,
  type Range,
  rangeSize,
} from '../../core/ip/index.ts'
import type { ServiceRow } from './services.ts'

export interface FamilyUsage {
  readonly family: Family
  /** The number of addresses, in decimal digits: that of an IPv6 network does not fit into a number. */
  readonly size: string
  /** An address that Services share counts once. Absent if it is not known. */
  readonly used?: number
  /** Rounded down, so that only a full pool has 100. */
  readonly percent?: number
}

export interface PoolUsage {
  /** For each family that the pool has. */
  readonly usage: readonly FamilyUsage[]
  /** Of the fullest family. */
  readonly percent?: number
  /** The number of Services with an address of it. Absent if not all Services are known. */
  readonly services?: number
}

interface Held {
  readonly address: Address
  readonly service: string
}

/** The addresses of Services, sorted, so that a thousand pools need not each look at all of them. */
export class HeldAddresses {
  readonly #held: Held[] = []

  constructor(services: readonly ServiceRow[]) {
    for (const { id, addresses } of services)
      for (const text of addresses) {
        const address = parseAddress(text)
        if (address !== undefined) this.#held.push({ address, service: id })
      }
    this.#held.sort((a, b) => compareAddresses(a.address, b.address))
  }

  within({ family, first, last }: Range): Held[] {
    return this.#held.slice(this.#countBelow({ family, value: first }), this.#countBelow({ family, value: last + 1n }))
  }

  #countBelow(address: Address): number {
    let low = 0
    for (let high = this.#held.length; low < high;) {
      const middle = (low + high) >> 1
      if (compareAddresses(this.#held[middle]!.address, address) < 0) low = middle + 1
      else high = middle
    }
    return low
  }
}

/** Without `held` the controller's counters in the pool's status are used. They may be a second behind. */
export function usageOf(
  { spec, status }: IPAddressPoolResource,
  ranges: readonly Range[],
  held: HeldAddresses | undefined,
): PoolUsage {
  const inside = held && ranges.flatMap(range => held.within(range))
  const counters = { ipv4: status?.assignedIPv4, ipv6: status?.assignedIPv6 }
  const usage = (['ipv4', 'ipv6'] as const).flatMap((family): FamilyUsage[] => {
    const own = ranges.filter(range => range.family === family)
    if (own.length === 0) return []
    const size = own.reduce((sum, range) => sum + sizeOf(range, spec?.avoidBuggyIPs === true), 0n)
    const values = inside?.flatMap(({ address }) => (address.family === family ? address.value : []))
    const used = values === undefined ? counters[family] : new Set(values).size
    if (used === undefined) return [{ family, size: String(size) }]
    const percent = size === 0n ? 100 : Math.min(100, Number((BigInt(used) * 100n) / size))
    return [{ family, size: String(size), used: Number(used), percent }]
  })
  const percents = usage.flatMap(({ percent }) => percent ?? [])
  return {
    usage,
    ...(percents.length > 0 && { percent: Math.max(...percents) }),
    ...(inside && { services: new Set(inside.map(({ service }) => service)).size }),
  }
}

/** `rangeCapacity` stops at the largest number that the API can hold. */
function sizeOf(range: Range, avoidBuggyIPs: boolean): bigint {
  return range.family === 'ipv4' ? rangeCapacity(range, avoidBuggyIPs) : rangeSize(range)
}
