import type { Socket } from 'node:net'
import { withZone } from '../../core/ip/index.ts'

interface TcpHandle {
  connect6(request: unknown, address: string, port: number): number
}

/**
 * Makes a socket reach its link-local address on this interface. To be called right after `connect`, which gets the
 * address without a zone and dials in the next tick.
 *
 * Node takes `fe80::1%to_tor` for a host name, because it knows only letters, digits, dots and dashes in a zone. It
 * then loses the zone, and libuv chooses any link. So the zone is added after that check, where libuv is called.
 */
export function dialOnLink(socket: Socket, scope: string | undefined): void {
  if (scope === undefined) return
  const { _handle: handle } = socket as unknown as { readonly _handle: TcpHandle }
  const connect = handle.connect6.bind(handle)
  handle.connect6 = (request, address, port) => connect(request, withZone(address, scope), port)
}
