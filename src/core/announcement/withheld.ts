/**
 * While a node lives, no other node announces its InternalIP, or an ExternalIP that is on one of its interfaces: that
 * would also attract the traffic to the node's own ports. This changes no election, so upstream's speakers agree on
 * the winner.
 */
import { type Address, formatAddress } from '../ip/index.ts'
import { type Reason, worded } from '../reasons/reason.ts'
import { type Admitted, objectOf } from './admission.ts'
import type { ClusterState } from './cluster-state.ts'
import { nodeAddressesIn } from './node-addresses.ts'

/** The addresses of a Service that a node leaves to other nodes, each with the reason. */
export type Withheld = ReadonlyMap<Address, Reason>

export const NONE_WITHHELD: Withheld = new Map()

export const OWN_NODE_FIX = 'let that node serve and announce the Service, or give the Service another address'

/** `reasonsAgainst` says why the node that has an address does not announce the Service, if it does not. */
export function withheldBy(
  node: string,
  { service, addresses }: Admitted,
  state: ClusterState,
  reasonsAgainst: (ownNode: string) => readonly Reason[],
): Withheld {
  const nodeAddresses = nodeAddressesIn(state)
  if (nodeAddresses.livingNodes.size === 0) return NONE_WITHHELD
  const withheld = new Map<Address, Reason>()
  const object = objectOf(service)
  for (const address of addresses) {
    const ownNode = nodeAddresses.otherNodeWith(address, node)
    if (ownNode === undefined) continue
    const rule = `only node ${ownNode} may announce its own address ${formatAddress(address)}`
    // The node's kernel answers and forwards while its speaker restarts, so that is worth no warning.
    const isRestarting = state.absentSpeakers?.has(ownNode)
    const obstacle = reasonsAgainst(ownNode).find(({ code }) => code !== 'memberMissing' || !isRestarting)
    if (obstacle === undefined) withheld.set(address, { code: 'addressOfNode', message: rule, object })
    else {
      const statement = `${rule}, and it does not (${obstacle.message})`
      withheld.set(address, { code: 'ownNodeCannotAnnounce', ...worded({ statement, fix: OWN_NODE_FIX }), object })
    }
  }
  return withheld
}

/** Undefined if the node has an address left to announce, as the second one of a dual-stack Service may be. */
export function whyAllWithheld(withheld: Withheld, { addresses }: Admitted): Reason | undefined {
  return withheld.size === addresses.length ? withheld.get(addresses[0]!) : undefined
}
