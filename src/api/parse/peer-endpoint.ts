/** Reads where a BGPPeer's router is: at an address, at a link-local address on an interface, or on an interface. */
import type { Peer } from '../../core/config/index.ts'
import { isLinkLocal, parseAddress, splitZone } from '../../core/ip/index.ts'
import { excerpt } from '../../core/text/excerpt.ts'
import type { BGPPeerResource } from '../bgp-peer.ts'
import type { ObjectReport } from './objects.ts'

/** The names that Linux allows for an interface, without control characters. */
const ZONE = /^(?!\.\.?$)[^\s/:%\p{C}]{1,15}$/u

export function endpointOf(spec: NonNullable<BGPPeerResource['spec']>, on: ObjectReport): Peer['endpoint'] {
  const { peerAddress = '', interface: name = '' } = spec
  const path = 'spec.peerAddress'
  if (peerAddress === '') {
    if (name === '') on.error({ path, message: 'peer has no Address or Interface specified' })
    return { interface: name }
  }
  const written = splitZone(peerAddress)
  const address = parseAddress(written.address)
  const needsZone = address !== undefined && isLinkLocal(address)
  const zone = written.zone ?? (name || undefined)
  if (name !== '' && (!needsZone || written.zone !== undefined))
    on.error({ path: 'spec.interface', message: 'peer has both Address and Interface specified' })
  else if (address === undefined) on.error({ path, message: `invalid BGPPeer address "${excerpt(peerAddress)}"` })
  else if (zone !== undefined && !needsZone)
    on.error({
      path,
      message: `invalid BGPPeer address "${excerpt(peerAddress)}"`,
      hint: 'only a link-local IPv6 address takes an interface',
    })
  else if (zone !== undefined && !ZONE.test(zone))
    on.error({ path: name ? 'spec.interface' : path, message: `"${excerpt(zone)}" is not the name of an interface` })
  else if (zone === undefined && needsZone)
    on.warning({
      path,
      message: `${peerAddress} is link-local and names no link: write ${peerAddress}%INTERFACE`,
    })
  // Without an address the peer is already refused, so this one is never used.
  return { address: address ?? { family: 'ipv4', value: 0n }, ...(zone && { zone }) }
}
