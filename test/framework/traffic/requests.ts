/**
 * A client that opens ten connections a second to each address, and tells new connections that fail from open ones that
 * break.
 */
import assert from 'node:assert/strict'
import { connect } from 'node:net'
import { plan } from '../kubernetes/cluster.ts'
import { speakerLog } from '../kubernetes/daemons.ts'
import { until } from '../until.ts'

const INTERVAL_MS = 100
/**
 * Less than the second after which TCP repeats a lost SYN. The kernels make a connection, however busy the web server
 * is.
 */
const CONNECT_MS = 900
const RESPONSE_MS = 10_000
/** A connection that is open while its address moves breaks. That is at most a few of them. */
const MAX_BROKEN_PER_ADDRESS = 4

interface Result {
  readonly address: string
  readonly sent: string
  readonly outcome: 'answered' | 'failed' | 'broken'
}

export function request(address: string, options: { timeout?: number; localPort?: number } = {}): Promise<Result> {
  const sent = new Date().toISOString()
  return new Promise(resolve => {
    let outcome: Result['outcome'] = 'failed'
    const socket = connect({ host: address, port: 80, timeout: RESPONSE_MS, ...options }, () => {
      outcome = 'broken'
      socket.write('GET /static HTTP/1.0\r\n\r\n')
    })
    // If this process was stalled, the event of the connection comes before the immediate.
    setTimeout(() => setImmediate(() => socket.connecting && socket.destroy()), CONNECT_MS)
    socket.once('data', () => {
      outcome = 'answered'
      socket.resetAndDestroy()
    })
    socket.on('timeout', () => socket.destroy())
    // A refused SYN gives ECONNREFUSED. A reset may come before this process has seen the connection.
    socket.on('error', ({ code }: NodeJS.ErrnoException) => {
      if (code === 'ECONNRESET' && outcome === 'failed') outcome = 'broken'
    })
    socket.on('close', () => resolve({ address, sent, outcome }))
  })
}

/** Rejects if a new connection fails during the change, or in the two seconds after it. Returns a summary. */
export async function noRequestFails(addresses: readonly string[], change: () => Promise<void>): Promise<string> {
  const requests: Promise<Result>[] = []
  const timer = setInterval(() => requests.push(...addresses.map(address => request(address))), INTERVAL_MS)
  try {
    await change()
    const wanted = requests.length + 20 * addresses.length
    await until(() => requests.length >= wanted, 'more requests')
  } finally {
    clearInterval(timer)
  }
  const results = await Promise.all(requests)
  const failed = results.filter(({ outcome }) => outcome === 'failed')
  const broken = results.filter(({ outcome }) => outcome === 'broken')
  const summary = `${results.length} requests, ${failed.length} failed, ${broken.length} broke while open`
  const details = [...failed, ...broken].map(result => Object.values(result).join(' '))
  const isFine = failed.length === 0 && broken.length <= MAX_BROKEN_PER_ADDRESS * addresses.length
  if (!isFine) assert.fail([summary, ...details.slice(0, 40), ...logsAround((failed[0] ?? broken[0])!.sent)].join('\n'))
  return summary
}

/** What the speakers logged in the seconds around a time. The container runtime begins each line with its time. */
function logsAround(time: string): string[] {
  const isNear = (line: string) => Math.abs(Date.parse(line.split(' ', 1)[0]!) - Date.parse(time)) < 4000
  const matters = (line: string) => isNear(line) && !line.includes(' reconcile"')
  return plan.nodes.flatMap(({ name }) => [`speaker on ${name}:`, ...speakerLog(name).filter(matters).slice(0, 30)])
}
