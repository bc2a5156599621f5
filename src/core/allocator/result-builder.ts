import { type Address, formatAddress, sameAddress } from '../ip/index.ts'
import { isDeprecatedAnnotation } from '../kubernetes/annotation-names.ts'
import type { Service } from '../kubernetes/service.ts'
import { recordOf } from '../kubernetes/service-records.ts'
import type { Reason } from '../reasons/reason.ts'
import type { Allocator } from './allocator.ts'
import { shows } from './ingress.ts'
import { lastIpsOf } from './last-addresses.ts'
import type { AllocationRefusal, Need } from './refusal.ts'
import type { AllocationCondition, AllocationResult, ServiceEvent, ServiceLog } from './result.ts'
import { formerAddressReasons } from './returning.ts'
import { quoteAddresses } from './text.ts'
import { joinedAmong } from './turns.ts'
import { allocationWarnings } from './warnings.ts'

/** Collects what `reconcileService` decides for one Service, step by step. */
export class ResultBuilder {
  /** Replaces the default condition, which says that the Service has its address. */
  condition: Omit<AllocationCondition, 'allocated'> | undefined
  readonly reasons: Reason[] = []
  readonly #allocator: Allocator
  readonly #service: Service
  readonly #events: ServiceEvent[] = []
  readonly #logs: ServiceLog[] = []
  readonly #needs: Need[] = []
  readonly #warnings: string[] = []

  constructor(allocator: Allocator, service: Service) {
    this.#allocator = allocator
    this.#service = service
  }

  event(event: ServiceEvent): void {
    this.#events.push(event)
  }

  log(level: ServiceLog['level'], fields: ServiceLog['fields']): void {
    this.#logs.push({ level, fields })
  }

  /** The addresses as the status will show them. */
  shown(held: readonly Address[]): readonly Address[] {
    return this.#allocator.shownAs(held, this.#service)
  }

  assigned(held: readonly Address[]): void {
    const addresses = this.shown(held)
    this.event({ type: 'Normal', reason: 'IPAllocated', message: `Assigned IP ${quoteAddresses(addresses)}` })
    const ip = addresses.map(formatAddress)
    this.log('info', { event: 'ipAllocated', ip, msg: 'IP address assigned by controller' })
  }

  /** The Service lacks an address. Records why, for the condition, and what it waits for. */
  refused(reason: string, { wholeText, reasons, needs }: AllocationRefusal): void {
    this.condition = { reason, message: wholeText }
    this.reasons.push(...reasons)
    this.#needs.push(...needs)
  }

  /** `assigned` is what the Service should have. */
  build(assigned: readonly Address[], result: AllocationResult['result']): AllocationResult {
    const addresses = this.shown(assigned)
    for (const warning of allocationWarnings(this.#allocator, this.#service, addresses)) this.#warn(warning)
    const { sources, poolAt } = this.#allocator
    for (const { eventReason, logEvent, message } of sources.mapping?.changes(assigned, poolAt, this.#service) ?? []) {
      this.event({ type: 'Normal', reason: eventReason, message })
      this.log('info', { event: logEvent, msg: message })
    }
    for (const reason of formerAddressReasons(this.#allocator, this.#service)) {
      this.reasons.push(reason)
      this.event({ type: 'Normal', reason: 'FormerAddressAvailable', message: reason.message, lasts: true })
    }
    const held = this.#allocator.allocationOf(this.#service.key)
    const pool = held?.pool
    const changed = pool !== recordOf(this.#service, 'pool') || !shows(this.#service, addresses)
    if (changed) this.#warnDeprecated()
    const resetsIpMode = this.#checkIpMode(addresses)
    const [events, logs, reasons, needs] = [this.#events, this.#logs, this.reasons, this.#needs]
    return {
      addresses,
      joined: joinedAmong(assigned, held?.turns),
      pool,
      lastIps: lastIpsOf(this.#service, addresses),
      changed,
      resetsIpMode,
      condition: this.#verdictOn(addresses, pool),
      events,
      logs,
      reasons,
      needs,
      result,
    }
  }

  /** Returns whether another program has set `ipMode: Proxy` on one of the addresses, and reports the reset. */
  #checkIpMode(addresses: readonly Address[]): boolean {
    const proxied = this.#service.ingress.flatMap(({ address, hasProxyMode }) => (hasProxyMode && address) || [])
    const kept = proxied.filter(address => addresses.some(other => sameAddress(address, other)))
    if (kept.length === 0) return false
    const message = `Reset ipMode Proxy of ${quoteAddresses(kept)}, with which kube-proxy does not forward the traffic`
    this.event({ type: 'Warning', reason: 'IPModeReset', message, lasts: true })
    this.log('warn', { event: 'ipModeReset', msg: message })
    return true
  }

  /** A Service keeps an address that has a warning. The condition repeats warnings about addresses. */
  #warn(reason: Reason): void {
    const { code, forTenant: message = reason.message } = reason
    const isInUse = code === 'usedByCluster' || code === 'externalIPConflict'
    this.reasons.push(reason)
    if (isInUse) this.#warnings.push(message)
    this.event({ type: 'Warning', reason: isInUse ? 'AddressInUse' : code, message, lasts: true })
  }

  #verdictOn(addresses: readonly Address[], pool: string | undefined): AllocationCondition | undefined {
    if (this.#service.type !== 'LoadBalancer') return undefined
    const message = [`holds ${addresses.map(formatAddress).join(', ')} from pool ${pool}`, ...this.#warnings].join('; ')
    return { allocated: addresses.length > 0, ...(this.condition ?? { reason: 'Allocated', message }) }
  }

  /** The warning is repeated with each change of the Service. */
  #warnDeprecated(): void {
    const msg = 'The used annotation is deprecated. Support might get removed in future versions'
    for (const annotation of Object.keys(this.#service.annotations)) {
      if (!isDeprecatedAnnotation(annotation)) continue
      this.log('warn', { event: 'deprecatedAnnotation', annotation, msg })
      const message = `Service uses deprecated annotation ${annotation}`
      this.event({ type: 'Warning', reason: 'deprecatedAnnotation', message })
    }
  }
}
