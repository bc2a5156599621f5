/** Keeps the model of the console up to date, and tells every open page what changes. */
import {
  changesBetween,
  type Entry,
  Handover,
  happeningsBetween,
  type Model,
  modelOf,
  type Observed,
  Quarantine,
} from '../../inspect/console/index.ts'
import type { Send } from './server.ts'

/** Changes within this time reach the page together. */
const GATHER_MS = 50
const LONGEST_TIMELINE = 1000

export class Feed {
  readonly #observe: () => Observed
  readonly #lbClass: string
  readonly #handover = new Handover()
  readonly #quarantine = new Quarantine()
  readonly #pages = new Set<Send>()
  readonly #listeners = new Set<() => void>()
  #model: Model
  #timeline: Entry[] = []
  #count = 0
  #due: NodeJS.Timeout | undefined
  /** With thousands of Services in motion, a refresh must not follow the other without a pause. */
  #tookMs = 0

  constructor(observe: () => Observed, lbClass: string) {
    this.#observe = observe
    this.#lbClass = lbClass
    this.#model = modelOf(observe(), lbClass)
  }

  /** Whether anybody looks. */
  get isWatched(): boolean {
    return this.#pages.size > 0
  }

  /** Something changed. */
  touch(): void {
    this.#due ??= setTimeout(() => this.#refresh(), Math.max(GATHER_MS, 2 * this.#tookMs))
  }

  #refresh(): void {
    this.#due = undefined
    const began = performance.now()
    const [before, observed, at] = [this.#model, this.#observe(), Date.now()]
    const smooth = this.#handover.smooth(before, modelOf(observed, this.#lbClass), performance.now())
    const quarantined = this.#quarantine.update(before.services, smooth.services, observed.cluster, at)
    const after = { ...smooth, quarantined }
    const changes = changesBetween(before, after)
    if (changes !== undefined) this.#send('changes', changes)
    const entries = happeningsBetween(before, after).map(one => ({ ...one, id: ++this.#count, at }))
    if (entries.length > 0) this.#send('timeline', entries)
    this.#timeline = [...this.#timeline, ...entries].slice(-LONGEST_TIMELINE)
    this.#model = after
    for (const listener of this.#listeners) listener()
    this.#tookMs = performance.now() - began
  }

  #send(event: string, value: unknown): void {
    for (const send of this.#pages) send(event, value)
  }

  /** Sends everything, and then each change. Returns a function that ends this. */
  open(send: Send): () => void {
    send('model', this.#model)
    send('timeline', this.#timeline)
    this.#pages.add(send)
    return () => void this.#pages.delete(send)
  }

  /** Calls the listener after each refresh. */
  onRefresh(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  stop(): void {
    clearTimeout(this.#due)
  }
}
