/**
 * Holds connections, and prints their states as a line of JSON. A connection that has ended is not opened again.
 * Usage: client.ts COUNT FIRST_PORT ADDRESS…
 * With 0 as the first local port, the kernel chooses the ports.
 */
import { hold } from './hold.ts'

const INTERVAL_MS = 200

const [count, firstPort, ...addresses] = process.argv.slice(2)
const portOf = (index: number) => (firstPort === '0' ? undefined : Number(firstPort) + index)
const states = Array.from(
  { length: Number(count) },
  (_, i) => hold(addresses[i % addresses.length]!, INTERVAL_MS, portOf(i)).state,
)
setInterval(() => console.log(JSON.stringify(states)), INTERVAL_MS)
