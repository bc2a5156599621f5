/** Decides which addresses a Service should have, from its spec and status and from what is assigned already. */
import { type Address, formatAddress, sameAddress } from '../ip/index.ts'
import type { Reason } from '../reason.ts'
import { POOL_ANNOTATION, type Service } from '../service.ts'
import type { Allocation, Allocator } from './allocator.ts'
import { usedByCluster } from './cluster-use.ts'
import { hasBothFamilies, inRequestedFamilies, shownIngress } from './ingress.ts'
import { failedPrecondition } from './preconditions.ts'
import { AllocationRefusal } from './refusal.ts'
import {
  addressesPerFamily,
  type FamilyRequest,
  familiesOf,
  familyRequestOf,
  firstOfEachFamily,
  prefersDual,
  requestedAddresses,
  requestedPool,
  requestMet,
} from './request.ts'
import type { AllocationResult } from './result.ts'
import { ResultBuilder } from './result-builder.ts'
import { selectAddresses } from './select-addresses.ts'
import { quoteAddresses, quoteList } from './text.ts'
import { joinedAmong } from './turns.ts'

export interface ReconcileOptions {
  /** The Service keeps its address until the requested one is free. Default: it releases it first. */
  readonly keepUntilReplaced?: boolean
  /** Why addresses without a pool are kept, as the end of a sentence. Default: they are released at once. */
  readonly keepWithoutPool?: string
  /** A hint for the message when there are no pools. */
  readonly noPoolsHint?: string
}

/** Updates the allocator for one Service. The caller writes the result to the API and records the needs in `waiting`. */
export function reconcileService(
  allocator: Allocator,
  service: Service,
  options: ReconcileOptions = {},
): AllocationResult {
  return new Reconciliation(allocator, service, options).run()
}

class Reconciliation {
  readonly #allocator: Allocator
  readonly #service: Service
  readonly #options: ReconcileOptions
  readonly #result: ResultBuilder

  constructor(allocator: Allocator, service: Service, options: ReconcileOptions) {
    this.#allocator = allocator
    this.#service = service
    this.#options = options
    this.#result = new ResultBuilder(service)
  }

  run(): AllocationResult {
    const service = this.#service
    const { keepWithoutPool, noPoolsHint } = this.#options
    const missing = keepWithoutPool === undefined ? [] : this.#withoutPool()
    if (keepWithoutPool !== undefined && missing.length > 0) return this.#waitForPool(missing, keepWithoutPool)
    const unserved = failedPrecondition(service, this.#allocator.hasPools, this.#result, noPoolsHint)
    if (unserved !== undefined) return this.#clear(unserved.result, unserved.reason)
    const request = familyRequestOf(service)
    const shown = shownIngress(service)
    if (shown.length === 0) return this.#retake(request) ? this.#keep(request) : this.#allocate(request)
    const current = this.#validFamilies(shown)
    if (request instanceof AllocationRefusal) return this.#unknownFamily(request)
    this.#adopt(inRequestedFamilies(current, request, service), request)
    return this.#keep(request)
  }

  /** Addresses in the status of a LoadBalancer that no pool contains. */
  #withoutPool(): Address[] {
    const shown = this.#service.type === 'LoadBalancer' ? shownIngress(this.#service) : []
    return shown.filter(address => address !== undefined).filter(address => !this.#allocator.covers(address))
  }

  /** Leaves the status as it is. Addresses that a pool contains are assigned already. */
  #waitForPool(missing: readonly Address[], term: string): AllocationResult {
    const text = missing.map(formatAddress).join(', ')
    const message = `no pool has ${text}: the service keeps it ${term}, and no node announces it`
    this.#result.event({ type: 'Warning', reason: 'WaitingForPool', message, lasts: true })
    this.#result.reasons.push({ code: 'waitingForPool', message })
    this.#result.condition = { reason: 'WaitingForPool', message }
    return this.#unchanged('success')
  }

  /** Assigns the held addresses again if the status has never shown them: the cache is behind. Otherwise somebody emptied the status. */
  #retake(request: FamilyRequest | AllocationRefusal): boolean {
    const { key } = this.#service
    const held = this.#allocator.allocationOf(key)
    if (held === undefined) return false
    const unseen =
      held.confirmed || request instanceof AllocationRefusal
        ? []
        : inRequestedFamilies(held.addresses, request, this.#service)
    if (unseen.length === 0 || this.#allocator.assign(this.#service, unseen) instanceof AllocationRefusal) {
      this.#allocator.release(key)
      return false
    }
    this.#assigned(unseen)
    return true
  }

