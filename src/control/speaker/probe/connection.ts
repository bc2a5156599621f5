import { parseAddress } from '../../../core/ip/index.ts'
import type { Clock, StreamPort } from '../../../ports/index.ts'
import type { Connection } from '../../../speaker-api/index.ts'

/** A SYN that is lost is sent again after a second, so this is enough for two. */
const ANSWER_MS = 1500

/** Opens the connection and closes it at once. */
export function tryConnection(
  target: Omit<Connection, 'isOpen' | 'why'>,
  { streams, clock }: { readonly streams: Pick<StreamPort, 'connect'>; readonly clock: Clock },
): Promise<Connection> {
  const address = parseAddress(target.address)
  if (address === undefined) return Promise.resolve({ ...target, isOpen: false, why: 'is not an IP address' })
  return new Promise(resolve => {
    const end = (why?: string) => {
      timer.cancel()
      resolve({ ...target, isOpen: why === undefined, ...(why !== undefined && { why }) })
    }
    const stream = streams.connect(
      { address, port: target.port },
      {
        connected: () => {
          stream.destroy()
          end()
        },
        data: () => {},
        drained: () => {},
        closed: (message, code = '') => end(WORDS[code] ?? message),
      },
    )
    const timer = clock.after(ANSWER_MS, () => {
      stream.destroy()
      end('no answer')
    })
  })
}

/** Node's messages contain a code and repeat the address. These words replace them. */
const WORDS: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connection refused',
  ECONNRESET: 'connection reset',
  EHOSTUNREACH: 'no such host on the network',
  ENETUNREACH: 'no route',
  ETIMEDOUT: 'no answer',
}
