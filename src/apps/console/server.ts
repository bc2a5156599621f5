/** Serves the page and its data on the loopback address. */

import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Duplex } from 'node:stream'
import { WebSocketServer } from 'ws'
import { guarded } from '../../adapters/http/index.ts'
import type { Send } from '../../inspect/console/index.ts'
import { PageAccess } from './access.ts'
import { pageFiles } from './page-files.ts'

export interface Routes {
  /**
   * Streams by path. The function that they return is called when the page has closed the stream. They are WebSockets,
   * because a browser allows all its windows together only six HTTP connections to a server.
   */
  readonly streams: Readonly<Record<string, (query: URLSearchParams, send: Send) => () => void>>
  /** Requests with a body by path. They resolve with the value to answer, or reject with an error for the user. */
  readonly actions: Readonly<Record<string, (body: string, query: URLSearchParams) => Promise<unknown>>>
}

const HEADERS = {
  'content-security-policy':
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src data:; " +
    "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  'cross-origin-resource-policy': 'same-origin',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
  'cache-control': 'no-store',
}

/** More than any manifest that the API server would take. */
const MAX_BODY_BYTES = 4 * 1024 * 1024

export interface PageServer {
  close(): void
}

/**
 * `port` 0 takes a free one. `onAddress` gets the first address, and the next one after each use. @throws Error if the
 * port is taken
 */
export async function servePage(port: number, routes: Routes, onAddress: (url: string) => void): Promise<PageServer> {
  const server = createServer(guarded(handle)).on('upgrade', openStream)
  const sockets = new WebSocketServer({ noServer: true, maxPayload: 1 }) // the page sends nothing
  const { html, script, style } = pageFiles()
  const files: Readonly<Record<string, readonly [type: string, text: string]>> = {
    '': ['text/html; charset=utf-8', html],
    'page.js': ['text/javascript; charset=utf-8', script],
    'page.css': ['text/css; charset=utf-8', style],
  }
  const access = new PageAccess(() => onAddress(address()))
  const portOf = () => (server.address() as AddressInfo).port
  const address = () => `http://127.0.0.1:${portOf()}${access.query}`

  async function handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const admission = access.admit(request, portOf())
    if (admission.kind === 'refused') return reply(response, 403, `${admission.why}\n`)
    if (admission.kind === 'login') {
      const { location, cookie } = admission
      response.writeHead(303, { ...HEADERS, location, 'set-cookie': cookie }).end()
      return
    }
    const { file } = admission
    if (request.method === 'GET' && Object.hasOwn(files, file)) {
      const [type, text] = files[file]!
      return reply(response, 200, text, type)
    }
    if (request.method === 'POST' && Object.hasOwn(routes.actions, file)) {
      const body = await bodyOf(request)
      if (body === undefined) return reply(response, 413, 'The text is longer than 4 MiB.\n')
      return await act(response, () => routes.actions[file]!(body, queryOf(request)))
    }
    reply(response, 404, 'There is no such page.\n')
  }

  function openStream(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    const admission = access.admit(request, portOf())
    if (admission.kind !== 'page' || !Object.hasOwn(routes.streams, admission.file)) {
      socket.on('error', () => {}).end('HTTP/1.1 403 Forbidden\r\nconnection: close\r\n\r\n', () => socket.destroy())
      return
    }
    const open = routes.streams[admission.file]!
    sockets.handleUpgrade(request, socket, head, page => {
      const close = open(queryOf(request), (event, value) => page.send(JSON.stringify({ event, value })))
      page.on('close', close).on('error', () => page.terminate())
    })
  }

  server.listen(port, '127.0.0.1')
  await once(server, 'listening')
  onAddress(address())
  return {
    close: () => {
      server.close()
      server.closeAllConnections()
      for (const page of sockets.clients) page.terminate()
    },
  }
}

function reply(response: ServerResponse, status: number, text: string, type = 'text/plain; charset=utf-8'): void {
  response.writeHead(status, { ...HEADERS, 'content-type': type }).end(text)
}

async function act(response: ServerResponse, run: () => Promise<unknown>): Promise<void> {
  try {
    reply(response, 200, JSON.stringify(await run()), 'application/json')
  } catch (error) {
    reply(response, 422, (error as Error).message)
  }
}

function queryOf({ url }: IncomingMessage): URLSearchParams {
  return new URL(url!, 'http://localhost').searchParams
}

/** Undefined if it is too long. */
async function bodyOf(request: IncomingMessage): Promise<string | undefined> {
  const parts: Buffer[] = []
  let length = 0
  for await (const part of request) {
    length += (part as Buffer).length
    if (length <= MAX_BODY_BYTES) parts.push(part as Buffer)
  }
  return length > MAX_BODY_BYTES ? undefined : Buffer.concat(parts).toString('utf8')
}
