/**
 * The configured settings of a session as a JSON value, for `metallbctl show bgp running-config`. Contains no secrets.
 */

import { familiesOf, type Peer } from '../../../core/config/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import type { NeighborConfig } from '../../../speaker-api/index.ts'

export function neighborConfig(peer: Peer): NeighborConfig {
  const { myAsn, localAsn, remoteAs, sourceAddress, routerId, holdMs, keepaliveMs, connectMs } = peer
  const {
    role,
    passive = false,
    ebgpMultiHop,
    ttlSecurityHops,
    gracefulRestart,
    longLivedStaleSeconds,
    maxPaths,
    bfdProfile,
  } = peer
  const signed = peer.aoKeys ? 'tcp-ao' : peer.password || peer.passwordSecret ? 'md5' : undefined
  return {
    myAsn,
    ...(localAsn && { localAsn }),
    remoteAs,
    families: familiesOf(peer),
    ...('interface' in peer.endpoint && { interface: peer.endpoint.interface }),
    ...(sourceAddress && { sourceAddress: formatAddress(sourceAddress) }),
    ...(routerId && { routerId: formatAddress(routerId) }),
    ...(holdMs !== undefined && { holdMs }),
    ...(keepaliveMs !== undefined && { keepaliveMs }),
    ...(connectMs !== undefined && { connectMs }),
    ...(signed && { signed }),
    passive,
    ebgpMultiHop,
    gracefulRestart,
    ...(role && { role }),
    ...(ttlSecurityHops && { ttlSecurityHops }),
    ...(longLivedStaleSeconds !== undefined && { longLivedStaleSeconds }),
    ...(maxPaths !== undefined && { maxPaths }),
    ...(bfdProfile && { bfdProfile }),
  }
}
