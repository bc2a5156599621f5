/** The times of a DHCP client, in milliseconds. `random` is from 0 to below 1. */
import type { Binding } from '../../core/dhcp/index.ts'
import type { Message } from './message.ts'

/** Each renewal is written to the Kubernetes API, so a server must not ask for many. */
export const MIN_LEASE_SECONDS = 10
/** A longer lease, or an infinite one, is renewed as if it were this long. */
const MAX_LEASE_SECONDS = 7 * 86_400
/** T1 is up to this share earlier, so that leases that began together drift apart: RFC 2131 section 4.4.5. */
const T1_JITTER = 0.1

/** The field `secs` has 16 bits. */
export function secsSince(startedAt: number, now: number): number {
  return Math.max(0, Math.min(0xffff, Math.floor((now - startedAt) / 1000)))
}

/** 4 s, doubled up to 64 s, plus or minus a second: RFC 2131 section 4.1. `earlier`: attempts so far. */
export function retransmitMs(earlier: number, random: number): number {
  return Math.min(64_000, 4000 * 2 ** earlier) + (2 * random - 1) * 1000
}

/** The pause after a DHCPNAK or an unsuitable offer. The first is short: another client may just have been faster. */
export function restartMs(failures: number, random: number): number {
  return Math.min(64_000, 1000 * 2 ** failures) * (0.5 + random / 2)
}

/**
 * Half of the time that remains until T2 or until the end, but at least a minute: RFC 2131 section 4.4.5. That minute
 * shrinks for short leases. The limit of five minutes ends the warnings soon after a server is back.
 */
export function renewalRetryMs({ renewedAt, rebindAt, expiresAt }: Binding, now: number): number {
  const least = Math.max(1000, Math.min(60_000, (expiresAt - renewedAt) / 16))
  const remaining = (now < rebindAt ? rebindAt : expiresAt) - now
  return Math.min(300_000, remaining, Math.max(least, remaining / 2))
}

/**
 * The lease counts from when the request was sent, RFC 2131 section 4.4.1. All times are whole seconds, as they are
 * stored. T1 and T2 are the server's if they are in order, or else 0.5 and 0.875 of the lease: section 4.4.5.
 */
export function leaseTimes(
  ack: Message,
  sentAt: number,
  random: number,
): Omit<Binding, 'address' | 'server' | 'serverMac'> {
  const lease = Math.min(ack.leaseSeconds ?? 0, MAX_LEASE_SECONDS)
  const defaults = { t1: Math.floor(lease / 2), t2: Math.floor(lease * 0.875) }
  const given = { t1: ack.renewSeconds ?? defaults.t1, t2: ack.rebindSeconds ?? defaults.t2 }
  const isInOrder = MIN_LEASE_SECONDS / 2 <= given.t1 && given.t1 < given.t2 && given.t2 < lease
  const { t1, t2 } = isInOrder ? given : defaults
  const jitter = Math.floor(t1 * T1_JITTER * random)
  const after = (seconds: number) => (Math.floor(sentAt / 1000) + seconds) * 1000
  return { renewedAt: after(0), renewAt: after(t1 - jitter), rebindAt: after(t2), expiresAt: after(lease) }
}
