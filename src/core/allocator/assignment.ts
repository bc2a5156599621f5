import { type Address, type Family, formatAddress, sameAddress } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import type { Allocation, Allocator } from './allocator.ts'
import { hasBothFamilies, shownIngress } from './ingress.ts'
import { formerAddresses, lastAddresses } from './last-addresses.ts'
import { AllocationRefusal } from './refusal.ts'
import { addressesPerFamily, type FamilyRequest, prefersDual } from './request.ts'
import type { AllocationResult } from './result.ts'
import type { ResultBuilder } from './result-builder.ts'
import { lastAddressReasons } from './returning.ts'
import { selectAddresses } from './select-addresses.ts'
import { quote, quoteAddresses } from './text.ts'

/** Gives one Service the addresses that it lacks: the first, one of the other family, and further ones. */
export class Assignment {
  readonly #allocator: Allocator
  readonly #service: Service
  readonly #result: ResultBuilder

  constructor(allocator: Allocator, service: Service, result: ResultBuilder) {
    this.#allocator = allocator
    this.#service = service
    this.#result = result
  }

  allocate(request: FamilyRequest | AllocationRefusal): AllocationResult {
    const assigned = this.#chooseAndAssign(request)
    if (assigned instanceof AllocationRefusal) return this.#failed(assigned)
    for (const reason of lastAddressReasons(this.#allocator, this.#service, assigned.addresses)) {
      this.#result.reasons.push(reason)
      if (reason.code === 'lastAddressLost')
        this.#result.event({ type: 'Warning', reason: 'AddressChanged', message: reason.message })
    }
    this.#result.assigned(assigned.addresses)
    return this.complete(request)
  }

  /** Replaces the address in one step, or keeps it. */
  replace(request: FamilyRequest | AllocationRefusal, held: Allocation): AllocationResult {
    const assigned = this.#chooseAndAssign(request)
    if (assigned instanceof AllocationRefusal) {
      this.#refused(assigned)
      return this.#result.build(held.addresses, 'error, no retry')
    }
    this.#result.assigned(assigned.addresses)
    return this.complete(request)
  }

  /**
   * Assigns requested addresses of which the Service holds one. Releasing that one first would cost the Service its
   * turn on it.
   */
  amend(requested: readonly Address[], request: FamilyRequest | AllocationRefusal): boolean {
    const held = this.#allocator.allocationOf(this.#service.key)?.addresses ?? []
    if (!held.some(address => requested.some(other => sameAddress(address, other)))) return false
    const assigned = this.#chooseAndAssign(request)
    if (assigned instanceof AllocationRefusal) return false
    this.#result.assigned(assigned.addresses)
    return true
  }

  /** Adds an address of the second family if the Service has two cluster IPs. RequireDualStack gets both or none. */
  complete(request: FamilyRequest | AllocationRefusal): AllocationResult {
    const held = this.#allocator.allocationOf(this.#service.key)!
    const single =
      request instanceof AllocationRefusal || request.families !== 'dual' || hasBothFamilies(held.addresses)
    if (single || this.#service.ipFamilyPolicy === 'SingleStack') return this.#multiply(held)
    const other = this.#allocator.chooseOther(this.#service, held)
    if (other instanceof AllocationRefusal) return this.#incomplete(request, held, other)
    const both = this.#comesFirst(other.family, request) ? [other, ...held.addresses] : [...held.addresses, other]
    const pair = this.#allocator.assign(this.#service, both)
    if (pair instanceof AllocationRefusal) return this.#incomplete(request, held, pair)
    const added = quoteAddresses(this.#result.shown([other])).slice(1, -1)
    this.#result.event({ type: 'Normal', reason: 'IPAllocated', message: `Assigned additional IP ${added}` })
    const ip = this.#result.shown(pair.addresses).map(formatAddress)
    this.#result.log('info', { event: 'ipAllocated', ip, msg: 'Additional IP address assigned by controller' })
    return this.#multiply(pair)
  }

  /**
   * Whether an added address goes before the held one. Scripts read the first entry of the status, so a replacement
   * takes the place of the lost address. A family that the Service never had is appended, as upstream does it.
   */
  #comesFirst(family: Family, { primary }: FamilyRequest): boolean {
    const before = [shownIngress(this.#service), lastAddresses(this.#service)].find(hasBothFamilies)
    if (before !== undefined) return before[0]?.family === family
    return family === primary && formerAddresses(this.#service).some(address => address.family === family)
  }

  /** Chooses and assigns free addresses. */
  #chooseAndAssign(request: FamilyRequest | AllocationRefusal): Allocation | AllocationRefusal {
    const addresses =
      request instanceof AllocationRefusal ? request : selectAddresses(this.#allocator, this.#service, request)
    return addresses instanceof AllocationRefusal ? addresses : this.#allocator.assign(this.#service, addresses)
  }

  #failed(refusal: AllocationRefusal): AllocationResult {
    this.#refused(refusal)
    this.#allocator.release(this.#service.key)
    return this.#result.build([], waitReasonOf(refusal) === undefined ? 'error, no retry' : 'success')
  }

  #refused(refusal: AllocationRefusal): void {
    const reason = waitReasonOf(refusal)
    if (reason !== undefined) {
      this.#result.event({ type: 'Normal', reason, message: refusal.text, lasts: true })
      this.#result.refused(reason, refusal)
      return
    }
    const message = `Failed to allocate IP for "${this.#service.key}": ${refusal.text}`
    this.#result.event({ type: 'Warning', reason: 'AllocationFailed', message, lasts: true })
    this.#result.log('error', { op: 'allocateIPs', error: refusal.logText, msg: 'IP allocation failed' })
    this.#result.refused('AllocationFailed', refusal)
  }

  /** Adds addresses of each family until the Service has as many as it requests or the pool has no more. */
  #multiply(held: Allocation): AllocationResult {
    const count = addressesPerFamily(this.#service)
    let all = held
    for (const family of new Set(held.addresses.map(address => address.family)))
      while (all.addresses.filter(address => address.family === family).length < count) {
        const more = this.#allocator.chooseMore(this.#service, all, family)
        const assigned =
          more instanceof AllocationRefusal ? more : this.#allocator.assign(this.#service, [...all.addresses, more])
        if (assigned instanceof AllocationRefusal)
          return this.#short(all, 'cannot assign as many addresses as requested', assigned)
        all = assigned
        const added = quote(formatAddress(this.#result.shown(assigned.addresses.slice(-1))[0]!))
        this.#result.event({ type: 'Normal', reason: 'IPAllocated', message: `Assigned additional IP ${added}` })
      }
    return this.#result.build(all.addresses, 'success')
  }

  #incomplete(request: FamilyRequest, held: Allocation, refusal: AllocationRefusal): AllocationResult {
    if (!prefersDual(this.#service)) {
      this.#allocator.release(this.#service.key) // this pool cannot give the missing family, but another may
      return this.allocate(request)
    }
    const moved = this.#moveWithBoth(request)
    if (moved !== undefined) return this.#multiply(moved)
    return this.#short(held, 'cannot assign additional IP in PreferDualStack', refusal)
  }

  /** A Service that is losing one of two families moves to a pool that has both. One that only had one family stays. */
  #moveWithBoth(request: FamilyRequest): Allocation | undefined {
    const waitedFor = this.#allocator.rejoinWaits.of(this.#service.key)?.addresses
    if (!hasBothFamilies(waitedFor ?? shownIngress(this.#service))) return undefined
    const chosen = selectAddresses(this.#allocator, this.#service, request)
    if (chosen instanceof AllocationRefusal || !hasBothFamilies(chosen)) return undefined
    const assigned = this.#allocator.assign(this.#service, chosen)
    if (assigned instanceof AllocationRefusal) return undefined
    this.#result.assigned(assigned.addresses)
    return assigned
  }

  /** The Service keeps its addresses although it requests more. */
  #short(held: Allocation, what: string, refusal: AllocationRefusal): AllocationResult {
    const message = `${what}: ${refusal.text}`
    this.#result.event({ type: 'Normal', reason: 'AdditionalAssignFailed', message, lasts: true })
    this.#result.log('info', { event: 'tryAssignAdditionalIP', error: refusal.logText, msg: message })
    this.#result.refused('AdditionalAssignFailed', refusal)
    return this.#result.build(held.addresses, 'success')
  }
}

/** Undefined unless the Service only waits for a grant, which is no failure. */
function waitReasonOf({ needs }: AllocationRefusal): string | undefined {
  return needs.find(need => need.kind === 'grant')?.waitReason
}
