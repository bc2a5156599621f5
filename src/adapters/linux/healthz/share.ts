import { type Server, Socket } from 'node:net'
import { MessageChannel } from 'node:worker_threads'
import { close } from '../ffi.ts'
import { deferAccept } from '../sockets/socket-options.ts'
import { descriptorOf } from '../sockets/tcp.ts'
import type { HealthzSetup } from './thread.ts'

/**
 * Lets a thread accept connections of a listening HTTP server. The server must outlive the thread.
 * @throws SystemError
 */
export function shareProbePort(server: Server): HealthzSetup {
  const fd = descriptorOf(server)!
  deferAccept(fd) // the thread cannot wait for a request
  const { port1, port2 } = new MessageChannel()
  // Node applies `maxConnections` only to the connections that it has accepted itself.
  let open = 0
  port1.on('message', (accepted: number) => {
    if (open >= server.maxConnections) return close(accepted)
    open++
    const socket = new Socket({ fd: accepted, allowHalfOpen: true })
    socket.once('close', () => open--)
    server.emit('connection', socket)
  })
  port1.unref()
  return { fd, port: port2 }
}
