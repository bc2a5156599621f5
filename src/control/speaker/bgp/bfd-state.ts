/** The state of a peer's BFD session as a JSON value, for `metallbctl show bgp bfd`. */

import type { BfdProfile } from '../../../core/config/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import type { LivenessState, LivenessStatus, LivenessTarget } from '../../../ports/index.ts'
import type { BfdState } from '../../../speaker-api/index.ts'

/** What the BGP session knows about its BFD session. */
export interface WatchedPeer {
  readonly profile: BfdProfile
  readonly state: LivenessState
  /** Absent if this process runs no BFD. */
  readonly target?: LivenessTarget
}

export function bfdState(watched: WatchedPeer | undefined, sessions: readonly LivenessStatus[]): BfdState | undefined {
  if (watched === undefined) return undefined
  const { profile, state, target } = watched
  const status = target && sessions.find(one => isFor(one, target))
  return { profile, state, ...(status && { session: factsOf(status) }) }
}

function isFor(session: LivenessTarget, target: LivenessTarget): boolean {
  const text = ({ peer, local, interface: device, multihop }: LivenessTarget) =>
    `${formatAddress(peer)} ${local && formatAddress(local)} ${device} ${multihop}`
  return text(session) === text(target)
}

function factsOf(status: LivenessStatus): BfdState['session'] {
  const { peer: _peer, local: _local, interface: _device, profile: _profile, state: _state, ...facts } = status
  return facts
}
