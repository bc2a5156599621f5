/** What a Service requests: families, addresses, a pool. */
import { type Address, type Family, parseAddress, sameAddress } from '../ip/index.ts'
import { annotationOf, type Service } from '../kubernetes/service.ts'
import { placeholderAdvice } from '../text/placeholders.ts'
import { AllocationRefusal, refuse } from './refusal.ts'
import { quote, quoteList } from './text.ts'

export type Families = Family | 'dual'

/** The families a new allocation must or may have. */
export interface FamilyRequest {
  readonly families: Families
  /** One family is enough (PreferDualStack). */
  readonly oneIsEnough: boolean
  /** The preferred family if only one is available. */
  readonly primary: Family
}

/** One address gives its family, two of different families give `dual`. Everything else is refused. */
export function familiesOf(addresses: readonly { text: string; address?: Address }[]): Families | AllocationRefusal {
  const shown = () => quoteList(addresses.map(({ text }) => text))
  const failed = (what: string) => refuse('invalidFamilies', `IPFamilyForAddresses: ${what} ${shown()}`)
  if (addresses.length < 1 || addresses.length > 2) return failed(`invalid ips length ${addresses.length}`)
  const [first, second] = addresses.map(({ address }) => address?.family)
  if (first === undefined || (addresses.length === 2 && second === undefined)) return failed('Invalid address')
  if (second === undefined) return first
  return first === second ? failed('same address family') : 'dual'
}

function clusterFamilies({ clusterIPs }: Service): Families | AllocationRefusal {
  return familiesOf(clusterIPs.map(text => ({ text, address: parseAddress(text) })))
}

/** The families that the Service needs, or why its cluster IPs do not show them. */
export function familyRequestOf(service: Service): FamilyRequest | AllocationRefusal {
  const families = clusterFamilies(service)
  if (families instanceof AllocationRefusal) return families
  return { families, oneIsEnough: prefersDual(service), primary: service.primaryFamily ?? 'ipv4' }
}

export function prefersDual(service: Service): boolean {
  return service.ipFamilyPolicy === 'PreferDualStack'
}

const MAX_PER_FAMILY = 8

/**
 * How many addresses of each family a Service requests (`metallb.io/addresses-per-family`). 1 if the annotation is
 * missing, is not a number from 1 to 8, or if the Service requests certain addresses.
 */
export function addressesPerFamily(service: Service): number {
  const text = service.annotations['metallb.io/addresses-per-family'] ?? '1'
  const named = service.loadBalancerIP !== '' || (annotationOf(service, 'loadBalancerIPs') ?? '') !== ''
  const count = /^[0-9]+$/.test(text) && !named ? Number(text) : 1
  return count >= 1 && count <= MAX_PER_FAMILY ? count : 1
}

/** The first `count` addresses of each family, in order. One that another program wrote twice counts once. */
export function firstOfEachFamily(addresses: readonly Address[], count: number): Address[] {
  const taken: Record<Family, Set<bigint>> = { ipv4: new Set(), ipv6: new Set() }
  return addresses.filter(({ family, value }) => {
    const values = taken[family]
    return values.size < count && !values.has(value) && values.add(value)
  })
}

/** `metallb.io/address-pool` as written. Undefined if the Service requests no pool. */
export function requestedPool(service: Service): string | undefined {
  return annotationOf(service, 'address-pool') || undefined
}

const BOTH = 'service can not have both metallb.io/loadBalancerIPs and svc.Spec.LoadBalancerIP'

/** The requested addresses in the order written. Empty if the Service requests none. */
export function requestedAddresses(service: Service): Address[] | AllocationRefusal {
  const annotation = annotationOf(service, 'loadBalancerIPs') ?? ''
  const { loadBalancerIP } = service
  if (annotation !== '' && loadBalancerIP !== '') return refuse('conflictingRequest', BOTH)
  if (loadBalancerIP !== '') {
    const address = parseAddress(loadBalancerIP)
    if (address !== undefined) return [address]
    return invalidRequest('spec.loadBalancerIP', loadBalancerIP)
  }
  return annotation === '' ? [] : annotatedAddresses(annotation)
}

function annotatedAddresses(annotation: string): Address[] | AllocationRefusal {
  const entries = annotation.split(',').map(part => ({ text: part.trim(), address: parseAddress(part.trim()) }))
  if (entries.some(({ address }) => address === undefined))
    return invalidRequest('metallb.io/loadBalancerIPs:', annotation)
  const families = familiesOf(entries)
  return families instanceof AllocationRefusal ? families : entries.map(({ address }) => address!)
}

function invalidRequest(field: string, text: string): AllocationRefusal {
  const advice =
    placeholderAdvice(text) ?? (/\/\d+\s*(,|$)/.test(text) ? 'write it without a prefix length' : undefined)
  return refuse('invalidRequest', `invalid ${field} ${quote(text)}${advice === undefined ? '' : ` (${advice})`}`)
}

/**
 * Whether the Service holds the requested addresses, in any order. With `otherFamilyFree` it may also hold an address
 * of the other family.
 */
export function requestMet(requested: readonly Address[], held: readonly Address[], otherFamilyFree: boolean): boolean {
  const has = requested.every(one => held.some(address => sameAddress(one, address)))
  return has && (otherFamilyFree || held.length === requested.length)
}

/** 0 for a Service that requests addresses, 1 for one that requests a pool, 2 for others. */
export function choiceOf(service: Service): number {
  const requested = requestedAddresses(service)
  if (!Array.isArray(requested) || requested.length > 0) return 0
  return requestedPool(service) === undefined ? 2 : 1
}
