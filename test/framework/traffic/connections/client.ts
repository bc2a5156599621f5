/**
 * Holds TCP connections to echo servers on port 80, sends a byte on each at an interval, and prints their states as a
 * line of JSON. A connection that has ended is not opened again.
 * Usage: client.ts COUNT ADDRESS…
 */
import { connect } from 'node:net'

export interface ConnectionState {
  readonly address: string
  /** When the last byte that came back was sent, in milliseconds since 1970. 0 before the first one. */
  confirmedAt: number
  longestDelayMs: number
  error?: string
}

const INTERVAL_MS = 200
/** Makes the lab's web server echo. It contains no `PING`, so a server may echo it too. */
const UPGRADE = 'GET / HTTP/1.1\r\nHost: echo\r\nConnection: upgrade\r\nUpgrade: echo\r\n\r\n'
const PING = '#'
/** Sent while an echo is late. If `PING` was acknowledged, TCP has nothing to repeat, and would never get a reset. */
const FILLER = '.'

function hold(address: string): ConnectionState {
  const state: ConnectionState = { address, confirmedAt: 0, longestDelayMs: 0 }
  const socket = connect({ host: address, port: 80, noDelay: true }, () => socket.write(UPGRADE))
  let sentAt: number | undefined
  const timer = setInterval(() => {
    if (socket.connecting) return
    // The web server drops what it reads together with the request, so the first byte is repeated.
    const isWaiting = sentAt !== undefined && state.confirmedAt > 0
    if (!isWaiting) sentAt = Date.now()
    socket.write(isWaiting ? FILLER : PING)
  }, INTERVAL_MS)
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
  return state
}

const [count, ...addresses] = process.argv.slice(2)
const states = Array.from({ length: Number(count) }, (_, index) => hold(addresses[index % addresses.length]!))
setInterval(() => console.log(JSON.stringify(states)), INTERVAL_MS)
