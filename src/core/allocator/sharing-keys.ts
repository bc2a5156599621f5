import { type Address, type Family, formatAddress } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import type { Reason } from '../reasons/reason.ts'
import { holdingOf } from './holding.ts'
import { choiceOf, firstOfEachFamily } from './request.ts'
import { type SharingRules, shareKeyOf, sharesWith, sharingReason } from './share.ts'
import type { Holding } from './space.ts'

const ANY_NAMESPACE = '*'

type Holder = Holding & { readonly addresses: readonly Address[] }

/**
 * Finds Services that have one sharing key and different addresses. Warnings look only within a namespace, because they
 * must not tell a tenant that it has guessed the key of another.
 */
export class SharingKeys {
  /** By namespace (also `ANY_NAMESPACE`), family and sharing key; then by address; then by Service. */
  readonly #holders = new Map<string, Map<bigint, Map<string, Holding>>>()

  add(holder: Holder): void {
    for (const { id, value } of entriesOf(holder)) {
      const byAddress = this.#holders.get(id) ?? new Map<bigint, Map<string, Holding>>()
      byAddress.set(value, (byAddress.get(value) ?? new Map()).set(holder.key, holder))
      this.#holders.set(id, byAddress)
    }
  }

  remove(holder: Holder): void {
    for (const { id, value } of entriesOf(holder)) {
      const byAddress = this.#holders.get(id)!
      const holders = byAddress.get(value)!
      holders.delete(holder.key)
      if (holders.size === 0) byAddress.delete(value)
      if (byAddress.size === 0) this.#holders.delete(id)
    }
  }

  /** The addresses of the Services with the same key, in all namespaces. */
  *addressesOfKey(service: Service, family: Family): Iterable<Address> {
    const id = idOf({ namespace: ANY_NAMESPACE, share: shareKeyOf(service) }, family)
    for (const value of this.#holders.get(id)?.keys() ?? []) yield { family, value }
  }

  /** `addresses` are those that the Service has or gets. One that requests them is apart on purpose. */
  splitWarnings(
    service: Service,
    addresses: readonly Address[],
    poolAt: (address: Address) => SharingRules | undefined,
  ): Reason[] {
    if (shareKeyOf(service).sharing === '' || choiceOf(service) === 0) return []
    const own = holdingOf(service)
    for (const { family, value } of firstOfEachFamily(addresses, 1))
      for (const [other, holders] of this.#holders.get(idOf(own, family)) ?? []) {
        if (other === value) continue
        const address = { family, value: other }
        return [splitReason(service, own, address, [...holders.values()], poolAt(address)!)]
      }
    return []
  }
}

function entriesOf({ namespace, share, addresses }: Holder): { id: string; value: bigint }[] {
  if (share.sharing === '') return []
  return firstOfEachFamily(addresses, 1).flatMap(({ family, value }) => [
    { id: idOf({ namespace, share }, family), value },
    { id: idOf({ namespace: ANY_NAMESPACE, share }, family), value },
  ])
}

function idOf({ namespace, share }: Pick<Holding, 'namespace' | 'share'>, family: Family): string {
  return `${namespace} ${family} ${share.sharing}`
}

function splitReason(
  service: Service,
  own: Holding,
  address: Address,
  holders: readonly Holding[],
  rules: SharingRules,
): Reason {
  const because = ({ key }: Holding, cause: string): Reason => ({
    code: 'sharingSplit',
    message: `${key} has the same sharing key but another address, ${formatAddress(address)}: ${cause}`,
  })
  for (const other of holders) {
    if (!sharesWith(rules, other.share, own.share, false))
      return because(other, `it ${sharingReason(service, own.share, other.key, other.share).message}`)
    const port = own.ports.find(one => other.ports.includes(one))
    if (port !== undefined) return because(other, `both have port ${port}`)
  }
  return because(holders[0]!, 'to share one, request it on both with metallb.io/loadBalancerIPs')
}
