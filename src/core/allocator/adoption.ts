import { type Address, formatAddress, sameAddress } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import type { Allocator } from './allocator.ts'
import { inRequestedFamilies } from './ingress.ts'
import { AllocationRefusal } from './refusal.ts'
import { addressesPerFamily, type FamilyRequest, familiesOf, firstOfEachFamily } from './request.ts'
import type { ResultBuilder } from './result-builder.ts'
import { quoteList } from './text.ts'

/** Makes the allocator agree with the addresses in the status of one Service, as far as they are possible. */
export class Adoption {
  readonly #allocator: Allocator
  readonly #service: Service
  readonly #result: ResultBuilder

  constructor(allocator: Allocator, service: Service, result: ResultBuilder) {
    this.#allocator = allocator
    this.#service = service
    this.#result = result
  }

  /**
   * Assigns the held addresses again if the status has never shown them: the cache is behind. Otherwise somebody
   * emptied the status.
   */
  retake(request: FamilyRequest | AllocationRefusal): void {
    const { key } = this.#service
    const held = this.#allocator.allocationOf(key)
    if (held === undefined) return
    const unseen =
      held.confirmed || request instanceof AllocationRefusal
        ? []
        : inRequestedFamilies(held.addresses, request, this.#service)
    if (unseen.length === 0 || this.#allocator.assign(this.#service, unseen) instanceof AllocationRefusal)
      this.#allocator.release(key)
    else this.#result.assigned(unseen)
  }

  /** Returns no address if the status has an impossible combination of them. */
  validFamilies(shown: readonly (Address | undefined)[]): readonly Address[] {
    const ours = this.#several(shown)
    if (ours !== undefined) return ours
    const texts = shown.map(address => (address === undefined ? '<nil>' : formatAddress(address)))
    const families = familiesOf(shown.map((address, index) => ({ text: texts[index]!, address })))
    if (!(families instanceof AllocationRefusal)) return shown as Address[]
    const message = `Failed to retrieve LBIPs IPFamily for ${quoteList(texts)}: ${families.message}`
    this.#result.event({ type: 'Warning', reason: 'nolbIPsIPFamily', message })
    this.#result.log('error', {
      event: 'clearAssignment',
      reason: 'nolbIPsIPFamily',
      error: families.message,
      msg: message,
    })
    return []
  }

  /**
   * Several addresses of one family, if the Service requests them or already held them. Returns as many as it now asks
   * for.
   */
  #several(shown: readonly (Address | undefined)[]): readonly Address[] | undefined {
    const addresses = shown.filter(address => address !== undefined)
    if (addresses.length < shown.length) return undefined
    const count = addressesPerFamily(this.#service)
    const held = this.#allocator.allocationOf(this.#service.key)?.addresses ?? []
    const known = addresses.every(address => held.some(other => sameAddress(address, other)))
    return count > 1 || known ? firstOfEachFamily(addresses, count) : undefined
  }

  /** Assigns the addresses in the status again, or those of them that are still possible. */
  adopt(current: readonly Address[], request: FamilyRequest): void {
    const { key } = this.#service
    const before = this.#allocator.allocationOf(key)?.addresses ?? []
    this.#adoptShown(current)
    if (this.#allocator.allocationOf(key) === undefined)
      this.#restore(inRequestedFamilies(before, request, this.#service))
  }

  /** Another writer put impossible addresses into the status. The Service gets back those that it held before. */
  #restore(before: readonly Address[]): void {
    if (before.length === 0 || this.#allocator.assign(this.#service, before) instanceof AllocationRefusal) return
    this.#result.assigned(before)
  }

  #adoptShown(current: readonly Address[]): void {
    const { key } = this.#service
    if (current.length === 0) {
      this.#allocator.release(key)
      return
    }
    const assigned = this.#allocator.assign(this.#service, current)
    if (!(assigned instanceof AllocationRefusal)) {
      this.#allocator.confirm(key)
      return
    }
    const why = `current IP for "${key}" not allowed by config`
    const message = `${why}, will attempt for new IP assignment: ${assigned.text}`
    this.#result.event({ type: 'Normal', reason: 'ClearAssignment', message })
    const msg = 'current IP not allowed by config, clearing'
    this.#result.log('info', { event: 'clearAssignment', error: assigned.logText, msg })
    this.#result.reasons.push(...assigned.reasons)
    const keeps = (address: Address) => !(this.#allocator.assign(this.#service, [address]) instanceof AllocationRefusal)
    if (current.length < 2 || !current.some(keeps)) this.#allocator.release(key)
  }
}
