/**
 * The records of a Service's addresses. The last ones are those that it has, or had until it became pending. The former
 * ones are those that it has lost, whatever the cause. Tenants can supply both records, so they are preferences and
 * grant nothing.
 */
import { type Address, formatAddress, parseAddress } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import { recordOf } from '../kubernetes/service-records.ts'
import { shownAddresses, without } from './ingress.ts'
import { addressesPerFamily, firstOfEachFamily } from './request.ts'

/** More than a status ever has: 8 of each family, and the same under earlier mappings. */
const MAX_RECORDED = 64

/** So many changes in a row can be undone. */
const MAX_CHANGES = 4

/** As many of the last addresses as the Service requests now. */
export function lastAddresses(service: Service): Address[] {
  return firstOfEachFamily(allLastAddresses(service), addressesPerFamily(service))
}

/**
 * The addresses in the status count before the record, which upstream's controller does not update. A
 * record that has them and more is that of a Service that waits to share the others again.
 */
export function allLastAddresses(service: Service): Address[] {
  if (service.type !== 'LoadBalancer') return []
  const isOurs = recordOf(service, 'pool') !== undefined
  const shown = isOurs ? shownAddresses(service) : []
  const recorded = recordedAddresses(service, 'lastIps')
  const hasMore = recorded.length > shown.length && without(shown, recorded).length === 0
  return hasMore ? recorded : shown
}

/** The newest first. */
export function formerAddresses(service: Service): Address[] {
  return service.type === 'LoadBalancer' ? recordedAddresses(service, 'formerIps') : []
}

/** Puts the addresses that were just lost before the older ones, and drops the oldest. */
export function withLost(service: Service, lost: readonly Address[], older: readonly Address[]): Address[] {
  return firstOfEachFamily([...lost, ...without(older, lost)], MAX_CHANGES * addressesPerFamily(service))
}

/** A manifest that was copied under another name has the original's record, which does not count. */
export function recordedAddresses(service: Service, record: 'lastIps' | 'formerIps'): Address[] {
  const [owner, list = ''] = recordOf(service, record)?.split('=', 2) ?? []
  return owner === service.key ? list.split(',', MAX_RECORDED).flatMap(text => parseAddress(text) ?? []) : []
}

/** The record for a Service that gets these addresses, or none. */
export function lastIpsOf(service: Service, addresses: readonly Address[]): string | undefined {
  return formatRecord(service, addresses.length > 0 ? addresses : lastAddresses(service))
}

/** Undefined if there is nothing to record. */
export function formatRecord({ key }: Service, addresses: readonly Address[]): string | undefined {
  return addresses.length === 0 ? undefined : `${key}=${addresses.map(formatAddress).join()}`
}
