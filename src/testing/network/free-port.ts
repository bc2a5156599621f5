import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'

/**
 * A TCP port on which a server can listen. It is left in TIME-WAIT, so that Linux gives it to no other test for a
 * minute: a process may need seconds until it listens.
 */
export async function freePort(host = '127.0.0.1'): Promise<number> {
  const server = createServer(socket => socket.end()).listen(0, host)
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await once(connect(port, host).resume(), 'close')
  server.close()
  await once(server, 'close')
  return port
}
