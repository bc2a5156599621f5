import type { BgpError } from '../errors.ts'
import type { Notification, Open, RouteRefresh } from '../message/index.ts'

/** The events of RFC 4271 section 8.1, with their numbers. DelayOpen (12, 20) is not used. */
export type Event =
  /** 1, 3 to 7. The settings decide which of them it is. */
  | { readonly kind: 'start' }
  /**
   * 2, 8: a permanent stop, with the NOTIFICATION to send. Without one the peer keeps our routes (RFC 4724 section 4).
   */
  | { readonly kind: 'stop'; readonly notification?: Notification }
  /** 9 */
  | { readonly kind: 'connect retry expired' }
  /** 10 */
  | { readonly kind: 'hold expired' }
  /** 11 */
  | { readonly kind: 'keepalive expired' }
  /** 13 */
  | { readonly kind: 'idle hold expired' }
  /** 29, RFC 9687: the peer does not accept our data. */
  | { readonly kind: 'send hold expired' }
  /** Established long enough for earlier failures to no longer count. */
  | { readonly kind: 'stable expired' }
  /** 16, 17: our connection or the peer's is open. */
  | { readonly kind: 'connected' }
  /** 18 */
  | { readonly kind: 'disconnected'; readonly message: string; readonly code?: string }
  /** 19, or 22 if its contents are not acceptable. */
  | { readonly kind: 'open'; readonly open: Open }
  /** 21, 22, 28: an invalid message that ends the session. */
  | { readonly kind: 'malformed'; readonly error: BgpError }
  /** 23 */
  | { readonly kind: 'collision lost' }
  /** 24, 25 */
  | { readonly kind: 'notification'; readonly notification: Notification }
  /** 26 */
  | { readonly kind: 'keepalive' }
  /** 27 */
  | { readonly kind: 'update' }
  /** RFC 2918 section 4 */
  | { readonly kind: 'route refresh'; readonly refresh: RouteRefresh }
  /** Settings that need no new session have changed, such as keys. Not an event of the RFC. */
  | { readonly kind: 'reconfigured' }
  /** Like 8, but temporary: BFD has lost the peer (RFC 9384), or the link is gone for the reason in `why`. */
  | { readonly kind: 'liveness lost'; readonly why?: string }
  /** BFD reaches the peer again, so the next attempt starts at once. Not an event of the RFC. */
  | { readonly kind: 'liveness found' }