  /** Returns no address if the status has an impossible combination of them. */
  #validFamilies(shown: readonly (Address | undefined)[]): readonly Address[] {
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

  /** Several addresses of one family, if the Service asks for them or already held them. Returns as many as it now asks for. */
  #several(shown: readonly (Address | undefined)[]): readonly Address[] | undefined {
    const addresses = shown.filter(address => address !== undefined)
    if (addresses.length < shown.length) return undefined
    const count = addressesPerFamily(this.#service)
    const held = this.#allocator.allocationOf(this.#service.key)?.addresses ?? []
    const known = addresses.every(address => held.some(other => sameAddress(address, other)))
    return count > 1 || known ? firstOfEachFamily(addresses, count) : undefined
  }

  #unknownFamily({ message: error, reasons }: AllocationRefusal): AllocationResult {
    const { clusterIPs } = this.#service
    const message = `Failed to retrieve ClusterIPs IPFamily for ${quoteList(clusterIPs)} ${clusterIPs[0]}: ${error}`
    this.#result.event({ type: 'Warning', reason: 'noclusterIPsIPFamily', message, lasts: true })
    this.#result.log('error', { event: 'clearAssignment', reason: 'noclusterIPsIPFamily', error, msg: message })
    this.#result.reasons.push(...reasons)
    this.#result.condition = { reason: 'UnknownFamily', message }
    return this.#unchanged('error, no retry')
  }

  /** Leaves the status as it is, without counting its addresses as assigned. */
  #unchanged(result: AllocationResult['result']): AllocationResult {
    const addresses = shownIngress(this.#service).filter(address => address !== undefined)
    return {
      ...this.#outcome([], result),
      addresses,
      joined: joinedAmong(addresses, this.#service.joined),
      pool: this.#service.annotations[POOL_ANNOTATION],
      changed: false,
    }
  }

  /** Assigns the addresses in the status again, or those of them that are still possible. */
  #adopt(current: readonly Address[], request: FamilyRequest): void {
    const { key } = this.#service
    const before = this.#allocator.allocationOf(key)?.addresses ?? []
    this.#adoptShown(current)
    if (this.#allocator.allocationOf(key) === undefined)
      this.#restore(inRequestedFamilies(before, request, this.#service))
  }

  /** Another writer put impossible addresses into the status. The Service gets back those that it held before. */
  #restore(before: readonly Address[]): void {
    if (before.length === 0 || this.#allocator.assign(this.#service, before) instanceof AllocationRefusal) return
    this.#assigned(before)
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
    const message = `current IP for "${key}" not allowed by config, will attempt for new IP assignment: ${assigned.text}`
    this.#result.event({ type: 'Normal', reason: 'ClearAssignment', message })
    const msg = 'current IP not allowed by config, clearing'
    this.#result.log('info', { event: 'clearAssignment', error: assigned.wholeText, msg })
    this.#result.reasons.push(...assigned.reasons)
    const keeps = (address: Address) => !(this.#allocator.assign(this.#service, [address]) instanceof AllocationRefusal)
    if (current.length < 2 || !current.some(keeps)) this.#allocator.release(key)
  }

  /** The Service keeps its address unless it requests another. */
  #keep(request: FamilyRequest | AllocationRefusal): AllocationResult {
    const { key } = this.#service
    const held = this.#allocator.allocationOf(key)
    const pool = requestedPool(this.#service)
    const otherPool = held !== undefined && pool !== undefined && pool !== held.pool
    if (otherPool && !this.#options.keepUntilReplaced) this.#abandon('differentPoolRequested', 'a different pool')
    const requested = requestedAddresses(this.#service)
    if (requested instanceof AllocationRefusal) return this.#badRequest(requested)
    const otherAddress = requested.length > 0 && held !== undefined && !this.#meets(requested, held, request)
    if ((otherPool || otherAddress) && this.#options.keepUntilReplaced) return this.#replace(request, held)
    if (otherAddress && !this.#amend(requested, request)) this.#abandon('differentIPRequested', 'a different IP')
    return this.#allocator.allocationOf(key) === undefined ? this.#allocate(request) : this.#complete(request)
  }

  #meets(requested: readonly Address[], held: Allocation, request: FamilyRequest | AllocationRefusal): boolean {
    const dual = !(request instanceof AllocationRefusal) && request.families === 'dual'
    const otherFamilyFree = dual && prefersDual(this.#service)
    if (dual && !otherFamilyFree && requested.length === 1) return false
    return requestMet(requested, held.addresses, otherFamilyFree)
  }

  /** Assigns requested addresses of which the Service holds one. If it released that first, it would lose its turn on it. */
  #amend(requested: readonly Address[], request: FamilyRequest | AllocationRefusal): boolean {
    const held = this.#allocator.allocationOf(this.#service.key)?.addresses ?? []
    if (!held.some(address => requested.some(other => sameAddress(address, other)))) return false
    const assigned = this.#chooseAndAssign(request)
    if (assigned instanceof AllocationRefusal) return false
    this.#assigned(assigned.addresses)
    return true
  }

  #abandon(reason: string, what: string): void {
    if (!this.#allocator.release(this.#service.key)) return
    const msg = `user requested ${what} than the one currently assigned`
    this.#result.log('info', { event: 'clearAssignment', reason, msg })
    this.#result.reasons.push({ code: reason, message: msg })
  }

  #badRequest({ message: error, reasons }: AllocationRefusal): AllocationResult {
    const message = `invalid requested loadbalancer IPs: ${error}`
    this.#result.event({ type: 'Warning', reason: 'LoadBalancerFailed', message, lasts: true })
    this.#result.log('error', { event: 'loadbalancerIP', error, msg: 'invalid requested loadbalancer IPs' })
    this.#result.reasons.push(...reasons)
    this.#result.condition = { reason: 'LoadBalancerFailed', message }
    const held = this.#allocator.allocationOf(this.#service.key)
    return this.#outcome(held?.addresses ?? [], 'error, no retry')
  }

  /** Replaces the address in one step, or keeps it. */
  #replace(request: FamilyRequest | AllocationRefusal, held: Allocation): AllocationResult {
    const assigned = this.#chooseAndAssign(request)
    if (assigned instanceof AllocationRefusal) {
      this.#refused(assigned)
      return this.#outcome(held.addresses, 'error, no retry')
    }
    this.#assigned(assigned.addresses)
    return this.#complete(request)
  }

  #allocate(request: FamilyRequest | AllocationRefusal): AllocationResult {
    const assigned = this.#chooseAndAssign(request)
    if (assigned instanceof AllocationRefusal) return this.#failed(assigned)
    this.#assigned(assigned.addresses)
    return this.#complete(request)
  }

  /** Chooses and assigns free addresses. */
  #chooseAndAssign(request: FamilyRequest | AllocationRefusal): Allocation | AllocationRefusal {
    const addresses =
      request instanceof AllocationRefusal ? request : selectAddresses(this.#allocator, this.#service, request)
    return addresses instanceof AllocationRefusal ? addresses : this.#allocator.assign(this.#service, addresses)
  }

  #assigned(addresses: readonly Address[]): void {
    this.#result.event({ type: 'Normal', reason: 'IPAllocated', message: `Assigned IP ${quoteAddresses(addresses)}` })
    const ip = addresses.map(formatAddress)
    this.#result.log('info', { event: 'ipAllocated', ip, msg: 'IP address assigned by controller' })
  }

  #failed(refusal: AllocationRefusal): AllocationResult {
    this.#refused(refusal)
    this.#allocator.release(this.#service.key)
    return this.#outcome([], 'error, no retry')
  }

  #refused(refusal: AllocationRefusal): void {
    const message = `Failed to allocate IP for "${this.#service.key}": ${refusal.text}`
    this.#result.event({ type: 'Warning', reason: 'AllocationFailed', message, lasts: true })
    this.#result.log('error', { op: 'allocateIPs', error: refusal.wholeText, msg: 'IP allocation failed' })
    this.#result.refused('AllocationFailed', refusal)
  }

  /** Adds an address of the second family if the Service has two cluster IPs. RequireDualStack gets both or none. */
  #complete(request: FamilyRequest | AllocationRefusal): AllocationResult {
    const held = this.#allocator.allocationOf(this.#service.key)!
    const single =
      request instanceof AllocationRefusal || request.families !== 'dual' || hasBothFamilies(held.addresses)
    if (single || this.#service.ipFamilyPolicy === 'SingleStack') return this.#multiply(held)
    const other = this.#allocator.chooseOther(this.#service, held)
    const pair =
      other instanceof AllocationRefusal ? other : this.#allocator.assign(this.#service, [...held.addresses, other])
    if (pair instanceof AllocationRefusal) return this.#incomplete(request, held, pair)
    const added = quoteAddresses(pair.addresses.slice(1)).slice(1, -1)
    this.#result.event({ type: 'Normal', reason: 'IPAllocated', message: `Assigned additional IP ${added}` })
    const ip = pair.addresses.map(formatAddress)
    this.#result.log('info', { event: 'ipAllocated', ip, msg: 'Additional IP address assigned by controller' })
    return this.#multiply(pair)
  }

  /** Adds addresses of each family until the Service has as many as it asks for or the pool has no more. */
  #multiply(held: Allocation): AllocationResult {
    const count = addressesPerFamily(this.#service)
    let all = held
    for (const family of new Set(held.addresses.map(address => address.family)))
      while (all.addresses.filter(address => address.family === family).length < count) {
        const more = this.#allocator.chooseMore(all, family)
        const assigned =
          more instanceof AllocationRefusal ? more : this.#allocator.assign(this.#service, [...all.addresses, more])
        if (assigned instanceof AllocationRefusal)
          return this.#short(all, 'cannot assign as many addresses as asked for', assigned)
        all = assigned
        const [added] = quoteAddresses(assigned.addresses.slice(-1)).slice(1, -1).split(' ')
        this.#result.event({ type: 'Normal', reason: 'IPAllocated', message: `Assigned additional IP ${added}` })
      }
    return this.#outcome(all.addresses, 'success')
  }

  #incomplete(request: FamilyRequest, held: Allocation, refusal: AllocationRefusal): AllocationResult {
    if (!prefersDual(this.#service)) {
      this.#allocator.release(this.#service.key) // this pool cannot give the missing family, but another may
      return this.#allocate(request)
    }
    const moved = this.#moveWithBoth(request)
    if (moved !== undefined) return this.#multiply(moved)
    return this.#short(held, 'cannot assign additional IP in PreferDualStack', refusal)
  }

  /** A Service that is losing one of two families moves to a pool that has both. One that only had one family stays. */
  #moveWithBoth(request: FamilyRequest): Allocation | undefined {
    if (!hasBothFamilies(shownIngress(this.#service))) return undefined
    const chosen = selectAddresses(this.#allocator, this.#service, request)
    if (chosen instanceof AllocationRefusal || !hasBothFamilies(chosen)) return undefined
    const assigned = this.#allocator.assign(this.#service, chosen)
    if (assigned instanceof AllocationRefusal) return undefined
    this.#assigned(assigned.addresses)
    return assigned
  }

  /** The Service keeps its addresses although it asks for more. */
  #short(held: Allocation, what: string, refusal: AllocationRefusal): AllocationResult {
    const message = `${what}: ${refusal.text}`
    this.#result.event({ type: 'Normal', reason: 'AdditionalAssignFailed', message, lasts: true })
    this.#result.log('info', { event: 'tryAssignAdditionalIP', error: refusal.wholeText, msg: message })
    this.#result.refused('AdditionalAssignFailed', refusal)
    return this.#outcome(held.addresses, 'success')
  }

  #clear(result: AllocationResult['result'], reason: Reason): AllocationResult {
    this.#allocator.release(this.#service.key)
    this.#result.reasons.push(reason)
    return this.#outcome([], result)
  }

  /** Warns about addresses that the cluster itself uses. Services get them on request, and keep those that they have. */
  #warnOfClusterUse(addresses: readonly Address[]): void {
    for (const address of addresses) {
      const user = this.#allocator.clusterUserOf(address)
      if (user !== undefined) this.#result.warn(usedByCluster(address, user))
    }
  }

  #outcome(addresses: readonly Address[], result: AllocationResult['result']): AllocationResult {
    this.#warnOfClusterUse(addresses)
    return this.#result.build(addresses, this.#allocator.allocationOf(this.#service.key), result)
  }
}
