/**
 * Sends HTTP requests at a fixed interval, each over a new connection, without waiting for earlier responses.
 *
 * It uses plain sockets, because an HTTP client does not reach 1,000 requests per second on a machine that also runs a
 * lab.
 */
import { connect } from 'node:net'
import type { Attempt } from '../faults/probe.ts'

/** After a longer stall the overdue requests are skipped, not sent in one burst. */
const MAX_OVERDUE = 300
const FLUSH_MS = 10

/** Milliseconds since 1970, with fractions. */
const now = () => performance.timeOrigin + performance.now()

/** Calls `done` once, when the request has succeeded or failed. */
export function sendRequest(url: URL, timeoutMs: number, done: (attempt: Attempt) => void): void {
  const sent = now()
  let response = ''
  let hasEnded = false
  let missing = 'connection'
  const target = { host: url.hostname.replace(/^\[|\]$/g, ''), port: Number(url.port || 80), allowHalfOpen: true }
  const socket = connect(target, () => {
    missing = 'response'
    socket.write(`GET ${url.pathname} HTTP/1.0\r\nHost: ${url.host}\r\n\r\n`)
  })
  const end = (error?: string) => {
    if (hasEnded) return
    hasEnded = true
    clearTimeout(timer)
    socket.resetAndDestroy() // an RST frees the local port at once; in TIME-WAIT the 28,000 ports would run out
    done({ sent, ended: now(), ...resultOf(response, error) })
  }
  const timer = setTimeout(() => end(`no ${missing} within ${timeoutMs} ms`), timeoutMs)
  socket.setEncoding('latin1').on('data', text => {
    response += text
  })
  socket.on('end', () => end())
  socket.on('error', ({ message }) => end(message))
}

function resultOf(response: string, error: string | undefined): { body: string; error?: string } {
  const [head = '', ...rest] = response.split('\r\n\r\n')
  const status = /^HTTP\/1\.[01] (\d{3}) /.exec(head)?.[1]
  const body = rest.join('\r\n\r\n').trim()
  if (error !== undefined) return { body, error }
  if (status === undefined) return { body, error: 'the connection ended without a response' }
  return status === '200' ? { body } : { body, error: `status ${status}` }
}

/**
 * Calls `send` now and in each interval. After a late timer it makes all calls that are due, which keeps the average
 * rate.
 */
export function pace(intervalMs: number, send: () => void): void {
  let next = performance.now()
  const sendDue = () => {
    const time = performance.now()
    if (time - next > MAX_OVERDUE * intervalMs) next = time
    for (; next <= time; next += intervalMs) send()
    setTimeout(sendDue, Math.max(0, next - performance.now()))
  }
  sendDue()
}

/** Returns a function that prints a value as a line of JSON. Lines are written in batches, to save system calls. */
export function jsonLines(): (value: unknown) => void {
  const lines: string[] = []
  setInterval(() => {
    if (lines.length > 0) process.stdout.write(`${lines.splice(0).join('\n')}\n`)
  }, FLUSH_MS)
  return value => lines.push(JSON.stringify(value))
}
