/**
 * Makes short connections, which the server closes, and then exits. It pairs ports and addresses as client.ts does.
 * Usage: short-client.ts COUNT FIRST_PORT ADDRESS…
 */
import { once } from 'node:events'
import { connect } from 'node:net'

const [count, firstPort, ...addresses] = process.argv.slice(2)
for (let i = 0; i < Number(count); i++) {
  const socket = connect({ host: addresses[i % addresses.length], port: 80, localPort: Number(firstPort) + i })
  socket.write('GET /static HTTP/1.1\r\nHost: echo\r\nConnection: close\r\n\r\n')
  await once(socket.resume(), 'close')
}
