/** What the status of a Service shows. */
import { type Address, formatAddress, sameAddress } from '../ip/index.ts'
import type { Ingress, Service } from '../kubernetes/service.ts'
import type { FamilyRequest } from './request.ts'

/** The addresses in the status. Undefined for entries that are not addresses. */
export function shownIngress({ ingress }: Service): (Address | undefined)[] {
  return ingress.filter(({ text }) => text !== '').map(({ address }) => address)
}

export function shownAddresses({ ingress }: Service): Address[] {
  return ingress.flatMap(({ address }) => address ?? [])
}

/** The Service with the addresses in its status as their pools list them. Several may be mapped from one. */
export function withListedAddresses(
  allocator: { listedAs(address: Address, service: Service): Address },
  service: Service,
): Service {
  const ingress: Ingress[] = []
  let isMapped = false
  for (const entry of service.ingress) {
    const listed = entry.address && allocator.listedAs(entry.address, service)
    isMapped ||= listed !== entry.address
    if (listed === undefined || listed === entry.address) ingress.push(entry)
    else if (!ingress.some(({ address }) => address !== undefined && sameAddress(address, listed)))
      ingress.push({ text: formatAddress(listed), address: listed })
  }
  return isMapped ? { ...service, ingress } : service
}

export function hasBothFamilies(addresses: readonly (Address | undefined)[]): boolean {
  return new Set(addresses.flatMap(address => address?.family ?? [])).size > 1
}

export function isAmong(addresses: readonly Address[], address: Address): boolean {
  return addresses.some(other => sameAddress(other, address))
}

export function without(addresses: readonly Address[], others: readonly Address[]): Address[] {
  return addresses.filter(address => !isAmong(others, address))
}

/** The current addresses of the families that the Service still requests. */
export function inRequestedFamilies(
  current: readonly Address[],
  { families }: FamilyRequest,
  { ipFamilyPolicy }: Service,
): readonly Address[] {
  if (families !== 'dual') return current.filter(({ family }) => family === families)
  return current.length === 1 && ipFamilyPolicy === 'SingleStack' ? [] : current
}

/** Whether the status has exactly these addresses. Other fields of its entries belong to other controllers. */
export function shows(service: Service, addresses: readonly Address[]): boolean {
  if (addresses.length === 0) return service.ingress.length === 0
  const shown = shownIngress(service)
  if (shown.length !== addresses.length) return false
  return shown.every((address, index) => address !== undefined && sameAddress(address, addresses[index]!))
}
