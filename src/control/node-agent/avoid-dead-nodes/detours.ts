/** Decides how new connections avoid the Pods of dead nodes. Values in, values out. */
import { type EndpointSliceResource, SERVICE_NAME_LABEL, type ServiceResource } from '../../../api/index.ts'
import { FAMILY_NAMES, parseAddress } from '../../../core/ip/index.ts'
import { groupBy } from '../../../core/sets.ts'
import type { Backend, Detour } from '../../../ports/index.ts'
import { frontendsOf } from '../frontends.ts'

export interface DetourInput {
  readonly services: readonly ServiceResource[]
  readonly slices: readonly EndpointSliceResource[]
  readonly deadNodes: ReadonlySet<string>
  readonly lbClass: string
  /** kube-proxy may know newer endpoints than this process. */
  readonly isStale: boolean
}

/** Each target is a rule that a new connection may have to pass. */
export const MAX_TARGETS = 256

export function planDetours({ services, slices, deadNodes, lbClass, isStale }: DetourInput): Detour[] {
  const byService = groupBy(slices, ({ metadata }) => `${metadata.namespace}/${metadata.labels?.[SERVICE_NAME_LABEL]}`)
  const isAffected = ({ endpoints }: EndpointSliceResource) => endpoints?.some(one => deadNodes.has(one.nodeName ?? ''))
  return services.flatMap(service => {
    const own = byService.get(`${service.metadata.namespace}/${service.metadata.name}`)
    if (!own?.some(isAffected)) return []
    const mayChoose = !isStale && isChosenAtRandom(service, own)
    return frontendsOf(service, lbClass).flatMap(({ name, address, protocol, port }) => {
      const ofFamily = own.filter(({ addressType }) => addressType === FAMILY_NAMES[address.family])
      const { dead, living } = backendsOf(ofFamily, name, deadNodes)
      // The verdict may be wrong, so the last endpoints are never avoided.
      if (protocol === 'sctp' || dead.length === 0 || living.length === 0) return []
      return { address, protocol, port, dead, targets: mayChoose && living.length <= MAX_TARGETS ? living : [] }
    })
  })
}

/** Whether kube-proxy does nothing but choose any ready endpoint, and masquerade. Only that is done in its place. */
function isChosenAtRandom({ spec = {}, status }: ServiceResource, slices: readonly EndpointSliceResource[]): boolean {
  return (
    spec.externalTrafficPolicy !== 'Local' &&
    spec.sessionAffinity !== 'ClientIP' &&
    !spec.loadBalancerSourceRanges?.length &&
    !status?.loadBalancer?.ingress?.some(({ ipMode }) => ipMode === 'Proxy') &&
    !slices.some(({ endpoints }) => endpoints?.some(({ hints }) => hints !== undefined))
  )
}

/** A dead endpoint counts also when it is no longer ready, because kube-proxy follows that only a moment later. */
function backendsOf(
  slices: readonly EndpointSliceResource[],
  portName: string,
  deadNodes: ReadonlySet<string>,
): Record<'dead' | 'living', Backend[]> {
  const dead: Backend[] = []
  const living: Backend[] = []
  for (const { ports, endpoints } of slices) {
    const port = ports?.find(({ name = '' }) => name === portName)?.port
    for (const { addresses, conditions, nodeName = '' } of endpoints ?? []) {
      const address = parseAddress(addresses?.[0] ?? '')
      if (address === undefined || port === undefined) continue
      if (deadNodes.has(nodeName)) dead.push({ address, port })
      else if (conditions?.ready !== false) living.push({ address, port })
    }
  }
  return { dead, living }
}
