/** What the connections with HTTP/1 and with HTTP/2 have in common. */
import type { IncomingHttpHeaders, OutgoingHttpHeaders } from 'node:http'
import type { Readable } from 'node:stream'
import type { RequestSignal } from './abort.ts'

/** TCP detects a dead peer after this time and ten probes, one per second (libuv). */
export const TCP_KEEPALIVE_MS = 15_000

export interface Message {
  readonly method: string
  readonly path: string
  readonly headers: OutgoingHttpHeaders
  readonly body?: string
}

export interface Reply {
  readonly status: number
  readonly headers: IncomingHttpHeaders
  readonly body: Readable
}

export interface Answer {
  readonly status: number
  readonly headers: IncomingHttpHeaders
  readonly text: string
}

/** One or more connections with the same credentials. */
export interface Carrier {
  /** False when it takes no more requests. */
  readonly usable: boolean
  /** The signal ends the request, even while the reply is read. */
  send(message: Message, signal: RequestSignal): Promise<Reply>
  /** Reads the whole answer. Rejects with MALFORMED if it is longer than `maxBytes`. */
  fetch(message: Message, signal: RequestSignal, maxBytes: number): Promise<Answer>
  /** To be called when a request had no answer in time, so that others do not wait too. */
  suspect(): void
  /** Closes idle connections now, and the others when their requests end. */
  close(): void
}

/** Without the brackets around IPv6 addresses. */
export function hostOf({ hostname }: URL): string {
  return hostname.replace(/^\[|\]$/g, '')
}
