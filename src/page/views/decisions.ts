/** The decisions of the nodes about a Service, with each reason once. */
import { groupBy } from '../../core/collections/group-by.ts'
import type { NodeDecision, ServicePath } from '../../inspect/console/index.ts'

export interface Decided {
  readonly nodes: readonly string[]
  readonly protocols: readonly NodeDecision['protocol'][]
  readonly announces: boolean
  readonly why: string
}

/** Those that announce come first. A protocol without an advertisement is left out, unless both have none. */
export function groupDecisions({ decisions, protocols }: Pick<ServicePath, 'decisions' | 'protocols'>): Decided[] {
  const relevant = decisions.filter(
    ({ protocol, announces }) => announces || protocols.length === 0 || protocols.includes(protocol),
  )
  const alike = [...groupBy(relevant, ({ protocol, announces, why }) => `${protocol} ${announces} ${why}`).values()]
  const ofBothProtocols = groupBy(alike, group => `${group[0].announces} ${group[0].why} ${group.map(one => one.node)}`)
  return [...ofBothProtocols.values()]
    .map(groups => ({
      nodes: groups[0].map(({ node }) => node),
      protocols: groups.map(([{ protocol }]) => protocol),
      announces: groups[0][0].announces,
      why: groups[0][0].why,
    }))
    .sort((a, b) => Number(b.announces) - Number(a.announces))
}
