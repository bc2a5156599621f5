import type { Asked } from '../responder/index.ts'
import { isIPv4, type Key } from './messages.ts'

/** How long hosts have to answer after the last request of a scan. */
const ANSWER_MS = 100
/** How many requests are sent before frames are read again. */
const BATCH = 8
/** The pause when the limit of frames allows no request. */
const LIMITED_MS = 50

/**
 * `size`: how many addresses of that family the scan has. `limited`: the frame has to wait. `closed`: the interface has
 * no socket for the address's family.
 */
type SendRequest = (link: number, key: Key, size: number, asks: Asked) => 'sent' | 'limited' | 'closed'

interface Scan {
  readonly asks: Asked
  /** The index of the interface. */
  readonly link: number
  readonly sizes: { readonly ipv4: number; readonly ipv6: number }
  readonly unsent: Key[]
  readonly unanswered: Set<Key>
  readonly done: (unanswered: Key[]) => void
  dueMs: number
}

/** A scan sends one ARP or NDP request for each of its addresses, and finds those that no other host answers for. */
export class Scans {
  readonly #request: SendRequest
  readonly #scans = new Set<Scan>()

  constructor(request: SendRequest) {
    this.#request = request
  }

  get isEmpty(): boolean {
    return this.#scans.size === 0
  }

  /** When `act` is due; Infinity for never. Read for each packet. */
  get nextMs(): number {
    return this.isEmpty ? Infinity : Math.min(...[...this.#scans].map(({ dueMs }) => dueMs))
  }

  /** Returns a function that cancels the scan. */
  start(link: number, keys: readonly Key[], asks: Asked, done: Scan['done']): () => void {
    const ipv4 = keys.filter(isIPv4).length
    const sizes = { ipv4, ipv6: keys.length - ipv4 }
    const scan = { asks, link, sizes, unsent: [...keys], unanswered: new Set(keys), done, dueMs: 0 }
    this.#scans.add(scan)
    return () => this.#scans.delete(scan)
  }

  noteAnswer(link: number, key: Key): void {
    for (const scan of this.#scans) if (scan.link === link) scan.unanswered.delete(key)
  }

  act(nowMs: number): void {
    for (const scan of this.#scans) {
      if (nowMs < scan.dueMs) continue
      if (scan.unsent.length > 0) scan.dueMs = nowMs + this.#sendBatch(scan)
      else {
        this.#scans.delete(scan)
        scan.done([...scan.unanswered])
      }
    }
  }

  /** Returns the pause that follows. */
  #sendBatch({ asks, link, sizes, unsent, unanswered }: Scan): number {
    for (let count = 0; count < BATCH; count++) {
      const key = unsent.at(-1)!
      const result = this.#request(link, key, isIPv4(key) ? sizes.ipv4 : sizes.ipv6, asks)
      if (result === 'limited') return LIMITED_MS
      if (result === 'closed') unanswered.delete(key) // without a request, silence proves nothing
      unsent.pop()
      if (unsent.length === 0) return ANSWER_MS
    }
    return 0
  }
}
