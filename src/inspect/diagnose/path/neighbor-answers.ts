/** Who answered when the nodes asked by ARP or NDP for the addresses of a Service. */
import { groupBy } from '../../../core/collections/group-by.ts'
import type { NeighborAnswer, ServiceView } from '../../../speaker-api/index.ts'
import { layer2Nodes, type PathFacts } from '../facts.ts'

/** What the nodes found when they asked for one address. */
interface Resolution {
  readonly ip: string
  /** The requests of nodes that do not announce the address, on the link where clients ask. */
  readonly requests: readonly (NeighborAnswer & { readonly node: string })[]
  /** The MACs that answered and are not an announcing node's, with their node if they have one. */
  readonly others: ReadonlyMap<string, string | undefined>
  readonly reserved: NeighborAnswer['reserved']
  readonly isOnLink: boolean
  /** The address is announced on an interface without an address, so the nodes do not know its subnet. */
  readonly isUnnumbered: boolean
  /** The subnet of the nodes, if the address is outside it. */
  readonly subnet: string | undefined
}

export function resolutionsIn(subject: PathFacts): Resolution[] {
  const owners = layer2Nodes(subject)
  const { answers = [] } = subject.probes ?? {}
  if (owners.length === 0) return []
  // Cloned nodes may have one MAC. An answer from it is then the owner's, whichever of them a speaker has named.
  const holderOf = (mac: string, named?: string) => {
    const holders = answers.flatMap(({ node, interfaces }) => (interfaces.some(link => link.mac === mac) ? node : []))
    return holders.find(node => owners.includes(node)) ?? named ?? holders[0]
  }
  const asked = answers.flatMap(({ node, neighbors }) => neighbors.map(found => ({ ...found, node })))
  return [...groupBy(asked, ({ ip }) => ip)].map(([ip, all]) => {
    const hosts = all.flatMap(request => request.answers).map(({ mac, node }) => [mac, holderOf(mac, node)] as const)
    const isOnLink = all.some(({ onLink }) => onLink)
    const named = namedInterfaces(subject.answers.views)
    const meant = all.filter(request => (isOnLink ? request.onLink : (named?.includes(request.interface) ?? true)))
    return {
      ip,
      requests: meant.filter(({ node }) => !owners.includes(node)),
      others: new Map(hosts.filter(([, node = '']) => !owners.includes(node))),
      reserved: all.find(({ reserved }) => reserved)?.reserved,
      isOnLink,
      isUnnumbered: named !== undefined && meant.some(({ onLink, subnet }) => !onLink && subnet === undefined),
      subnet: all[0].subnet,
    }
  })
}

export function undisputed(subject: PathFacts): Resolution[] {
  return resolutionsIn(subject).filter(({ others, reserved }) => others.size === 0 && reserved === undefined)
}

/** The interfaces on which the address is announced. Undefined if it is announced on all. */
export function namedInterfaces(views: readonly ServiceView[]): readonly string[] | undefined {
  const { interfaces } = views.find(({ verdict }) => verdict?.layer2.announces)?.verdict?.layer2 ?? {}
  return interfaces === 'all' ? undefined : interfaces
}

export function protocolOf(ip: string): 'ARP' | 'NDP' {
  return ip.includes(':') ? 'NDP' : 'ARP'
}

/** The MAC that a neighbor entry for the address must have, in words. */
export function macOfAddress(ip: string, subject: PathFacts): string {
  const [owner] = layer2Nodes(subject)
  const asked = (subject.probes?.answers ?? []).flatMap(({ neighbors }) => neighbors)
  const [found] = asked.filter(request => request.ip === ip).flatMap(({ answers }) => answers)
  return found === undefined ? `a MAC of ${owner}` : `the MAC ${found.mac} (${owner})`
}
