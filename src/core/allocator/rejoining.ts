/**
 * Services that share an address are changed one after another, so for a moment their keys, traffic policies or ports
 * do not fit. One of them loses the address then, as after a mistaken edit. But it takes no other for a while, and so
 * can come back.
 */
import { type Address, formatAddress } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import type { Reason, ReasonCode } from '../reasons/reason.ts'
import type { Allocator } from './allocator.ts'
import { inRequestedFamilies, shownAddresses, without } from './ingress.ts'
import { AllocationRefusal } from './refusal.ts'
import { type FormerAllocation, REJOIN_WAIT_MS } from './rejoin-waits.ts'
import { type FamilyRequest, requestedAddresses, requestedPool } from './request.ts'
import type { ResultBuilder } from './result-builder.ts'
import { shareKeyOf } from './share.ts'
import type { Turns } from './space.ts'

/** Brings one Service back to the shared address that it has lost, or lets it wait for that. */
export class Rejoining {
  readonly #allocator: Allocator
  readonly #service: Service
  readonly #result: ResultBuilder
  /** The Service's turns from before this reconciliation, in which the Service may lose its addresses. */
  readonly #turns: Turns | undefined

  constructor(allocator: Allocator, service: Service, result: ResultBuilder) {
    this.#allocator = allocator
    this.#service = service
    this.#result = result
    const held = allocator.allocationOf(service.key)
    this.#turns = held && (held.turns ?? {})
  }

  /** Returns for how many more milliseconds the Service must get no other address, or 0. */
  attempt(request: FamilyRequest | AllocationRefusal, mayWait: boolean): number {
    if (request instanceof AllocationRefusal || shareKeyOf(this.#service).sharing === '') return 0
    const former = this.#formerAllocation()
    if (former === undefined || this.#requestsOther(former)) return 0
    const wanted = inRequestedFamilies(former.addresses, request, this.#service)
    const held = this.#allocator.allocationOf(this.#service.key)?.addresses ?? []
    const lost = without(wanted, held)
    const hasMoved = without(held, wanted).length > 0
    if (lost.length === 0 || hasMoved) return 0

    const checked = this.#allocator.check(this.#service, wanted)
    if (!(checked instanceof AllocationRefusal)) {
      // A record grants nothing, so without proof automatic choice decides. It prefers the last address too.
      if (former.isProven) this.#rejoin(wanted)
      return 0
    }
    if (!mayShareAgain(checked.reasons)) return 0
    const reason = waitReason(this.#result.shown(lost))
    if (!mayWait) {
      this.#result.reasons.push(...checked.reasons, reason)
      return 0
    }
    const waitMs = this.#allocator.rejoinWaits.wait(this.#service.key, { ...former, holdsNone: held.length === 0 })
    if (waitMs > 0) this.#reportWait(reason, checked)
    return waitMs
  }

  /** After a restart of the controller, the record of the last addresses is all that is known. */
  #formerAllocation(): FormerAllocation | undefined {
    const known = this.#allocator.rejoinWaits.of(this.#service.key)
    if (known !== undefined) return known
    const addresses = this.#allocator.remembered.lastOf(this.#service)
    const pool = addresses[0] && this.#allocator.poolAt(addresses[0])
    if (pool === undefined) return undefined
    const shown = shownAddresses(this.#service)
    return { addresses, pool: pool.name, isProven: without(addresses, shown).length === 0, turns: this.#turns }
  }

  #requestsOther({ addresses, pool }: FormerAllocation): boolean {
    const requested = requestedAddresses(this.#service)
    if (requested instanceof AllocationRefusal || without(requested, addresses).length > 0) return true
    return (requestedPool(this.#service) ?? pool) !== pool
  }

  #rejoin(addresses: readonly Address[]): void {
    const assigned = this.#allocator.assign(this.#service, addresses)
    if (!(assigned instanceof AllocationRefusal)) this.#result.assigned(addresses)
  }

  #reportWait(reason: Reason, { text, logText, reasons, needs }: AllocationRefusal): void {
    const message = `${reason.message}: ${text}`
    this.#result.event({ type: 'Warning', reason: 'WaitingToShare', message, lasts: true })
    this.#result.log('info', { event: 'waitingToShare', error: logText, msg: reason.message })
    this.#result.refused('WaitingToShare', new AllocationRefusal(message, [], needs))
    this.#result.reasons.push(...reasons, reason)
  }
}

const SHARING_CONFLICTS: readonly ReasonCode[] = ['noSharingKey', 'sharingKeyDiffers', 'backendsDiffer', 'portInUse']

/** Whether an edit of the Services can end the objections. A pool's limit keeps them apart in any case. */
export function mayShareAgain(objections: readonly Reason[]): boolean {
  return objections.every(({ code }) => SHARING_CONFLICTS.includes(code))
}

function waitReason(lost: readonly Address[]): Reason {
  const addresses = lost.map(formatAddress).join(', ')
  const message = `the service waits up to ${REJOIN_WAIT_MS / 1000}s to share ${addresses} again, and takes no other`
  return { code: 'waitingToShare', message }
}
