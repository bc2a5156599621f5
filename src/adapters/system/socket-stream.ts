import type { Server, Socket } from 'node:net'
import { type Address, parseAddress } from '../../core/ip/index.ts'
import type { Stream, StreamAcceptor, StreamEndpoint, StreamEvents } from '../../ports/index.ts'

/** How long written data may wait after `end` for a peer that does not read. */
const LINGER_MS = 3000

/** Wraps a Node socket as a Stream. `remote` is the other end. */
export function streamOf(socket: Socket, remote: StreamEndpoint, events: StreamEvents): Stream {
  let over = false
  // Node's event `close` comes up to two turns of the event loop later, and on a busy node each can take seconds.
  const report = (failure?: NodeJS.ErrnoException): void => {
    if (over) return
    over = true
    events.closed(failure ? messageOf(failure) : 'connection closed by peer', failure?.code, failure?.syscall)
  }
  socket.setNoDelay(true)
  socket.on('error', report)
  socket.on('end', () => {
    socket.end()
    report()
  })
  socket.on('data', (data: Buffer) => {
    if (!over) events.data(new Uint8Array(data))
  })
  socket.on('drain', () => {
    if (!over) events.drained()
  })
  socket.once('close', () => report())
  return {
    get local() {
      return endpointOf(socket.localAddress, socket.localPort)
    },
    remote,
    write: bytes => socket.write(bytes),
    end: () => {
      over = true
      socket.end()
      const timer = setTimeout(() => socket.destroy(), LINGER_MS).unref()
      socket.once('close', () => clearTimeout(timer))
    },
    stopWriting: () => void socket.end(),
    destroy: () => {
      over = true
      socket.destroy()
    },
  }
}

/**
 * Passes each connection to the acceptor. Returns a function that closes the server and all its connections.
 * `extend` adds to a stream what only its platform can do.
 */
export function acceptOn(
  server: Server,
  accept: StreamAcceptor,
  extend: (stream: Stream, socket: Socket) => Stream = stream => stream,
): () => Promise<void> {
  const open = new Set<Socket>()
  server.on('connection', (socket: Socket) => {
    const remote = endpointOf(socket.remoteAddress, socket.remotePort)
    if (remote === undefined) return socket.destroy() // already closed
    let events: StreamEvents | undefined
    const relay: StreamEvents = {
      connected: () => {},
      data: bytes => events?.data(bytes),
      drained: () => events?.drained(),
      closed: (...why) => events?.closed(...why),
    }
    const stream = extend(streamOf(socket, remote, relay), socket)
    events = accept(stream)
    if (events === undefined) return socket.destroy()
    open.add(socket)
    socket.once('close', () => open.delete(socket))
  })
  return () =>
    new Promise(closed => {
      server.close(() => closed())
      for (const socket of open) socket.destroy()
    })
}

/** Node may add the local port. That differs with each attempt, and would make the same error look like a new one. */
function messageOf({ message }: Error): string {
  return message.replace(/ - Local \(.*\)$/, '')
}

/** Addresses from the kernel may contain the interface after `%`. */
function endpointOf(text: string | undefined, port: number | undefined): StreamEndpoint | undefined {
  const [written = '', scope] = text?.split('%') ?? []
  const address: Address | undefined = parseAddress(written)
  return address && port !== undefined ? { address, port, ...(scope && { scope }) } : undefined
}
