import { compareAddresses, parseAddress } from '../../core/ip/index.ts'
import type { ServiceRow } from './services.ts'

/** One address of one Service. */
export interface AddressRow extends Omit<ServiceRow, 'addresses'> {
  /** Absent while the Service has none. */
  readonly address?: string
  /** `namespace/name`. */
  readonly service: string
}

/** In the order of the addresses. Services without one come last. */
export function addressRows(services: readonly ServiceRow[]): AddressRow[] {
  const rows = services.flatMap(({ id: service, addresses, ...rest }): AddressRow[] =>
    addresses.length === 0
      ? [{ id: service, service, ...rest }]
      : addresses.map(address => ({ id: `${service} ${address}`, address, service, ...rest })),
  )
  return rows
    .map(row => ({ row, address: parseAddress(row.address ?? '') }))
    .sort((a, b) =>
      a.address && b.address ? compareAddresses(a.address, b.address) : Number(!a.address) - Number(!b.address),
    )
    .map(({ row }) => row)
}
