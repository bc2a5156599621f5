import type { SilentNode } from '../../../core/announcement/index.ts'
import type { ElectionInputs } from '../../../ports/index.ts'
import type { VerdictSource } from '../../shared/node-verdict/index.ts'

type Membership = Pick<ElectionInputs, 'silentNodes' | 'absentSpeakers'>

/**
 * The nodes that may only be pausing. Where a firewall blocks ping or heartbeats, the membership cannot tell such a
 * node from one that has lost only its speaker, and lists it as both. A probe of the node then decides.
 */
export class SilentNodes {
  readonly #membership: Membership
  readonly #verdicts: VerdictSource
  readonly #changed: () => void
  readonly #probes = new Map<string, { readonly end: () => void; isServing?: boolean }>()

  constructor(membership: Membership, verdicts: VerdictSource, changed: () => void) {
    this.#membership = membership
    this.#verdicts = verdicts
    this.#changed = changed
  }

  /** Call it after each change of the membership. */
  read(): ReadonlyMap<string, SilentNode> {
    const silent = this.#membership.silentNodes?.() ?? new Map<string, SilentNode>()
    for (const [node, { end }] of this.#probes) {
      if (silent.has(node)) continue
      end()
      this.#probes.delete(node)
    }
    for (const node of silent.keys())
      if (this.#membership.absentSpeakers?.().has(node) && !this.#probes.has(node)) this.#probe(node)
    return new Map([...silent].filter(([node]) => !this.#probes.get(node)?.isServing))
  }

  stop(): void {
    for (const { end } of this.#probes.values()) end()
  }

  /** Only the first verdict counts. A later answer comes from a node that is returning, together with its speaker. */
  #probe(node: string): void {
    const end = this.#verdicts.watch(node, ({ code }) => {
      end()
      this.#probes.set(node, { end, isServing: code === 'serving' })
      if (code === 'serving') this.#changed()
    })
    this.#probes.set(node, { end })
  }
}
