/** A node that takes addresses before it has the rules that keep connections resets those of the previous owner. */
import { type Clock, type DatagramSocket, sleep } from '../../../ports/index.ts'
import { headerOf } from '../../../protocols/holders/index.ts'
import { GRACE_MS } from './verdict.ts'

/** The kernel answers at once. Several short waits, because after a pause a timer runs before sockets are read. */
const WAITS = 5
const WAIT_MS = 10

/**
 * The returned check fails until the rules have answered once, and for `GRACE_MS` at most. It asks the rules and not
 * their Pod, which may be restarting together with the speaker.
 */
export function passingCheck(
  open: () => Promise<DatagramSocket>,
  port: number,
  clock: Clock,
): () => Promise<string | undefined> {
  let hasAnswered = false
  let endMs: number | undefined
  return async () => {
    endMs ??= clock.monotonic() + GRACE_MS
    if (hasAnswered || clock.monotonic() >= endMs) return undefined
    const socket = await open().catch(() => undefined)
    if (socket === undefined) return undefined
    socket.receive(() => {
      hasAnswered = true
    })
    socket.send(headerOf('query'), '127.0.0.1', port)
    for (let waits = 0; waits < WAITS && !hasAnswered; waits++) await sleep(clock, WAIT_MS)
    await socket.close()
    return hasAnswered ? undefined : 'the rules that keep connections are not in place yet'
  }
}
