import type { Notification } from '../message/index.ts'
import type { Agreed } from '../negotiation.ts'
import { cease, hardReset } from '../notification.ts'

/** Why we end a session, with an optional message for the peer (RFC 9003). */
export type StopReason =
  /** The process stops and will be replaced by another. */
  | { readonly kind: 'shutdown'; readonly text: string }
  /** A manual reset. */
  | { readonly kind: 'reset'; readonly text: string }
  /** The peer is no longer configured. */
  | { readonly kind: 'deconfigured' }
  /** Changed settings need a new session. */
  | { readonly kind: 'reconfigured' }

/**
 * The NOTIFICATION to send, or undefined for none. A peer with graceful restart keeps our routes if the connection
 * closes without one (RFC 4724 section 4). If it keeps them after a NOTIFICATION too, routes that are gone for good
 * need a hard reset (RFC 8538 section 3.1).
 */
export function stopNotification(stopReason: StopReason, agreed: Agreed | undefined): Notification | undefined {
  if (stopReason.kind === 'shutdown')
    return agreed?.gracefulRestart ? undefined : cease('administrative shutdown', stopReason.text)
  if (stopReason.kind === 'reconfigured') return cease('other configuration change')
  const words =
    stopReason.kind === 'reset' ? cease('administrative reset', stopReason.text) : cease('peer de-configured')
  return agreed?.notificationKeepsRoutes ? hardReset(words) : words
}
