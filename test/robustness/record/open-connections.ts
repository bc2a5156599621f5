/**
 * Keeps a connection open to each address, and prints an event when one breaks.
 * Run in a client's namespace: open-connections.ts ADDRESS…
 */
import { hold } from '../../framework/traffic/connections/hold.ts'

const INTERVAL_MS = 400
/** A connection counts as broken after this silence. TCP would report its reset long after the cause. */
const MAX_SILENCE_MS = 3000

function keepOpen(address: string): void {
  const { socket, state } = hold(address, INTERVAL_MS)
  const silence = setTimeout(() => socket.destroy(), MAX_SILENCE_MS)
  socket.on('data', () => silence.refresh())
  socket.on('close', () => {
    clearTimeout(silence)
    if (state.confirmedAt > 0) console.log(JSON.stringify({ at: Date.now(), kind: 'reset', address }))
    setTimeout(() => keepOpen(address), INTERVAL_MS)
  })
}

for (const address of process.argv.slice(2)) keepOpen(address)
