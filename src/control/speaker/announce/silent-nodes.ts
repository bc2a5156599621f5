import type { ClusterState, SilentNode } from '../../../core/announcement/index.ts'
import { type Address, isInSubnet } from '../../../core/ip/index.ts'
import type { AddressScans, ElectionInputs, Interfaces } from '../../../ports/index.ts'

export interface SilentNodesOptions {
  readonly membership: Pick<ElectionInputs, 'silentNodes' | 'absentSpeakers'>
  readonly links: Pick<AddressScans, 'findUnanswered'> & Pick<Interfaces, 'current'>
}

/**
 * The nodes that may only be pausing. Where a firewall blocks ping or heartbeats, the membership cannot tell such a
 * node from one that has lost only its speaker, and lists it as both. ARP and NDP pass every firewall, so they decide.
 */
export class SilentNodes {
  readonly #options: SilentNodesOptions
  readonly #changed: () => void
  /** Each node is asked only once. A later answer would come from a node that is returning with its speaker. */
  readonly #asked = new Map<string, { kernelAnswers: boolean }>()

  constructor(options: SilentNodesOptions, changed: () => void) {
    this.#options = options
    this.#changed = changed
  }

  /** Call it after each change of the membership. */
  read(nodes: ClusterState['nodes']): ReadonlyMap<string, SilentNode> {
    const { membership } = this.#options
    const silent = membership.silentNodes?.() ?? new Map<string, SilentNode>()
    for (const node of this.#asked.keys()) if (!silent.has(node)) this.#asked.delete(node)
    for (const node of silent.keys())
      if (membership.absentSpeakers?.().has(node) && !this.#asked.has(node))
        void this.#ask(node, nodes.get(node)?.addresses ?? [])
    return new Map([...silent].filter(([node]) => !this.#asked.get(node)?.kernelAnswers))
  }

  async #ask(node: string, addresses: readonly Address[]): Promise<void> {
    const { links } = this.#options
    const result = { kernelAnswers: false }
    this.#asked.set(node, result)
    const answers = links.current().map(async link => {
      const onLink = addresses.filter(address => isInSubnet(address, link))
      return onLink.length > 0 && (await links.findUnanswered(onLink, link.index)).length < onLink.length
    })
    result.kernelAnswers = (await Promise.all(answers)).includes(true)
    if (result.kernelAnswers) this.#changed()
  }
}
