/** Which changes of a BGPPeer are applied to the running session, and which need a new one. */
import type { Address } from '../../../core/ip/index.ts'
import type { StreamTarget } from '../../../ports/index.ts'
import { acceptsAsn, agreedHoldMs, type SessionStatus, type Settings } from '../../../protocols/bgp/index.ts'
import { type AddressedPeer, settingsOf, targetOf } from './settings.ts'

/** Everything that a session depends on. */
export interface SessionNeeds {
  readonly settings: Settings
  readonly target: StreamTarget
  readonly sourceAddress?: Address
}

export function needsOf(peer: AddressedPeer, node: string, restarting = false, listens = false): SessionNeeds {
  const settings = settingsOf(peer, node, restarting, listens)
  return { settings, target: targetOf(peer), sourceAddress: peer.sourceAddress }
}

type Running = Pick<SessionStatus, 'agreed' | 'local'>

interface Fixed {
  readonly name: string
  readonly of: (needs: SessionNeeds) => unknown
  /** True if a new session would end up with the same value as the running one. */
  readonly fitsAnyway?: (after: SessionNeeds, running: Running) => boolean
}

/** The setting is applied to the running session, or at the next attempt to connect. */
const KEEPS_SESSION = 'keeps the session'

/**
 * The connection's endpoints and the contents of OPEN are fixed for the life of a session. Every setting needs an
 * entry, so that a new one cannot be ignored by accident until the session happens to restart.
 */
const FIXED: Readonly<Record<keyof StreamTarget | keyof Settings, Fixed | typeof KEEPS_SESSION>> = {
  address: { name: 'address', of: ({ target }) => target.address },
  port: { name: 'port', of: ({ target }) => target.port },
  scope: { name: 'interface', of: ({ target }) => target.scope },
  device: { name: 'VRF', of: ({ target }) => target.device },
  localAsn: { name: 'local ASN', of: ({ settings }) => settings.localAsn },
  remoteAs: {
    name: 'peer ASN',
    of: ({ settings }) => settings.remoteAs,
    fitsAnyway: ({ settings }, { agreed }) => agreed !== undefined && acceptsAsn(settings, agreed.peerAsn),
  },
  identifier: { name: 'router ID', of: ({ settings }) => settings.identifier },
  holdMs: {
    name: 'hold time', // RFC 4271 section 4.2: both ends use the smaller value
    of: ({ settings }) => settings.holdMs,
    fitsAnyway: ({ settings }, { agreed }) =>
      agreed !== undefined && agreedHoldMs(settings.holdMs, agreed.peerHoldMs / 1000) === agreed.holdMs,
  },
  families: { name: 'families', of: ({ settings }) => settings.families },
  extendedNextHop: { name: 'extended next hop', of: ({ settings }) => settings.extendedNextHop },
  extendedMessage: { name: 'extended messages', of: ({ settings }) => settings.extendedMessage },
  gracefulRestart: { name: 'graceful restart', of: ({ settings }) => settings.gracefulRestart?.seconds },
  longLivedStaleSeconds: { name: 'long-lived graceful restart', of: ({ settings }) => settings.longLivedStaleSeconds },
  addPath: { name: 'add-path', of: ({ settings }) => settings.addPath },
  role: { name: 'role', of: ({ settings }) => settings.role },
  // TCP-AO signs from the first segment on, RFC 5925 section 7.2
  aoKeys: { name: 'TCP-AO', of: ({ target }) => target.aoKeys !== undefined },
  source: {
    name: 'source address',
    of: ({ sourceAddress }) => sourceAddress,
    fitsAnyway: ({ sourceAddress }, { local }) => local !== undefined && isSame(local.address, sourceAddress),
  },

  connectRetryMs: KEEPS_SESSION,
  hostname: KEEPS_SESSION, // It is part of OPEN, but routers only display it.
  keepaliveMs: KEEPS_SESSION,
  listens: KEEPS_SESSION,
  md5Password: KEEPS_SESSION,
  minTtl: KEEPS_SESSION,
  passive: KEEPS_SESSION,
  trafficClass: KEEPS_SESSION,
  ttl: KEEPS_SESSION,
  userTimeoutMs: KEEPS_SESSION,
}

/** The names of the changed fields that need a new session; empty if none does. */
export function restartReasons(before: SessionNeeds, after: SessionNeeds, running: Running): string[] {
  return Object.values(FIXED)
    .filter(setting => setting !== KEEPS_SESSION)
    .filter(({ of, fitsAnyway }) => !isSame(of(before), of(after)) && !fitsAnyway?.(after, running))
    .map(({ name }) => name)
}

/** Whether both would give the same session at the next attempt. */
export function isSame(a: unknown, b: unknown): boolean {
  return textOf(a) === textOf(b)
}

function textOf(value: unknown): string | undefined {
  return JSON.stringify(value, (_key, one) => (typeof one === 'bigint' ? `${one}n` : one))
}
