/** Decides which addresses a Service should have, from its spec and status and from what is assigned already. */
import type { Address } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import { recordOf } from '../kubernetes/service-records.ts'
import type { AllocationCode, Reason } from '../reasons/reason.ts'
import { Adoption } from './adoption.ts'
import type { Allocation, Allocator } from './allocator.ts'
import { Assignment } from './assignment.ts'
import { inRequestedFamilies, shownAddresses, shownIngress, withListedAddresses } from './ingress.ts'
import { formatRecord, lastIpsOf } from './last-addresses.ts'
import { graceReasons, missingPool } from './missing-pool.ts'
import { failedPrecondition } from './preconditions.ts'
import { AllocationRefusal } from './refusal.ts'
import { Rejoining } from './rejoining.ts'
import {
  type FamilyRequest,
  familyRequestOf,
  prefersDual,
  requestedAddresses,
  requestedPool,
  requestMet,
} from './request.ts'
import type { AllocationResult } from './result.ts'
import { ResultBuilder } from './result-builder.ts'
import { formerAfter } from './returning.ts'
import { quoteList } from './text.ts'
import { joinedAmong } from './turns.ts'

export interface ReconcileOptions {
  /** The Service keeps its address until the requested one is free. Default: it releases it first. */
  readonly keepUntilReplaced?: boolean
  /** How long addresses of a missing pool are kept, as the end of a sentence. Default: they are released at once. */
  readonly keepWithoutPool?: string
  /**
   * A Service that loses a shared address waits to share it again, and the caller reconciles it after `waitMs`.
   * Default: the result is the one after that wait.
   */
  readonly waitToShare?: boolean
  /** A hint for the message when there are no pools. */
  readonly noPoolsHint?: string
}

export interface ReconcileResult extends AllocationResult {
  /** The former addresses to record. Undefined: the record is removed. */
  readonly formerIps: string | undefined
}

/**
 * Updates the allocator for one Service. The caller writes the result to the API and records the needs in `waiting`.
 */
export function reconcileService(
  allocator: Allocator,
  service: Service,
  options: ReconcileOptions = {},
): ReconcileResult {
  const result = new Reconciliation(allocator, service, options).run()
  const former = formerAfter(allocator, service, result.addresses)
  const hasAddress = allocator.allocationOf(service.key) !== undefined
  if (hasAddress) allocator.remembered.set(service.key, former)
  else allocator.remembered.add(service)
  if (result.waitMs === undefined) allocator.endRejoinWait(service.key, hasAddress)
  return { ...result, formerIps: formatRecord(service, former) }
}

class Reconciliation {
  readonly #allocator: Allocator
  /** The Service as the API has it. */
  readonly #stored: Service
  /** The Service with its addresses as their pools list them. */
  readonly #service: Service
  readonly #options: ReconcileOptions
  readonly #result: ResultBuilder
  readonly #adoption: Adoption
  readonly #rejoining: Rejoining
  readonly #assignment: Assignment

  constructor(allocator: Allocator, stored: Service, options: ReconcileOptions) {
    const service = withListedAddresses(allocator, stored)
    this.#stored = stored
    this.#allocator = allocator
    this.#service = service
    this.#options = options
    this.#result = new ResultBuilder(allocator, stored)
    this.#adoption = new Adoption(allocator, service, this.#result)
    this.#rejoining = new Rejoining(allocator, service, this.#result)
    this.#assignment = new Assignment(allocator, service, this.#result)
  }

  run(): AllocationResult {
    const service = this.#service
    const { keepWithoutPool, noPoolsHint, waitToShare = false } = this.#options
    const missing = keepWithoutPool && missingPool(this.#allocator, this.#stored)
    const verb = service.ingress.length > 0 ? 'keeps' : 'waits for'
    if (missing) return this.#waitForPool(`${missing}: the service ${verb} it ${keepWithoutPool}`)
    this.#result.reasons.push(...graceReasons(this.#allocator, this.#stored))
    const unserved = failedPrecondition(service, this.#allocator.hasPools, this.#result, noPoolsHint)
    if (unserved !== undefined) return this.#clear(unserved.result, unserved.reason)
    const request = familyRequestOf(service)
    const shown = shownIngress(service)
    if (shown.length === 0) this.#adoption.retake(request)
    else {
      const current = this.#adoption.validFamilies(shown)
      if (request instanceof AllocationRefusal) return this.#unknownFamily(request)
      this.#adoption.adopt(inRequestedFamilies(current, request, service), request)
    }
    const waitMs = this.#rejoining.attempt(request, waitToShare)
    if (waitMs > 0) return this.#waitToShare(waitMs)
    const hasNone = shown.length === 0 && this.#allocator.allocationOf(service.key) === undefined
    return hasNone ? this.#assignment.allocate(request) : this.#keep(request)
  }

  /** The Service keeps the addresses that are not in dispute, and its record still names all. */
  #waitToShare(waitMs: number): AllocationResult {
    const held = this.#allocator.allocationOf(this.#service.key)?.addresses ?? []
    return { ...this.#result.build(held, 'success'), lastIps: lastIpsOf(this.#stored, []), waitMs }
  }

  /** Leaves the status as it is. Addresses that a pool contains are assigned already. */
  #waitForPool(message: string): AllocationResult {
    this.#result.event({ type: 'Warning', reason: 'WaitingForPool', message, lasts: true })
    this.#result.reasons.push({ code: 'waitingForPool', message })
    this.#result.condition = { reason: 'WaitingForPool', message }
    return this.#unchanged('success')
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
    return {
      ...this.#result.build([], result),
      addresses: shownAddresses(this.#stored),
      joined: joinedAmong(shownAddresses(this.#service), this.#service.joined),
      pool: recordOf(this.#service, 'pool'),
      changed: false,
    }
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
    if ((otherPool || otherAddress) && this.#options.keepUntilReplaced) return this.#assignment.replace(request, held)
    if (otherAddress && !this.#assignment.amend(requested, request))
      this.#abandon('differentIPRequested', 'a different IP')
    return this.#allocator.allocationOf(key) === undefined
      ? this.#assignment.allocate(request)
      : this.#assignment.complete(request)
  }

  #meets(requested: readonly Address[], held: Allocation, request: FamilyRequest | AllocationRefusal): boolean {
    const dual = !(request instanceof AllocationRefusal) && request.families === 'dual'
    const otherFamilyFree = dual && prefersDual(this.#service)
    if (dual && !otherFamilyFree && requested.length === 1) return false
    return requestMet(requested, held.addresses, otherFamilyFree)
  }

  #abandon(reason: AllocationCode, what: string): void {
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
    return this.#result.build(held?.addresses ?? [], 'error, no retry')
  }

  #clear(result: AllocationResult['result'], reason: Reason): AllocationResult {
    this.#allocator.release(this.#service.key)
    this.#result.reasons.push(reason)
    return this.#result.build([], result)
  }
}
