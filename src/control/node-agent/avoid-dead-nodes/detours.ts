/** Decides how new connections avoid the Pods of dead nodes. Values in, values out. */
import {
  type EndpointHints,
  type EndpointSliceResource,
  SERVICE_NAME_LABEL,
  type ServiceResource,
} from '../../../api/index.ts'
import { groupBy } from '../../../core/collections/group-by.ts'
import { type Address, FAMILY_NAMES, parseAddress } from '../../../core/ip/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import type { Backend, Detour } from '../../../ports/index.ts'
import { addressesOf, portsOf } from '../frontends.ts'
import { type Location, preferredEndpoints } from './topology.ts'

export interface DetourInput {
  readonly services: readonly ServiceResource[]
  readonly slices: readonly EndpointSliceResource[]
  readonly deadNodes: ReadonlySet<string>
  readonly location: Location
  readonly lbClass: string
  /** kube-proxy may know newer endpoints than this process. */
  readonly isStale: boolean
}

export interface DetourPlan {
  readonly detours: readonly Detour[]
  /** What Services lose because they exceed their budget. */
  readonly warnings: readonly string[]
}

interface Endpoint {
  readonly address: Address
  /** By name. The endpoints of a slice share one map. */
  readonly ports: ReadonlyMap<string, number | undefined>
  readonly hints?: EndpointHints
  readonly isReady: boolean
  readonly isDead: boolean
}

/** Each target is a rule that a new connection may have to pass. */
export const MAX_TARGETS = 256
/**
 * The most backends in all detours of one Service. There is one for each port and Pod, and the rules of all Services
 * are written together, so one large Service could otherwise delay the others by seconds.
 */
export const SERVICE_BUDGET = 4096

export function planDetours(input: DetourInput): DetourPlan {
  const { services, slices, deadNodes, lbClass } = input
  const byService = groupBy(slices, ({ metadata }) => `${metadata.namespace}/${metadata.labels?.[SERVICE_NAME_LABEL]}`)
  const isAffected = ({ endpoints }: EndpointSliceResource) => endpoints?.some(one => deadNodes.has(one.nodeName ?? ''))
  const plans = services.flatMap(service => {
    const own = byService.get(objectKey(service.metadata))
    if (!own?.some(isAffected)) return []
    const addresses = addressesOf(service, lbClass)
    return addresses.map(address => {
      const ofFamily = own.filter(({ addressType }) => addressType === FAMILY_NAMES[address.family])
      const endpoints = ofFamily.flatMap(slice => endpointsOf(slice, deadNodes))
      return planAddress({ service, address, endpoints, budget: SERVICE_BUDGET / addresses.length }, input)
    })
  })
  return {
    detours: plans.flatMap(({ detours }) => detours),
    warnings: [...new Set(plans.flatMap(({ warnings }) => warnings))],
  }
}

interface ServiceAddress {
  readonly service: ServiceResource
  readonly address: Address
  readonly endpoints: readonly Endpoint[]
  readonly budget: number
}

/** A node may be taken for dead by mistake, so its Pods are avoided only if the Service has a ready Pod elsewhere. */
function planAddress(
  { service, address, endpoints, budget }: ServiceAddress,
  { location, isStale }: DetourInput,
): DetourPlan {
  const ports = portsOf(service).filter(isCovered)
  // A dead endpoint counts also when it is no longer ready, because kube-proxy follows that only a moment later.
  const dead = endpoints.filter(({ isDead }) => isDead)
  const ready = endpoints.filter(({ isReady }) => isReady)
  const targets = preferredEndpoints(ready.filter(isLiving), location)
  if (dead.length === 0 || targets.length === 0) return { detours: [], warnings: [] }

  const detoursOf = (some: typeof ports, to: readonly Endpoint[]): Detour[] =>
    some
      .map(({ name, protocol, port }) => ({
        address,
        protocol,
        port,
        dead: backendsOf(dead, name),
        targets: backendsOf(to, name),
      }))
      .filter(detour => detour.dead.length > 0)

  const mayChoose = !isStale && whyNotOurChoice(service, targets.length) === undefined
  if (mayChoose && isWithinBudget(ports.length, dead.length, targets.length, budget))
    return { detours: detoursOf(servedBy(targets, ports), targets), warnings: [] }

  // The fallback drops packets to dead Pods, so that kube-proxy chooses again. That helps only if there is a live Pod
  // among those that the topology hints give to kube-proxy, which still takes the dead ones for ready.
  const retried = servedBy(preferredEndpoints(ready, location).filter(isLiving), ports)
  const covered = retried.slice(0, Math.floor(budget / dead.length))
  const isOverBudget = mayChoose || covered.length < retried.length
  return {
    detours: detoursOf(covered, []),
    warnings: isOverBudget ? [budgetWarning(service, covered.length, ports.length)] : [],
  }
}

