import type { Clock, StreamEndpoint, StreamPort } from '../../../ports/index.ts'
import type { Connection } from '../../../speaker-api/index.ts'

/** A SYN that is lost is sent again after a second, so this is enough for two. */
const ANSWER_MS = 1500

/** Opens the connection and closes it at once. Resolves with why it failed, or undefined. */
export function tryConnection(
  to: StreamEndpoint,
  { streams, clock }: { readonly streams: Pick<StreamPort, 'connect'>; readonly clock: Clock },
): Promise<Pick<Connection, 'why' | 'hasNoRoute'> | undefined> {
  return new Promise(resolve => {
    const end = (why?: string, code = '') => {
      timer.cancel()
      resolve(why === undefined ? undefined : { why, ...(NO_ROUTE.includes(code) && { hasNoRoute: true }) })
    }
    const stream = streams.connect(to, {
      connected: () => {
        stream.destroy()
        end()
      },
      data: () => {},
      drained: () => {},
      closed: (message, code = '') => end(WORDS[code] ?? message, code),
    })
    const timer = clock.after(ANSWER_MS, () => {
      stream.destroy()
      end('no answer')
    })
  })
}

/** Linux refuses at once if it has no route, a blackhole route or a prohibit route. */
const NO_ROUTE = ['ENETUNREACH', 'EINVAL', 'EACCES']

/** Node's messages contain a code and repeat the address. These words replace them. */
const WORDS: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connection refused',
  ECONNRESET: 'connection reset',
  EHOSTUNREACH: 'no such host on the network',
  ENETUNREACH: 'no route',
  EINVAL: 'a blackhole route',
  ETIMEDOUT: 'no answer',
}
