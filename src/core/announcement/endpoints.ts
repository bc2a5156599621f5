import { parseAddress } from '../ip/index.ts'
import type { Endpoint } from '../kubernetes/service.ts'
import type { Admitted } from './admission.ts'
import type { ClusterState } from './cluster-state.ts'

/**
 * Endpoints that can serve traffic of the Service's addresses, of an address family that these have. A pod may be in
 * several EndpointSlices, because its ports differ or it moves from one to another. It counts once.
 */
export function servingEndpoints(
  { service, addresses }: Omit<Admitted, 'pool'>,
  { endpointsOf }: Pick<ClusterState, 'endpointsOf'>,
): Endpoint[] {
  const families = new Set(addresses.map(({ family }) => family))
  const serving = new Map<string, Endpoint>()
  for (const endpoint of endpointsOf(service.key)) {
    const [text = ''] = endpoint.addresses
    const address = parseAddress(text) // a slice may hold host names
    if (!endpoint.canServe || address === undefined || !families.has(address.family)) continue
    if (serving.get(text)?.nodeName === undefined) serving.set(text, endpoint)
  }
  return [...serving.values()]
}
