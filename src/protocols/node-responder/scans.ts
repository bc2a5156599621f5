import type { Mac } from '../../core/ip/index.ts'
import type { ScanMode, ScanResult } from '../../ports/index.ts'
import { isIPv4, type Key } from './messages.ts'

/** How long hosts have to answer after the last request of a round. */
const ANSWER_MS = 100
/** How many requests are sent before frames are read again. */
const BATCH = 8
/** The pause when the limit of frames allows no request. */
const LIMITED_MS = 50
/** For one address. MACs can be made up, so there may be any number. */
const MAX_MACS = 16

/**
 * `size`: how many addresses of that family the scan has. `limited`: the frame has to wait. `closed`: the interface has
 * no socket for the address's family.
 */
type SendRequest = (link: number, key: Key, size: number, asks: ScanMode['asks']) => 'sent' | 'limited' | 'closed'

interface Scan extends ScanMode {
  /** The index of the interface. */
  readonly link: number
  readonly sizes: { readonly ipv4: number; readonly ipv6: number }
  /** An address for which no request can be sent is removed, because its silence would prove nothing. */
  readonly answers: Map<Key, Mac[]>
  readonly done: () => void
  unsent: Key[]
  /** How many addresses were unanswered after the last round, and for how many rounds that number has stood. */
  silence: { readonly addresses: number; readonly rounds: number }
  dueMs: number
}

/** A scan sends an ARP or NDP request for each of its addresses, and finds the hosts that answer. */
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
  start(link: number, keys: readonly Key[], mode: ScanMode, done: (result: ScanResult) => void): () => void {
    const ipv4 = keys.filter(isIPv4).length
    const answers = new Map<Key, Mac[]>(keys.map(key => [key, []]))
    const scan: Scan = {
      ...mode,
      link,
      sizes: { ipv4, ipv6: keys.length - ipv4 },
      answers,
      done: () => done(keys.map(key => answers.get(key))),
      unsent: [...keys],
      silence: { addresses: 0, rounds: 0 },
      dueMs: 0,
    }
    this.#scans.add(scan)
    return () => this.#scans.delete(scan)
  }

  noteAnswer(link: number, key: Key, mac: Mac): void {
    for (const scan of this.#scans) {
      const macs = scan.link === link ? scan.answers.get(key) : undefined
      if (macs !== undefined && macs.length < MAX_MACS && !macs.includes(mac)) macs.push(mac)
    }
  }

  act(nowMs: number): void {
    for (const scan of this.#scans) {
      if (nowMs < scan.dueMs) continue
      if (scan.unsent.length === 0) beginNextRound(scan)
      if (scan.unsent.length > 0) scan.dueMs = nowMs + this.#sendBatch(scan)
      else {
        this.#scans.delete(scan)
        scan.done()
      }
    }
  }

  /** Returns the pause that follows. */
  #sendBatch({ asks, link, sizes, unsent, answers }: Scan): number {
    for (let count = 0; count < BATCH; count++) {
      const key = unsent.at(-1)!
      const result = this.#request(link, key, isIPv4(key) ? sizes.ipv4 : sizes.ipv6, asks)
      if (result === 'limited') return LIMITED_MS
      if (result === 'closed') answers.delete(key)
      unsent.pop()
      if (unsent.length === 0) return ANSWER_MS
    }
    return 0
  }
}

/**
 * A frame may be lost, and an address must not be taken from a node that serves it. So the unanswered addresses are
 * asked for again. If nobody has answered at all, one of them is enough, which keeps to the limit of ARP inspection.
 */
function beginNextRound(scan: Scan): void {
  const unanswered = [...scan.answers].flatMap(([key, macs]) => (macs.length === 0 ? key : []))
  const rounds = unanswered.length === scan.silence.addresses ? scan.silence.rounds + 1 : 1
  scan.silence = { addresses: unanswered.length, rounds }
  if (rounds < scan.attempts)
    scan.unsent = unanswered.length === scan.answers.size ? unanswered.slice(0, 1) : unanswered
}
