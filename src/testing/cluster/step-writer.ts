import type { Random } from '../../ports/index.ts'
import { TOLERATED } from './actual-state.ts'
import type { Step } from './step.ts'

/** Generates a valid sequence of steps. */
export class StepWriter {
  readonly steps: Step[] = []
  readonly #random: Random
  readonly #count: number
  readonly #down = new Set<number>()
  readonly #drained = new Set<number>()
  /** The node whose kube-proxy is down. */
  #broken: number | undefined
  /** The node that the latest fault has hit. */
  #troubled = 0
  #cut = false
  #frozen = 0

  constructor(random: Random, count: number) {
    this.#random = random
    this.#count = count
  }

  /** Short stalls, changes of wall clocks and restarts of kube-proxy, which must not move any address. */
  calm(): void {
    for (let n = this.#below(3); n > 0; n--) {
      const node = this.#running()
      this.steps.push({ do: 'freeze', node, ms: this.#below(TOLERATED.stallMs) })
      this.steps.push({ do: 'jump', node: this.#running(), ms: (this.#random.next() - 0.5) * 1e8 })
      this.steps.push({ do: 'expectNoChange', ms: 200 + this.#below(1000) })
      if (this.#below(2) === 0) this.#restartsProxy(this.#running())
    }
  }

  trouble(afterMs = 0): void {
    if (afterMs > 0) this.steps.push({ do: 'run', ms: Math.round(afterMs) })
    const node = this.#running()
    this.#troubled = node
    const kind = this.#below(this.#cut ? 4 : 8)
    // Keeps at least three working nodes on a side. Smaller clusters have their own tests.
    if (kind <= 3 && this.#count - this.#down.size - this.#frozen < 4) return
    if (kind < 3) this.#ends(node, (['kill', 'crash', 'leave'] as const)[kind]!)
    else if (kind === 3) this.#freezes(node)
    else this.#cuts(node, kind)
  }

  /** Often hits the node of the latest fault, so that kube-proxy fails during a cut, or before a speaker starts. */
  healthTrouble(): void {
    const node = this.#below(2) === 0 ? this.#troubled : this.#running()
    const kind = this.#below(8)
    if (kind < 2) {
      this.#drained.add(node)
      this.steps.push({ do: 'drain', node })
    } else if (kind === 2) this.#restartsProxy(node)
    else if (kind === 3 && this.#broken === undefined) {
      this.#broken = node
      this.steps.push({ do: 'breakProxy', node })
    }
  }

  /** Some of the faults last into the next round. */
  mendHealth(): void {
    const steps: Step[] = []
    for (const node of this.#drained) {
      if (this.#random.next() < 0.3) continue
      steps.push({ do: 'undrain', node })
      this.#drained.delete(node)
    }
    if (this.#broken !== undefined && !this.#down.has(this.#broken) && this.#random.next() >= 0.3) {
      steps.push({ do: 'startProxy', node: this.#broken, syncMs: this.#below(2000) })
      this.#broken = undefined
    }
    if (steps.length > 0) this.steps.push(...steps, { do: 'settle' }, { do: 'expectClientsServed' })
  }

  mend(): void {
    if (this.#cut) this.steps.push({ do: 'heal' })
    this.#cut = false
    this.#frozen = 0
    for (const node of this.#down) {
      if (this.#random.next() < 0.3) continue
      this.steps.push({ do: 'start', node, syncMs: this.#below(2000) }, { do: 'run', ms: this.#below(500) })
      this.#down.delete(node)
    }
  }

  #restartsProxy(node: number): void {
    if (node !== this.#broken && !this.#down.has(node))
      this.steps.push({ do: 'startProxy', node, syncMs: 500 + this.#below(4500) })
  }

  #freezes(node: number): void {
    this.#frozen++
    this.steps.push({ do: 'freeze', node, ms: 200 + this.#below(4800) })
  }

  #ends(node: number, how: 'kill' | 'crash' | 'leave'): void {
    this.#down.add(node)
    this.steps.push({ do: how, node })
    if (how === 'leave') this.steps.push({ do: 'run', ms: 1200 }) // a graceful stop takes up to 1 s
  }

  #cuts(node: number, kind: number): void {
    this.#cut = true
    const others = this.#others(node)
    if (kind === 4)
      this.steps.push({ do: 'partition', side: [node, ...others.filter(() => this.#random.next() < 0.5)] })
    else if (kind === 7)
      this.steps.push({ do: 'cut', from: node, to: others[this.#below(others.length)]!, both: this.#below(2) === 0 })
    else this.steps.push({ do: kind === 5 ? 'receivesNothing' : 'sendsNothing', node })
  }

  #running(): number {
    const running = Array.from({ length: this.#count }, (_, n) => n).filter(n => !this.#down.has(n))
    return running[this.#below(running.length)]!
  }

  #others(node: number): number[] {
    return Array.from({ length: this.#count }, (_, n) => n).filter(n => n !== node)
  }

  #below(limit: number): number {
    return Math.floor(this.#random.next() * limit)
  }
}
