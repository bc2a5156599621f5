/** The record of a Service's last addresses. Tenants can write it, so it is a preference and grants nothing. */
import { type Address, formatAddress, parseAddress } from '../ip/index.ts'
import { LAST_IPS_ANNOTATION, POOL_ANNOTATION, type Service } from '../service.ts'
import { shownIngress } from './ingress.ts'
import { addressesPerFamily, firstOfEachFamily } from './request.ts'

/** More than a status ever has: 8 of each family, and those under old prefixes. */
const MAX_RECORDED = 64

/** The status counts before the annotation, which controllers of upstream and of 0.1.0 do not update. */
export function lastAddresses(service: Service): Address[] {
  if (service.type !== 'LoadBalancer') return []
  const isOurs = service.annotations[POOL_ANNOTATION] !== undefined
  const shown = isOurs ? shownIngress(service).filter(address => address !== undefined) : []
  return firstOfEachFamily(shown.length > 0 ? shown : recordedAddresses(service), addressesPerFamily(service))
}

/** A manifest that was copied under another name has the original's record, which does not count. */
function recordedAddresses({ key, annotations }: Service): Address[] {
  const [owner, list = ''] = annotations[LAST_IPS_ANNOTATION]?.split('=', 2) ?? []
  return owner === key ? list.split(',', MAX_RECORDED).flatMap(text => parseAddress(text) ?? []) : []
}

/** The value of LAST_IPS_ANNOTATION for a Service that gets these addresses, or none. */
export function lastIpsOf(service: Service, addresses: readonly Address[]): string | undefined {
  const last = addresses.length > 0 ? addresses : lastAddresses(service)
  return last.length === 0 ? undefined : `${service.key}=${last.map(formatAddress).join()}`
}
