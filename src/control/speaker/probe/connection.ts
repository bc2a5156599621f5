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

/** What follows the handshake. `fails`: with a reset. */
export type Reaction = 'answers' | 'ignores' | 'fails'

/** It has `reaction` if the handshake completed, and otherwise `why`. */
interface Outcome extends Pick<Connection, 'why' | 'hasNoRoute' | 'isRefused' | 'isProhibited'> {
  readonly reaction?: Reaction
}

/**
 * Opens one connection, and closes its own side at once. The kernel completes the handshake even for a program that
 * hangs. One that runs reads the end of the stream, and closes its side too. `hasRoute`: the kernel has a route to it.
 */
export function tryConnection(to: StreamTarget, hasRoute: boolean, { streams, clock }: Options): Promise<Outcome> {
  return new Promise(resolve => {
    let isOpen = false
    const end = (outcome: Outcome) => {
      timer.cancel()
      stream.destroy()
      resolve(outcome)
    }
    const stream = streams.connect(to, {
      connected: () => {
        if (stream.stopWriting === undefined) return end({ reaction: 'answers' })
        isOpen = true
        timer.cancel()
        timer = clock.after(CLOSE_MS, () => end({ reaction: 'ignores' }))
        stream.stopWriting()
      },
      data: () => end({ reaction: 'answers' }),
      drained: () => {},
      closed: (message, code) =>
        end(isOpen ? { reaction: code ? 'fails' : 'answers' } : failure(message, code, hasRoute)),
    })
    let timer = clock.after(ANSWER_MS, () => end(failure('no answer')))
  })
}

function failure(message: string, code = '', hasRoute = true): Outcome {
  // Linux has one code for a prohibit route and for ICMPv6's "administratively prohibited" (RFC 4443 section 3.1).
  if (code === 'EACCES' && hasRoute) return { why: 'rejected by a firewall', isRefused: false, isProhibited: true }
  const why = WORDS[code] ?? message
  return NO_ROUTE.includes(code) ? { why, hasNoRoute: true } : { why, isRefused: code === 'ECONNREFUSED' }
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
  EACCES: 'a prohibit route',
  ETIMEDOUT: 'no answer',
}
