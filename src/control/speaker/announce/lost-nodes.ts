import type { Clock, ElectionInputs, FailureDetector, Timer } from '../../../ports/index.ts'

/** Longer than a pause for a snapshot, and about as long as upstream waits for a node. */
const LOST_AFTER_MS = 4500

type Membership = Pick<ElectionInputs, 'members' | 'absentSpeakers'> & FailureDetector

/** Finds the nodes that have fallen silent, speaker and kernel, for longer than a pause. */
export class LostNodes {
  readonly #membership: Membership
  readonly #clock: Clock
  readonly #changed: () => void
  readonly #silent = new Map<string, Timer>()
  readonly #lost = new Set<string>()
  #members: readonly string[] = []

  constructor(membership: Membership, clock: Clock, changed: () => void) {
    this.#membership = membership
    this.#clock = clock
    this.#changed = changed
  }

  /** Call it after each change of the membership. Only former members count, because a node may have no speaker. */
  read(): ReadonlySet<string> {
    for (const [node, timer] of this.#silent) {
      if (this.#isSilent(node)) continue
      timer.cancel()
      this.#silent.delete(node)
      this.#lost.delete(node)
    }
    const members = this.#membership.members() ?? new Set()
    for (const node of this.#members) if (!members.has(node) && this.#isSilent(node)) this.#waitFor(node)
    this.#members = [...members]
    return new Set(this.#lost)
  }

  stop(): void {
    for (const timer of this.#silent.values()) timer.cancel()
  }

  #isSilent(node: string): boolean {
    return this.#membership.livenessOf(node) === 'dead' && !this.#membership.absentSpeakers?.().has(node)
  }

  #waitFor(node: string): void {
    const timer = this.#clock.after(LOST_AFTER_MS, () => {
      this.#lost.add(node)
      this.#changed()
    })
    this.#silent.set(node, timer)
  }
}
