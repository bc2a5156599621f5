import type { AddressSources } from '../../core/allocator/index.ts'
import { LeaseGrants } from '../../core/dhcp/index.ts'
import { HOST_PARTS } from '../../core/link-prefix/index.ts'

/** DHCP and changing prefixes join the allocator here, so that the controller and `metallbctl` decide alike. */
export const ADDRESS_SOURCES: AddressSources = { grants: new LeaseGrants(), mapping: HOST_PARTS }
