/** The record of a Service's last addresses. Tenants can supply it, so it is a preference and grants nothing. */
import { type Address, formatAddress, parseAddress } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import { recordOf } from '../kubernetes/service-records.ts'
import { shownIngress, without } from './ingress.ts'
import { addressesPerFamily, firstOfEachFamily } from './request.ts'

/** More than a status ever has: 8 of each family, and those under old prefixes. */
const MAX_RECORDED = 64

/**
 * The addresses in the status count before the record, which controllers of upstream and of 0.1.0 do not update. A
 * record that has them and more is that of a Service that waits to share the others again.
 */
export function lastAddresses(service: Service): Address[] {
  if (service.type !== 'LoadBalancer') return []
  const isOurs = recordOf(service, 'pool') !== undefined
  const shown = isOurs ? shownIngress(service).filter(address => address !== undefined) : []
  const recorded = recordedAddresses(service)
  const hasMore = recorded.length > shown.length && without(shown, recorded).length === 0
  return firstOfEachFamily(hasMore ? recorded : shown, addressesPerFamily(service))
}

/** A manifest that was copied under another name has the original's record, which does not count. */
function recordedAddresses(service: Service): Address[] {
  const [owner, list = ''] = recordOf(service, 'lastIps')?.split('=', 2) ?? []
  return owner === service.key ? list.split(',', MAX_RECORDED).flatMap(text => parseAddress(text) ?? []) : []
}

/** The record for a Service that gets these addresses, or none. */
export function lastIpsOf(service: Service, addresses: readonly Address[]): string | undefined {
  const last = addresses.length > 0 ? addresses : lastAddresses(service)
  return last.length === 0 ? undefined : `${service.key}=${last.map(formatAddress).join()}`
}
