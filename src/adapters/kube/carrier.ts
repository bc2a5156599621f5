/** What the connections with HTTP/1 and with HTTP/2 have in common. */
import type { IncomingHttpHeaders, OutgoingHttpHeaders } from 'node:http'
import type { Readable } from 'node:stream'
import type { RequestSignal } from './abort.ts'

/** TCP detects a dead peer after this time and ten probes, one per second (libuv). */
export const TCP_KEEPALIVE_MS = 15_000

/**
 * Why a connection is no longer used or checked. `goaway`: the server has asked for that, so it was alive until now.
 * `replaced`: the client has decided it, and the server may have been dead for a while.
 */
export type Retirement = 'goaway' | 'replaced'

/** The server has not started the request, so even a write may be sent again (RFC 9113 section 8.7). */
export class RefusedError extends Error {
  constructor() {
    super('the server refused the HTTP/2 stream')
  }
}

export interface Message {
  readonly method: string
  readonly path: string
  readonly headers: OutgoingHttpHeaders
  readonly body?: string
  /** For `send`: called if the connection is retired while the request runs. */
  readonly onRetired?: (why: Retirement) => void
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
  /** Retires the connections. Idle ones close now, and the others when their requests end. */
  close(): void
}

/** The running requests that have to be told when their connection is retired. */
export class RetirementListeners {
  readonly #listeners = new Map<NodeJS.EventEmitter, Message['onRetired']>()

  add(request: NodeJS.EventEmitter, { onRetired }: Message): void {
    this.#listeners.set(request, onRetired)
    request.on('close', () => this.#listeners.delete(request))
  }

  /** Each request is told once. */
  notify(why: Retirement): void {
    for (const listener of this.#listeners.values()) listener?.(why)
    this.#listeners.clear()
  }
}

/** Without the brackets around IPv6 addresses. */
export function hostOf({ hostname }: URL): string {
  return hostname.replace(/^\[|\]$/g, '')
}
