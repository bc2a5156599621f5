/** A DHCP lease of a Service, as the cluster stores it. Stored times are milliseconds since 1970. */
import { type Address, formatAddress, type Mac } from '../ip/index.ts'
import { formatTimestamp } from '../kubernetes/timestamp.ts'

/** How the DHCP server knows a client. It is the same on every node, so any of them can renew the lease. */
export interface ClientIdentity {
  /** The text of option 61. */
  readonly clientId: string
  /** The text of option 12. */
  readonly hostName: string
  /** The hardware address in the messages (chaddr). Absent: that of the sending node. */
  readonly mac?: Mac | undefined
}

/** What the controller requests. */
export interface LeaseRequest extends ClientIdentity {
  /** The name of the DHCPLease. */
  readonly name: string
  /** `namespace/name` of the Service that the lease is for. Others may share the address, and outlive that Service. */
  readonly service: string
  readonly pool: string
  readonly interface: string
  /** No other address will do. */
  readonly requested?: Address | undefined
}

/** What a server has granted. */
export interface Binding {
  readonly address: Address
  /** The server identifier, option 54. */
  readonly server: Address
  /** The MAC of the server, or of the relay agent in front of it. */
  readonly serverMac: Mac
  /** When the request was sent that the server acknowledged last. */
  readonly renewedAt: number
  /** T1 and T2 of RFC 2131 section 4.4.5. */
  readonly renewAt: number
  readonly rebindAt: number
  readonly expiresAt: number
}

export const LEASE_PROBLEMS = [
  'NoOffer',
  'OutsidePool',
  'NotRequestedAddress',
  'NodeAddress',
  'LeasedToOther',
  'AddressInUse',
  'LeaseTooShort',
  'Refused',
  'NotRenewed',
  'Expired',
] as const

/** Why there is no binding, or it is at risk. The Service's owners read the message, so it names no other Service. */
export interface LeaseProblem {
  readonly reason: (typeof LEASE_PROBLEMS)[number]
  readonly message: string
}

/** What the speakers have achieved. */
export interface LeaseStatus {
  /** The node that renewed the lease last, or that is requesting one. */
  readonly node?: string | undefined
  readonly binding?: Binding | undefined
  /** The address of a binding that was lost. It is requested again. */
  readonly previous?: Address | undefined
  readonly problem?: LeaseProblem | undefined
}

export interface DhcpLease extends LeaseRequest, LeaseStatus {
  /** No Service uses the address any more, and a speaker is to give it back. */
  readonly release: boolean
}

/** What decides whether a Service may hold the address of a lease. */
export interface KnownLease {
  /** The key of the Service that the lease was made for. */
  readonly service: string
  /** Absent while the server has granted none. */
  readonly address?: Address | undefined
  /** Why there is no address, if that is known. */
  readonly problem?: string | undefined
}

export function knownLeaseOf({ service, release, binding, problem }: DhcpLease): KnownLease {
  if (release) return { service }
  return binding === undefined ? { service, problem: problem?.message } : { service, address: binding.address }
}

const MAX_RENEWAL_MS = 300_000

/** A renewal that has not succeeded by this time is worth a warning. Until then every node has tried it. */
export function overdueAt({ renewAt, rebindAt }: Binding): number {
  return renewAt + Math.min((rebindAt - renewAt) / 2, MAX_RENEWAL_MS)
}

export function overdueText({ address, server, expiresAt }: Binding): string {
  const lease = `the DHCP lease of ${formatAddress(address)} from ${formatAddress(server)} could not be renewed`
  return `${lease}: the Service loses the address at ${formatTimestamp(expiresAt)}`
}

/** The state of a lease in one sentence. */
export function leaseText({ binding, problem, node, hostName, interface: name }: DhcpLease): string {
  if (binding !== undefined) {
    const { address, server, expiresAt } = binding
    const lease = `${formatAddress(address)} is leased from ${formatAddress(server)} as ${hostName}`
    return `${lease} until ${formatTimestamp(expiresAt)}, last renewed by node ${node}`
  }
  if (node === undefined) return `no speaker has requested a lease on ${name}`
  return problem?.message ?? `node ${node} is requesting a lease on ${name}`
}
