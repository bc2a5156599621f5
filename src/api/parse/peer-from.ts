/** The annotation by which each node takes its default gateways for the routers of a BGPPeer. */
import type { ConfiguredPeer } from '../../core/config/index.ts'
import { type Family, parseAddress } from '../../core/ip/index.ts'
import { excerpt } from '../../core/text/excerpt.ts'
import { type BGPPeerResource, PEER_FROM } from '../bgp-peer.ts'
import type { ObjectReport } from './objects.ts'

const PATH = `metadata.annotations[${PEER_FROM}]`

const FAMILIES: ReadonlyMap<string, readonly Family[]> = new Map([
  ['default-gateways', ['ipv4', 'ipv6']],
  ['default-gateways-ipv4', ['ipv4']],
  ['default-gateways-ipv6', ['ipv6']],
])

/** `value` is that of the annotation. A source address leaves only the gateways of its family. */
export function gatewaysOf(value: string, { spec }: BGPPeerResource, on: ObjectReport): ConfiguredPeer['endpoint'] {
  const families = FAMILIES.get(value)
  if (families === undefined) {
    const known = [...FAMILIES.keys()].join(', ')
    on.error({ path: PATH, message: `invalid ${PEER_FROM} ${JSON.stringify(excerpt(value))}, must be one of ${known}` })
    return { gateways: [] }
  }
  for (const field of ['peerAddress', 'interface'] as const)
    if (spec?.[field])
      on.error({
        path: `spec.${field}`,
        message: `peer has both ${field} and the annotation ${PEER_FROM}`,
        hint: 'remove one of them: metallb.io/node-overrides can give some nodes a peerAddress',
      })
  const source = parseAddress(spec?.sourceAddress ?? '')
  const gateways = families.filter(family => family === (source?.family ?? family))
  if (gateways.length === 0)
    on.error({ path: 'spec.sourceAddress', message: `the source address is not of the family of ${value}` })
  return { gateways }
}
