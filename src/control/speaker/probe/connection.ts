import type { Clock, StreamPort, StreamTarget } from '../../../ports/index.ts'
import type { Connection } from '../../../speaker-api/index.ts'

/** A SYN that is lost is sent again after a second, so this is enough for two. */
const ANSWER_MS = 1500
/** A program on a busy node may take a while. */
const CLOSE_MS = 3000

interface Options {
  readonly streams: Pick<StreamPort, 'connect'>
  readonly clock: Clock
}

/** Opens the connection and closes it at once. Resolves with why it failed, or undefined. */
export function tryConnection(
  to: StreamTarget,
  { streams, clock }: Options,
): Promise<Pick<Connection, 'why' | 'hasNoRoute' | 'isRefused'> | undefined> {
  return new Promise(resolve => {
    const end = (why?: string, code = '') => {
      timer.cancel()
      const kind = NO_ROUTE.includes(code) ? { hasNoRoute: true } : { isRefused: code === 'ECONNREFUSED' }
      resolve(why === undefined ? undefined : { why, ...kind })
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

/** `fails`: with a reset, or before the handshake. */
export type Reaction = 'answers' | 'ignores' | 'fails'

/**
 * The kernel completes the handshake even for a program that hangs. One that runs reads the end of the stream, and
 * closes its side too.
 */
export function reactionOf(to: StreamTarget, { streams, clock }: Options): Promise<Reaction> {
  return new Promise(resolve => {
    let isOpen = false
    const end = (result: Reaction) => {
      timer.cancel()
      stream.destroy()
      resolve(result)
    }
    const stream = streams.connect(to, {
      connected: () => {
        isOpen = true
        if (stream.stopWriting === undefined) end('answers')
        else stream.stopWriting()
      },
      data: () => end('answers'),
      drained: () => {},
      closed: (_, code) => end(code === undefined ? 'answers' : 'fails'),
    })
    const timer = clock.after(CLOSE_MS, () => end(isOpen ? 'ignores' : 'fails'))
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
