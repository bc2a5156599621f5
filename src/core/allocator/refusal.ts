import type { Pool } from '../config/index.ts'
import type { Address, Family } from '../ip/index.ts'
import { type AllocationCode, formatReason, type Reason, type ReasonCode } from '../reasons/reason.ts'

/**
 * What has to become free for the Service: an address of any pool, of one pool, or one certain address. `both`: only
 * together with an address of the other family from the same pool. Or the Service needs a grant.
 */
export type Need =
  | { readonly kind: 'auto'; readonly family: Family; readonly both?: boolean }
  | { readonly kind: 'pool'; readonly pool: string; readonly family: Family; readonly both?: boolean }
  | { readonly kind: 'address'; readonly family: Family; readonly value: bigint }
  | { readonly kind: 'grant'; readonly wish: GrantWish; readonly waitReason: string | undefined }

/** A Service that gets an address of the pool as soon as it has a grant. */
export interface GrantWish {
  readonly service: string
  readonly pool: string
  /** The Service's sharing group. Empty: it does not share. */
  readonly group: string
  readonly requested: Address | undefined
}

/** Why a Service gets no address, or not this one: a sentence and every reason behind it. */
export class AllocationRefusal {
  readonly message: string
  readonly reasons: readonly Reason[]
  /** Empty if only a new configuration or a change of the Service can help. */
  readonly needs: readonly Need[]
  /** Replaces `message` in events and conditions. */
  readonly #forTenant: string

  constructor(message: string, reasons: readonly Reason[], needs: readonly Need[] = [], forTenant = message) {
    this.message = message
    this.reasons = reasons
    this.needs = needs
    this.#forTenant = forTenant
  }

  /** The message and the reasons that the message does not mention, cut to the length of an event. */
  get text(): string {
    return this.#withDetails(this.#forTenant, EVENT_LENGTH)
  }

  /** As `text`, with all reasons, for conditions. */
  get wholeText(): string {
    return this.#withDetails(this.#forTenant, CONDITION_LENGTH)
  }

  /** As `wholeText`, with a message that may name Services of other namespaces. */
  get logText(): string {
    return this.#withDetails(this.message, CONDITION_LENGTH)
  }

  #withDetails(message: string, limit: number): string {
    const details = this.reasons.map(tenantText).filter(detail => detail !== message)
    if (details.length === 0) return message
    let shown = ''
    for (const [index, detail] of details.entries()) {
      const next = index === 0 ? detail : `${shown}; ${detail}`
      if (index > 0 && next.length > limit) return `${message} (${shown}; and ${details.length - index} more)`
      shown = next
    }
    return `${message} (${shown})`
  }
}

function tenantText(reason: Reason): string {
  if (reason.object?.kind === 'Service' && reason.forTenant !== undefined) return reason.forTenant
  return formatReason({ ...reason, message: reason.forTenant ?? reason.message })
}

/** Event messages are limited to 1024 bytes, including the text before this one. */
const EVENT_LENGTH = 600
/** Conditions are limited to 32 KiB. */
const CONDITION_LENGTH = 16_384

/** A refusal whose only reason is its message. */
export function refuse(code: AllocationCode, message: string, needs: readonly Need[] = []): AllocationRefusal {
  return new AllocationRefusal(message, [{ code, message }], needs)
}

export function poolReason(pool: Pool, code: ReasonCode, message: string, field?: string): Reason {
  return { code, message, object: { kind: 'IPAddressPool', namespace: pool.namespace, name: pool.name }, field }
}
