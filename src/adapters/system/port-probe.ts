import { connect, type Socket } from 'node:net'
import { connect as connectTls, createSecureContext, type SecureContext } from 'node:tls'
import { formatAddress } from '../../core/ip/index.ts'
import type { PortProbe } from '../../ports/index.ts'
import { dialOnLink } from './link-scope.ts'

let secureContext: SecureContext | undefined

export const systemPortProbe: PortProbe = ({ address, scope, port, protocol }, answered) => {
  const host = formatAddress(address)
  const socket = protocol === 'tls' ? handshake(host, port) : requestHealth(host, port)
  dialOnLink(socket, scope)
  socket.once('connect', () => answered('accepted'))
  // The server closes after it has read everything. Kubelet would log a handshake that the client cuts short.
  socket.once('end', () => answered('responded'))
  socket.on('error', ({ code }: NodeJS.ErrnoException) => {
    if (code === 'ECONNREFUSED') answered('refused')
    // Only a running program can reject a handshake.
    else if (code?.startsWith('ERR_SSL_')) answered('responded')
  })
  socket.resume()
  return () => void socket.destroy()
}

function requestHealth(host: string, port: number): Socket {
  const socket = connect({ host, port })
  socket.write('GET /healthz HTTP/1.0\r\n\r\n')
  return socket
}

/** Kubelet's certificate is usually self-signed. Nothing is sent or read that would need to be protected. */
function handshake(host: string, port: number): Socket {
  secureContext ??= createSecureContext({ ca: [] }) // without `ca`, Node would load all root certificates
  const socket = connectTls({ host, port, secureContext, rejectUnauthorized: false }, () => socket.end())
  return socket
}
