import type { BgpError } from '../errors.ts'
import type { Message, Notification, RouteRefresh } from '../message/index.ts'
import type { Agreed } from '../negotiation.ts'
import { describeNotification } from '../notification.ts'
import type { State } from './state.ts'

export type Step = [next: State, effects: readonly Effect[]]

export type TimerName = 'connect retry' | 'hold' | 'keepalive' | 'idle hold' | 'stable'

/** The actions for the caller to perform, in order. */
export type Effect =
  | { readonly kind: 'dial' }
  | { readonly kind: 'send'; readonly message: Message }
  /** Closes the connection, if any, after all sent data. */
  | { readonly kind: 'drop' }
  /** Starts or restarts the timer. The caller adds jitter where the RFC demands it. */
  | { readonly kind: 'arm'; readonly timer: TimerName; readonly ms: number }
  /** Stops all timers. */
  | { readonly kind: 'cancel' }
  /** Sets how the following messages are read. */
  | { readonly kind: 'agreed'; readonly agreed: Agreed }
  | { readonly kind: 'established'; readonly agreed: Agreed }
  /** The peer requests the routes of a family again, or marks the begin or end of its own refresh. */
  | { readonly kind: 'refresh'; readonly refresh: RouteRefresh }
  /** An attempt, or an established session, has ended. */
  | { readonly kind: 'closed'; readonly reason: CloseReason; readonly established: boolean }

/** Why an attempt or a session has ended. */
export type CloseReason =
  | { readonly kind: 'stopped' }
  | { readonly kind: 'notification received'; readonly notification: Notification }
  /** An error of the peer or an expired timer. The peer was notified. */
  | { readonly kind: 'error'; readonly error: BgpError }
  /** `code`: as in `StreamEvents.closed`. */
  | { readonly kind: 'transport'; readonly message: string; readonly code?: string }
  | { readonly kind: 'collision lost' }
  | { readonly kind: 'liveness lost'; readonly why?: string }

/** The reason as text. */
export function describeClose(reason: CloseReason): string {
  switch (reason.kind) {
    case 'stopped':
      return 'stopped'
    case 'notification received':
      return `got BGP notification code ${describeNotification(reason.notification)}`
    case 'error':
      return (
        'sent BGP notification code ' +
        `${describeNotification({ kind: 'notification', ...reason.error.answer })}: ${reason.error.message}`
      )
    case 'transport':
      return reason.message
    case 'collision lost':
      return 'another connection with the same peer was kept'
    case 'liveness lost':
      return reason.why ?? 'BFD session down'
  }
}

export function send(message: Message): Effect {
  return { kind: 'send', message }
}

export function arm(timer: TimerName, ms: number): Effect {
  return { kind: 'arm', timer, ms }
}
