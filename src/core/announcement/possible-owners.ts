/** Which nodes could ever take a layer 2 address. It holds no election, so it is fast enough for all Services. */
import { memoized } from '../collections/memoized.ts'
import type { Admitted } from './admission.ts'
import type { ClusterState } from './cluster-state.ts'
import { advertisementsOf, hasLinkPrefix, selectionOf } from './eligibility.ts'
import { subnetBoundAddresses, subnetsIn } from './node-subnets.ts'
import { choose, type Rule } from './preferences.ts'

/** The nodes that would be candidates if each had an endpoint of the Service, and that clients would reach. */
export function possibleOwners(admitted: Admitted, state: ClusterState): ReadonlySet<string> {
  const ads = advertisementsOf(admitted, state.config.l2Advertisements)
  const { candidates } = selectionOf(ads, hasLinkPrefix(admitted), state).among(undefined)
  const inSubnet = subnetsIn(state).rulesFor(subnetBoundAddresses({ ...admitted, ads }))
  return inSubnet.reduce((nodes, rule) => narrowed(nodes)(rule), candidates)
}

/** Most Services have the same nodes and rules. As in an election, a rule never removes the last node. */
const narrowed = memoized((nodes: ReadonlySet<string>) => memoized((rule: Rule) => choose(nodes, [rule]).candidates))
