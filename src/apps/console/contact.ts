/** Tells the page how old its data may be. A watch is as silent when its server hangs as when nothing changes. */
import type { Send } from '../../inspect/console/index.ts'
import type { RunningWatches } from './watches.ts'

export const CONFIRM_EVERY_MS = 2000
/** The page takes the absence of these messages as a sign that this process does not run. */
const SEND_EVERY_MS = 1000

export class Contact {
  readonly #watches: Pick<RunningWatches, 'areCurrent'>
  /** By the wall clock, because the monotonic one stands still while the machine sleeps. */
  #confirmedAt = Date.now()

  constructor(watches: Pick<RunningWatches, 'areCurrent'>) {
    this.#watches = watches
  }

  async confirm(): Promise<void> {
    const askedAt = Date.now()
    if (await this.#watches.areCurrent()) this.#confirmedAt = askedAt
  }

  /** Sends an age and not a time, because the browser may be on a machine with another clock. */
  follow(send: Send): () => void {
    const sendAge = () => send('age', Date.now() - this.#confirmedAt)
    sendAge()
    const timer = setInterval(sendAge, SEND_EVERY_MS)
    return () => clearInterval(timer)
  }
}
