import { SourceLimit } from '../../../core/collections/source-limit.ts'
import type { Clock, DatagramSocket } from '../../../ports/index.ts'

export interface LimitedOptions {
  readonly clock: Clock
  /** Whether a speaker has this address. All other addresses together share one limit. */
  readonly knows: (address: string) => boolean
  /** Called for each packet beyond the limit. */
  readonly refuse: (from: string) => void
}

/** Many times what a busy peer sends. Handling this many packets takes a tenth of the event loop's time. */
const LIMIT = { perSecond: 500, burst: 500, most: 4096 }
const UNKNOWN = ''

/** Wraps a socket, and drops packets of senders that exceed their limit. */
export function limited(socket: DatagramSocket, { clock, knows, refuse }: LimitedOptions): DatagramSocket {
  const limit = new SourceLimit(LIMIT)
  return {
    send: (data, to, port) => socket.send(data, to, port),
    close: () => socket.close(),
    receive: listener =>
      socket.receive(datagram => {
        const { from } = datagram
        if (limit.pass(knows(from) ? from : UNKNOWN, clock.monotonic())) listener(datagram)
        else refuse(from)
      }),
  }
}
