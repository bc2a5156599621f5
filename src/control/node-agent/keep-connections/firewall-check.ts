/** Tests whether the node's firewall lets passed packets out, and tells the links. */
import type { PassingKernel } from '../../../ports/index.ts'
import type { Link } from './links.ts'

/** The kernel keeps a result for 3 s, so tests must be further apart than that. */
const SHORT_PAUSE_TICKS = 20
const LONG_PAUSE_TICKS = 240

type Kernel = Pick<PassingKernel, 'testOutput' | 'outputTests'>

export class FirewallCheck {
  readonly #kernel: Kernel
  #ticksSinceTest = SHORT_PAUSE_TICKS
  #pauseTicks = SHORT_PAUSE_TICKS

  constructor(kernel: Kernel) {
    this.#kernel = kernel
  }

  /** After a change of the rules: an address may have moved, or a firewall may have been loaded. */
  repeatSoon(): void {
    this.#pauseTicks = SHORT_PAUSE_TICKS
  }

  tick(links: readonly Link[]): void {
    this.#ticksSinceTest++
    if (this.#ticksSinceTest === 1) this.#readResults(links)
    else if (this.#ticksSinceTest >= this.#pauseTicks) this.#begin(links)
  }

  #begin(links: readonly Link[]): void {
    this.#ticksSinceTest = 0
    this.#pauseTicks = LONG_PAUSE_TICKS
    for (const { holders, textOf } of links)
      if (holders.neighbor !== undefined) this.#kernel.testOutput(textOf(holders.neighbor))
  }

  #readResults(links: readonly Link[]): void {
    for (const { index, family, isOpen } of this.#kernel.outputTests())
      for (const { device, own, holders } of links)
        if (device.index === index && own.family === family) holders.isOutputOpen = isOpen
    if (links.some(({ holders }) => !holders.isOutputOpen)) this.repeatSoon()
  }
}
