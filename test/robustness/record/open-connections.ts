/**
 * Keeps a connection open to each address, and prints an event when one breaks.
 * Run in a client's namespace: open-connections.ts ADDRESS…
 */
import { connect } from 'node:net'

const INTERVAL_MS = 400
/** A connection counts as broken after this silence. TCP would report its reset long after the cause. */
const MAX_SILENCE_MS = 3000

function keepOpen(address: string): void {
  const socket = connect({ host: address, port: 80 })
  const silence = setTimeout(() => socket.destroy(), MAX_SILENCE_MS)
  const writing = setInterval(() => socket.write('.'), INTERVAL_MS)
  socket.write('GET / HTTP/1.1\r\nHost: echo\r\nConnection: upgrade\r\nUpgrade: echo\r\n\r\n')
  socket.on('data', () => silence.refresh())
  socket.on('error', () => {}) // `close` follows
  socket.on('close', () => {
    clearTimeout(silence)
    clearInterval(writing)
    if (socket.bytesRead > 0) console.log(JSON.stringify({ at: Date.now(), kind: 'reset', address }))
    setTimeout(() => keepOpen(address), INTERVAL_MS)
  })
}

for (const address of process.argv.slice(2)) keepOpen(address)
