import type { Clock, StreamEndpoint, StreamPort } from '../../../ports/index.ts'

/** A SYN that is lost is sent again after a second, so this is enough for two. */
const ANSWER_MS = 1500

/** Opens the connection and closes it at once. Resolves with why it failed, or undefined. */
export function tryConnection(
  to: StreamEndpoint,
  { streams, clock }: { readonly streams: Pick<StreamPort, 'connect'>; readonly clock: Clock },
): Promise<string | undefined> {
  return new Promise(resolve => {
    const end = (why?: string) => {
      timer.cancel()
      resolve(why)
    }
    const stream = streams.connect(to, {
      connected: () => {
        stream.destroy()
        end()
      },
      data: () => {},
      drained: () => {},
      closed: (message, code = '') => end(WORDS[code] ?? message),
    })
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
