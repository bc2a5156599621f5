/**
 * Holds connections, and prints their states as a line of JSON. A connection that has ended is not opened again.
 * Usage: client.ts COUNT ADDRESS…
 */
import { hold } from './hold.ts'

const INTERVAL_MS = 200

const [count, ...addresses] = process.argv.slice(2)
const states = Array.from(
  { length: Number(count) },
  (_, i) => hold(addresses[i % addresses.length]!, INTERVAL_MS).state,
)
setInterval(() => console.log(JSON.stringify(states)), INTERVAL_MS)
