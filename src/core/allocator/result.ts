import type { Address } from '../ip/index.ts'
import type { Reason } from '../reasons/reason.ts'
import type { Need } from './refusal.ts'

export interface ServiceEvent {
  readonly type: 'Normal' | 'Warning'
  readonly reason: string
  readonly message: string
  /** The event describes a state, not a change. It is reported once while the state lasts. */
  readonly lasts?: boolean
}

export interface ServiceLog {
  readonly level: 'debug' | 'info' | 'warn' | 'error'
  readonly fields: Readonly<Record<string, unknown>>
}

/** The condition that says whether a Service has its address, and why. */
export const ALLOCATED_CONDITION = 'metallb.io/AddressAllocated'

/** The condition's content, with the same text as events and log lines. */
export interface AllocationCondition {
  readonly allocated: boolean
  /** One word in CamelCase. */
  readonly reason: string
  readonly message: string
}

/** What a Service should have, and why. */
export interface AllocationResult {
  /** The entries for `status.loadBalancer.ingress`, in order. */
  readonly addresses: readonly Address[]
  /** The addresses that another Service had first, one of each family at most. */
  readonly joined: readonly Address[]
  /** The pool to record. Undefined: the record is removed. */
  readonly pool: string | undefined
  /** The last addresses to record. Undefined: the record is removed. */
  readonly lastIps: string | undefined
  /** Undefined if the Service is not a LoadBalancer. */
  readonly condition: AllocationCondition | undefined
  /** Whether the Service's addresses or its recorded pool have to change. */
  readonly changed: boolean
  /** Whether `ipMode: Proxy` has to be removed from an address that stays in the status. */
  readonly resetsIpMode: boolean
  readonly events: readonly ServiceEvent[]
  readonly logs: readonly ServiceLog[]
  /** Why the Service has this address or none, one reason for each step or pool. */
  readonly reasons: readonly Reason[]
  /** What has to become free for the Service to get what it lacks. */
  readonly needs: readonly Need[]
  /** Present while the Service waits to share an address again: when to reconcile it at the latest. */
  readonly waitMs?: number
  readonly result: 'success' | 'error, no retry'
}
