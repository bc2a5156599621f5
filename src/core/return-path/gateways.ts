/** Gateways that an administrator names in an annotation of the Node. */
import { type Address, isOnLink, parseAddress, sameAddress } from '../ip/index.ts'
import { excerpt } from '../text/excerpt.ts'
import type { KernelInterface, ReturnPathProblem } from './model.ts'

/** Comma-separated addresses, each with an optional interface: `192.0.2.1, fe80::1%eth1`. */
export const GATEWAYS_ANNOTATION = 'metallb.io/return-path-gateways'

export interface Gateway {
  readonly link: KernelInterface
  readonly address: Address
}

/** A wrong entry is reported, and the others still count. */
export function parseGateways(
  text: string,
  links: readonly KernelInterface[],
): { gateways: Gateway[]; problems: ReturnPathProblem[] } {
  const gateways: Gateway[] = []
  const problems: ReturnPathProblem[] = []
  for (const entry of text.split(/[\s,]+/).filter(Boolean)) {
    const result = parseEntry(entry, links, gateways)
    if (typeof result !== 'string') gateways.push(result)
    else
      problems.push({
        code: 'invalidGateway',
        message: `annotation ${GATEWAYS_ANNOTATION}: "${excerpt(entry)}" ${result}`,
      })
  }
  return { gateways, problems }
}

function parseEntry(entry: string, links: readonly KernelInterface[], earlier: readonly Gateway[]): Gateway | string {
  const [text = '', name] = entry.split(/%(.*)/)
  const address = parseAddress(text)
  if (address === undefined) return 'is not an IP address'
  const [link, second] = links.filter(one => (name === undefined ? isOnLink(address, one) : one.name === name))
  if (link === undefined)
    return name === undefined ? 'is in no subnet of this node' : 'names an interface that is missing or down'
  if (second !== undefined) return `fits ${link.name} and ${second.name}: write ${text}%INTERFACE`
  if (link.addresses.some(own => sameAddress(own.address, address))) return 'is an address of this node'
  if (earlier.some(other => other.link === link && other.address.family === address.family))
    return `is the second gateway of its IP family on ${link.name}`
  return { link, address }
}