const isLiving = ({ isDead }: Endpoint): boolean => !isDead

function budgetWarning({ metadata }: ServiceResource, covered: number, all: number): string {
  return (
    `Service ${objectKey(metadata)} has more than ${SERVICE_BUDGET} combinations of address, port and Pod: ` +
    `${covered} of its ${all} ports avoid dead Pods, and only when the client repeats its first packet`
  )
}

/**
 * Why the first packet of a new connection may still go to a dead Pod of the Service. Undefined if it goes to a living
 * one on every port. The numbers are those of the Pods. The text follows "the Service has".
 */
export function whyNotRedirected(service: ServiceResource, dead: number, living: number): string | undefined {
  const ports = portsOf(service)
  if (!ports.every(isCovered)) return 'a port of SCTP'
  const addresses = service.status?.loadBalancer?.ingress?.length ?? 1
  const fits = isWithinBudget(ports.length, dead, living, SERVICE_BUDGET / addresses)
  return whyNotOurChoice(service, living) ?? (fits ? undefined : 'too many combinations of address, port and Pod')
}

/** Our rules choose a random endpoint and masquerade. They can replace kube-proxy's only where those do no more. */
function whyNotOurChoice({ spec = {}, status }: ServiceResource, targets: number): string | undefined {
  if (spec.externalTrafficPolicy === 'Local') return 'externalTrafficPolicy Local'
  if (spec.sessionAffinity === 'ClientIP') return 'sessionAffinity'
  if (spec.loadBalancerSourceRanges?.length) return 'loadBalancerSourceRanges'
  if (status?.loadBalancer?.ingress?.some(({ ipMode }) => ipMode === 'Proxy')) return 'ipMode Proxy'
  return targets > MAX_TARGETS ? `more than ${MAX_TARGETS} other Pods` : undefined
}

function isWithinBudget(ports: number, dead: number, targets: number, budget: number): boolean {
  return ports * (dead + targets) <= budget
}

function isCovered({ protocol }: { readonly protocol: string }): boolean {
  return protocol !== 'sctp'
}

function endpointsOf(slice: EndpointSliceResource, deadNodes: ReadonlySet<string>): Endpoint[] {
  const ports = new Map(slice.ports?.map(({ name = '', port }) => [name, port]))
  return (slice.endpoints ?? []).flatMap(({ addresses, conditions, hints, nodeName = '' }) => {
    const address = parseAddress(addresses?.[0] ?? '')
    if (address === undefined) return []
    return { address, ports, hints, isReady: conditions?.ready !== false, isDead: deadNodes.has(nodeName) }
  })
}

/** A Pod may lack a named target port. */
function servedBy<Port extends { name: string }>(endpoints: readonly Endpoint[], ports: readonly Port[]): Port[] {
  const ofSlices = [...new Set(endpoints.map(endpoint => endpoint.ports))]
  return ports.filter(({ name }) => ofSlices.some(numbers => numbers.get(name) !== undefined))
}

function backendsOf(endpoints: readonly Endpoint[], portName: string): Backend[] {
  return endpoints.flatMap(({ address, ports }) => {
    const port = ports.get(portName)
    return port === undefined ? [] : { address, port }
  })
}
