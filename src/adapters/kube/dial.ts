/** Opens a TLS connection to an address behind which some API servers may be dead. */
import { once } from 'node:events'
import { isIP, type Socket } from 'node:net'
import { type ConnectionOptions, connect, createSecureContext, type SecureContext, type TLSSocket } from 'node:tls'
import { afterRunningFor, type Timer } from '../../ports/index.ts'
import { systemClock } from '../system/clock.ts'
import { unlessAborted } from './abort.ts'
import type { Access, Identity } from './access.ts'
import { hostOf, TCP_KEEPALIVE_MS } from './carrier.ts'
import { openTunnel } from './proxy.ts'

/** The time limit for all attempts. */
const CONNECT_MS = 10_000
/** Between attempts, as in RFC 8305 section 5. TCP would repeat its SYN to the same dead server. */
const CONNECT_PAUSE_MS = 250
/** A server that has accepted the connection may hang, but is more likely busy, so it gets more time. */
const HANDSHAKE_PAUSE_MS = 2000
const MAX_ATTEMPTS = 6

/** The server chooses HTTP/2 by ALPN. */
export async function connectTls(access: Access, identity: Identity, signal?: AbortSignal): Promise<TLSSocket> {
  const { proxy } = access
  const failure = new AbortController()
  const giveUp = (message: string) => failure.abort(new Error(message))
  const unneeded = () => giveUp('the connection is no longer needed')
  const deadline = afterRunningFor(systemClock, CONNECT_MS, () => giveUp(`no connection within ${CONNECT_MS} ms`))
  signal?.addEventListener('abort', unneeded)
  try {
    if (proxy === undefined) return await connectDirectly(access, identity, failure.signal)
    return await connectThrough(proxy, access, identity, failure.signal)
  } finally {
    deadline.cancel()
    signal?.removeEventListener('abort', unneeded)
  }
}

async function connectThrough(proxy: URL, access: Access, identity: Identity, signal: AbortSignal): Promise<TLSSocket> {
  const tunnel = await unlessAborted(openTunnel(proxy, addressOf(access.server), signal), signal)
  const socket = open(access, contextOf(access, identity), tunnel)
  socket.on('error', () => {}) // later errors reach the reader, if there still is one
  await unlessAborted(once(socket, 'secureConnect'), signal)
  return socket
}

/** The first attempt that ends decides. */
function connectDirectly(access: Access, identity: Identity, signal: AbortSignal): Promise<TLSSocket> {
  return new Promise((resolve, reject) => {
    const context = contextOf(access, identity)
    const sockets: TLSSocket[] = []
    let pause: Timer
    attempt()
    signal.addEventListener('abort', () => end(signal.reason))

    function attempt(): void {
      const socket = open(access, context)
      sockets.push(socket)
      socket.on('error', end) // later errors reach the reader, if there still is one
      socket.once('secureConnect', () => end(socket))
      if (sockets.length < MAX_ATTEMPTS) pause = afterRunningFor(systemClock, CONNECT_PAUSE_MS, attemptUnlessAccepted)
    }

    function attemptUnlessAccepted(): void {
      if (sockets.every(({ connecting }) => connecting)) attempt()
      else pause = afterRunningFor(systemClock, HANDSHAKE_PAUSE_MS - CONNECT_PAUSE_MS, attempt)
    }

    function end(result: TLSSocket | Error): void {
      pause.cancel()
      for (const socket of sockets.splice(0)) if (socket !== result) socket.destroy()
      if (result instanceof Error) reject(result)
      else resolve(result)
    }
  })
}

function addressOf(server: URL): { host: string; port: number } {
  return { host: hostOf(server), port: Number(server.port || 443) }
}

/** Parsing the certificates costs more than an attempt to connect. */
function contextOf({ tls }: Access, { cert, key }: Identity): SecureContext {
  return createSecureContext({ ...(tls as ConnectionOptions), cert, key })
}

function open({ server, tls }: Access, secureContext: SecureContext, tunnel?: Socket): TLSSocket {
  const { host, port } = addressOf(server)
  const servername = tls.servername ?? (isIP(host) === 0 ? host : undefined)
  const target = { host, port, socket: tunnel, servername, ALPNProtocols: ['h2', 'http/1.1'] }
  const socket = connect({ ...(tls as ConnectionOptions), secureContext, ...target })
  socket.setNoDelay(true)
  socket.setKeepAlive(true, TCP_KEEPALIVE_MS)
  return socket
}
