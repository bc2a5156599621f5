/** Tests whether the node's firewall lets passed packets out, and tells the links. */
import type { PassingKernel } from '../../../ports/index.ts'
import type { Link } from './links.ts'

/** A test has left its result in the kernel by then. */
const RESULT_MS = 250
/** The kernel keeps a result for 3 s, so tests must be further apart than that. */
const SHORT_PAUSE_MS = 5000
const LONG_PAUSE_MS = 60_000

type Kernel = Pick<PassingKernel, 'testOutput' | 'outputTests'>

export class FirewallCheck {
  readonly #kernel: Kernel
  #testedMs = -Infinity
  #pauseMs = SHORT_PAUSE_MS
  #awaitsResults = false

  constructor(kernel: Kernel) {
    this.#kernel = kernel
  }

  /** When `act` is due, in monotonic milliseconds. */
  get nextMs(): number {
    return this.#testedMs + (this.#awaitsResults ? RESULT_MS : this.#pauseMs)
  }

  /** After a change of the rules: an address may have moved, or a firewall may have been loaded. */
  repeatSoon(): void {
    this.#pauseMs = SHORT_PAUSE_MS
  }

  act(links: readonly Link[], nowMs: number): void {
    if (nowMs < this.nextMs) return
    if (this.#awaitsResults) this.#readResults(links)
    else this.#begin(links, nowMs)
  }

  #begin(links: readonly Link[], nowMs: number): void {
    this.#testedMs = nowMs
    this.#pauseMs = LONG_PAUSE_MS
    this.#awaitsResults = true
    for (const { holders, textOf } of links)
      if (holders.neighbor !== undefined) this.#kernel.testOutput(textOf(holders.neighbor))
  }

  #readResults(links: readonly Link[]): void {
    this.#awaitsResults = false
    for (const { index, family, isOpen } of this.#kernel.outputTests())
      for (const { device, own, holders } of links)
        if (device.index === index && own.family === family) holders.isOutputOpen = isOpen
    if (links.some(({ holders }) => !holders.isOutputOpen)) this.repeatSoon()
  }
}
