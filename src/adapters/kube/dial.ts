/** Opens a TLS connection to an address behind which some API servers may be dead. */
import { isIP } from 'node:net'
import { type ConnectionOptions, connect, type TLSSocket } from 'node:tls'
import type { Access, Identity } from './access.ts'
import { hostOf, TCP_KEEPALIVE_MS } from './carrier.ts'

/** Silence is counted in short waits, so that a pause of this process is not taken for one of the server. */
export const TICK_MS = 50
/** The time limit for all attempts. */
const CONNECT_MS = 10_000
/** Between attempts, as in RFC 8305 section 5. TCP would repeat its SYN to the same dead server. */
const CONNECT_PAUSE_MS = 250
/** A server that has accepted the connection may hang, but is more likely busy, so it gets more time. */
const HANDSHAKE_PAUSE_MS = 2000
const MAX_ATTEMPTS = 6

/** The first attempt that ends decides. The server chooses HTTP/2 by ALPN. */
export function connectTls(access: Access, identity: Identity, signal?: AbortSignal): Promise<TLSSocket> {
  return new Promise((resolve, reject) => {
    const sockets: TLSSocket[] = []
    let waitedMs = 0
    attempt()
    const ticks = setInterval(() => {
      waitedMs += TICK_MS
      const pauseMs = sockets.every(({ connecting }) => connecting) ? CONNECT_PAUSE_MS : HANDSHAKE_PAUSE_MS
      if (waitedMs >= pauseMs && sockets.length < MAX_ATTEMPTS) attempt()
    }, TICK_MS)
    const deadline = setTimeout(() => end(new Error(`no connection within ${CONNECT_MS} ms`)), CONNECT_MS)
    signal?.addEventListener('abort', () => end(new Error('the connection is no longer needed')))

    function attempt(): void {
      const socket = open(access, identity)
      sockets.push(socket)
      waitedMs = 0
      socket.on('error', end) // later errors reach the reader, if there still is one
      socket.once('secureConnect', () => end(socket))
    }

    function end(result: TLSSocket | Error): void {
      clearInterval(ticks)
      clearTimeout(deadline)
      for (const socket of sockets.splice(0)) if (socket !== result) socket.destroy()
      if (result instanceof Error) reject(result)
      else resolve(result)
    }
  })
}

function open({ server, tls }: Access, { cert, key }: Identity): TLSSocket {
  const host = hostOf(server)
  const servername = tls.servername ?? (isIP(host) === 0 ? host : undefined)
  const target = { host, port: Number(server.port || 443), servername, ALPNProtocols: ['h2', 'http/1.1'] }
  const socket = connect({ ...(tls as ConnectionOptions), cert, key, ...target })
  socket.setNoDelay(true)
  socket.setKeepAlive(true, TCP_KEEPALIVE_MS)
  return socket
}
