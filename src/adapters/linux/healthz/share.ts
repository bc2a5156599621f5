import { type Server, Socket } from 'node:net'
import { MessageChannel } from 'node:worker_threads'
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
  port1.on('message', (accepted: number) =>
    server.emit('connection', new Socket({ fd: accepted, allowHalfOpen: true })),
  )
  port1.unref()
  return { fd, port: port2 }
}
