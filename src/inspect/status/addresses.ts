import { compareAddresses, parseAddress } from '../../core/ip/index.ts'
import { familyOfText } from './routes.ts'
import type { ServiceRow } from './services.ts'

/** One address of one Service. */
export interface AddressRow extends Omit<ServiceRow, 'addresses' | 'bgpByFamily' | 'noRoute'> {
  /** Absent while the Service has none. */
  readonly address?: string
  /** `namespace/name`. */
  readonly service: string
}

/** In the order of the addresses. Services without one come last. */
export function addressRows(services: readonly ServiceRow[]): AddressRow[] {
  return services
    .flatMap(rowsOfService)
    .map(row => ({ row, address: parseAddress(row.address ?? '') }))
    .sort((a, b) =>
      a.address && b.address ? compareAddresses(a.address, b.address) : Number(!a.address) - Number(!b.address),
    )
    .map(({ row }) => row)
}

function rowsOfService({ id: service, addresses, bgpByFamily, noRoute: _, ...rest }: ServiceRow): AddressRow[] {
  if (addresses.length === 0) return [{ id: service, service, ...rest }]
  return addresses.map(address => {
    const row = { id: `${service} ${address}`, address, service, ...rest }
    const bgp = bgpByFamily?.[familyOfText(address)]
    if (bgp === undefined) return row
    return { ...row, bgp, problem: bgp.length === 0 ? row.problem : undefined }
  })
}
