import { createSocket } from 'node:dgram'
import { lookup } from 'node:dns'
import { isIP, isIPv6 } from 'node:net'
import type { DatagramSocket } from '../../ports/index.ts'

const DISCARD_PORT = 9

export interface UdpOptions {
  /** The local address. Its family is that of the socket. */
  readonly address: string
  /** 0: the system chooses a port. */
  readonly port: number
  /** Makes it a socket for one family on whole links: it may broadcast, and all its packets have this TTL. */
  readonly linkTtl?: number
  /** Called if a packet could not be sent, e.g. without a route. Default: ignored, because UDP loses packets anyway. */
  readonly onSendError?: (error: Error) => void
}

/** A bound UDP socket. Rejects if the address or port is not available. */
export async function openUdp(options: UdpOptions): Promise<DatagramSocket & { readonly port: number }> {
  const { address, port, linkTtl, onSendError = () => {} } = options
  const socket = createSocket({
    type: isIPv6(address) ? 'udp6' : 'udp4',
    ipv6Only: isIPv6(address) && linkTtl !== undefined,
    // Node takes `fe80::1%to_tor` for a host name because of the underscore, and its lookup loses the zone.
    lookup: (host, family, found) => (host.includes('%') ? found(null, host, 6) : lookup(host, family, found)),
  })
  await new Promise<void>((resolve, reject) => {
    socket.once('error', reject)
    socket.bind({ address, port, exclusive: true }, resolve)
  })
  if (linkTtl !== undefined) {
    socket.setBroadcast(true)
    socket.setTTL(linkTtl)
    socket.setMulticastTTL(linkTtl)
  }
  socket.removeAllListeners('error')
  socket.on('error', onSendError) // after the bind, errors come only from sending, e.g. ICMP unreachable
  let closed = false
  return {
    port: socket.address().port,
    send: (data, to, toPort) => {
      if (!closed) socket.send(data, toPort, to, error => error && onSendError(error))
    },
    receive: listener => {
      socket.on('message', (data, { address: from, port: fromPort }) => {
        listener({ data: new Uint8Array(data), from, port: fromPort })
      })
    },
    close: async () => {
      if (closed) return
      closed = true
      await new Promise<void>(resolve => socket.close(resolve))
    },
  }
}

/** A host name counts as routed. */
export async function hasRouteTo(host: string): Promise<boolean> {
  return isIP(host) === 0 || (await lookUpRoute(host)).error?.code !== 'ENETUNREACH'
}

/** The source address that the kernel chooses for packets to an address. Undefined if it has no route. */
export async function sourceFor(address: string): Promise<string | undefined> {
  return (await lookUpRoute(address)).source
}

/** Connecting a UDP socket sends nothing: the kernel only looks for a route. */
async function lookUpRoute(address: string) {
  const socket = createSocket({ type: isIPv6(address) ? 'udp6' : 'udp4' })
  const error = await new Promise<NodeJS.ErrnoException | undefined>(resolve => {
    socket.once('error', resolve)
    socket.connect(DISCARD_PORT, address, resolve as () => void)
  })
  const source = error ? undefined : socket.address().address
  socket.close()
  return { source, error }
}
