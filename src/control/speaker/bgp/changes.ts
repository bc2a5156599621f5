/** Which changes of a BGPPeer are applied to the running session, and which need a new one. */
import type { Address } from '../../../core/ip/index.ts'
import type { StreamTarget } from '../../../ports/index.ts'
import { acceptsAsn, agreedHoldMs, type SessionStatus, type Settings } from '../../../protocols/bgp/index.ts'

/** Everything that a session depends on. */
export interface SessionNeeds {
  readonly settings: Settings
  readonly target: StreamTarget
  readonly sourceAddress?: Address
}

type Running = Pick<SessionStatus, 'agreed' | 'local'>

interface Fixed {
  readonly name: string
  readonly of: (needs: SessionNeeds) => unknown
  /** True if a new session would negotiate the same values as the running one. */
  readonly agreesAnyway?: (after: SessionNeeds, agreed: NonNullable<Running['agreed']>) => boolean
}

/**
 * The connection's endpoints and the contents of OPEN. Everything else is applied to the running session, or at the
 * next attempt.
 */
const FIXED: readonly Fixed[] = [
  { name: 'address', of: ({ target }) => target.address },
  { name: 'port', of: ({ target }) => target.port },
  { name: 'interface', of: ({ target }) => target.scope },
  { name: 'VRF', of: ({ target }) => target.device },
  { name: 'local ASN', of: ({ settings }) => settings.localAsn },
  {
    name: 'peer ASN',
    of: ({ settings }) => settings.remoteAs,
    agreesAnyway: ({ settings }, { peerAsn }) => acceptsAsn(settings, peerAsn),
  },
  { name: 'router ID', of: ({ settings }) => settings.identifier },
  {
    name: 'hold time', // RFC 4271 section 4.2: both ends use the smaller value
    of: ({ settings }) => settings.holdMs,
    agreesAnyway: ({ settings }, agreed) => agreedHoldMs(settings.holdMs, agreed.peerHoldMs / 1000) === agreed.holdMs,
  },
  { name: 'families', of: ({ settings }) => settings.families },
  { name: 'extended next hop', of: ({ settings }) => settings.extendedNextHop },
  { name: 'graceful restart', of: ({ settings }) => settings.gracefulRestart?.seconds },
  { name: 'long-lived graceful restart', of: ({ settings }) => settings.longLivedStaleSeconds },
  { name: 'add-path', of: ({ settings }) => settings.addPath },
  { name: 'role', of: ({ settings }) => settings.role },
  // TCP-AO signs from the first segment on, RFC 5925 section 7.2
  { name: 'TCP-AO', of: ({ target }) => target.aoKeys !== undefined },
]

/** The names of the changed fields that need a new session; empty if none does. */
export function restartReasons(before: SessionNeeds, after: SessionNeeds, { agreed, local }: Running): string[] {
  const reasons = FIXED.filter(
    ({ of, agreesAnyway }) => !isSame(of(before), of(after)) && !(agreed && agreesAnyway?.(after, agreed)),
  ).map(({ name }) => name)
  const { sourceAddress } = after
  const moved = !isSame(before.sourceAddress, sourceAddress) && !(local && isSame(local.address, sourceAddress))
  return moved ? [...reasons, 'source address'] : reasons
}

/** Whether both would give the same session at the next attempt. */
export function isSame(a: unknown, b: unknown): boolean {
  return textOf(a) === textOf(b)
}

function textOf(value: unknown): string | undefined {
  return JSON.stringify(value, (_key, one) => (typeof one === 'bigint' ? `${one}n` : one))
}
