/** Whether a Service has anything to announce at all, by any protocol. */
import type { Config, Pool } from '../config/index.ts'
import { type Address, formatAddress, sameAddress } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import { recordOf } from '../kubernetes/service-records.ts'
import { addressesToAnnounce, poolHas } from '../link-prefix/index.ts'
import type { AnnouncementCode, Reason } from '../reasons/reason.ts'

/** A Service whose addresses are valid and lie in one pool. */
export interface Admitted {
  readonly service: Service
  /** In the order of the status; never empty. */
  readonly addresses: readonly Address[]
  readonly pool: Pool
}

export type Admission = Admitted | { readonly reasons: readonly [Reason, ...Reason[]] }

/** `isLeased` is asked about IPv4 addresses of pools with DHCP. Without it, the Service's status counts. */
export function admit(service: Service, config: Config, isLeased?: (address: Address) => boolean): Admission {
  const refuse = (code: AnnouncementCode, field: string, message: string): Admission => ({
    reasons: [{ code, message, object: objectOf(service), field }],
  })
  if (service.type !== 'LoadBalancer') return refuse('notLoadBalancer', 'spec.type', `type is ${service.type}`)
  const field = 'status.loadBalancer.ingress'
  if (service.ingress.length === 0) return refuse('noIPAllocated', field, 'the controller has assigned no address yet')
  const addresses: Address[] = []
  for (const { text, address } of service.ingress) {
    if (address === undefined) return refuse('invalidIP', field, `invalid LoadBalancer IP ${JSON.stringify(text)}`)
    addresses.push(address)
  }
  const pool = poolOf(addresses, config, service)
  if (pool === undefined)
    return refuse('ipNotAllowed', field, `no single pool contains ${addresses.map(formatAddress).join(' and ')}`)
  const unleased = pool.dhcp && addresses.find(address => address.family === 'ipv4' && isLeased?.(address) === false)
  if (unleased !== undefined) return refuse('notLeased', field, `${formatAddress(unleased)} has no valid DHCP lease`)
  return { service, addresses: addressesToAnnounce(pool, addresses), pool }
}

/** The pool that contains all the addresses. `holder` is a Service that has them. */
export function poolOf(
  addresses: readonly Address[],
  config: Pick<Config, 'pools'>,
  holder?: Service,
): Pool | undefined {
  const find = (allocatedFrom?: string) =>
    config.pools.find(pool => addresses.every(address => poolHas(pool, address, allocatedFrom)))
  return find() ?? find(holder && recordOf(holder, 'pool'))
}

/** Whether both have the same addresses, in any order. */
export function sameAddresses(a: readonly Address[], b: readonly Address[]): boolean {
  return a.length === b.length && a.every(address => b.some(other => sameAddress(address, other)))
}

export function objectOf({ namespace, name }: Service): Reason['object'] {
  return { kind: 'Service', namespace, name }
}
