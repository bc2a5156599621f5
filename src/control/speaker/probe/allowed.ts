/**
 * Which endpoints a probe may connect to. Tenants write EndpointSlices, with any address, node name and target, and a
 * speaker connects from the network of its node. So nothing that a slice says about an address counts.
 */
import { type EndpointSliceResource, type NodeResource, parseEndpoints } from '../../../api/index.ts'
import { formatAddress, parseAddress, rangeContains } from '../../../core/ip/index.ts'
import { usedRanges } from '../../shared/cluster-use/index.ts'

/** The value of `endpoints=` with which the administrator allows every address. */
export const ANY_ENDPOINT = 'any'

/**
 * The addresses of serving endpoints that are neither a node's, nor in the Pod range of a node, nor among `allowed`.
 */
export function unknownEndpoints(
  slices: readonly EndpointSliceResource[],
  nodes: readonly NodeResource[],
  allowed: readonly string[] = [],
): string[] {
  const ranges = usedRanges({ nodes })
  const named = new Set(allowed.flatMap(text => parseAddress(text) ?? []).map(formatAddress))
  const isKnown = (text: string) => {
    const address = parseAddress(text)
    if (address === undefined) return false
    return named.has(formatAddress(address)) || ranges.some(({ range }) => rangeContains(range, address))
  }
  const serving = slices.flatMap(parseEndpoints).filter(({ canServe }) => canServe)
  return [...new Set(serving.flatMap(({ addresses }) => addresses))].filter(text => !isKnown(text))
}
