/** The client for held connections. It sends a byte to an echo server on port 80 at an interval. */
import { connect, type Socket } from 'node:net'

export interface ConnectionState {
  readonly address: string
  /** When the last byte that came back was sent, in milliseconds since 1970. 0 before the first one. */
  confirmedAt: number
  longestDelayMs: number
  error?: string
}

/** Makes the lab's web server echo. It contains no `PING`, so a server may echo it too. */
const UPGRADE = 'GET / HTTP/1.1\r\nHost: echo\r\nConnection: upgrade\r\nUpgrade: echo\r\n\r\n'
const PING = '#'
/** Sent while an echo is late. If `PING` was acknowledged, TCP has nothing to repeat, and would never get a reset. */
const FILLER = '.'

export function hold(
  address: string,
  intervalMs: number,
  localPort?: number,
): { socket: Socket; state: ConnectionState } {
  const state: ConnectionState = { address, confirmedAt: 0, longestDelayMs: 0 }
  const socket = connect({ host: address, port: 80, localPort, noDelay: true }, () => socket.write(UPGRADE))
  let sentAt: number | undefined
  const timer = setInterval(() => {
    if (socket.connecting) return
    // The web server drops what it reads together with the request, so the first byte is repeated.
    const isWaiting = sentAt !== undefined && state.confirmedAt > 0
    if (!isWaiting) sentAt = Date.now()
    socket.write(isWaiting ? FILLER : PING)
  }, intervalMs)
  socket.on('data', data => {
    if (sentAt === undefined || !data.includes(PING)) return
    state.confirmedAt = sentAt
    state.longestDelayMs = Math.max(state.longestDelayMs, Date.now() - sentAt)
    sentAt = undefined
  })
  socket.on('error', ({ code }: NodeJS.ErrnoException) => {
    state.error = `${code} at ${new Date().toISOString()}`
  })
  socket.on('close', () => {
    clearInterval(timer)
    state.error ??= `closed at ${new Date().toISOString()}`
  })
  return { socket, state }
}
