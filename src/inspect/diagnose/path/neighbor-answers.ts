/** Who answered when the nodes asked by ARP or NDP for the addresses of a Service. */
import { groupBy } from '../../../core/sets.ts'
import { shortList } from '../../../core/words.ts'
import type { NeighborAnswer } from '../../../speaker-api/index.ts'
import { layer2Nodes, type ServiceSubject } from '../facts.ts'

/** What the nodes found when they asked for one address. */
interface Asked {
  readonly ip: string
  /** Those of nodes that do not announce it. */
  readonly requests: readonly (NeighborAnswer & { readonly node: string })[]
  /** The MACs that answered and are not an announcing node's, with their node if they have one. */
  readonly others: ReadonlyMap<string, string | undefined>
  readonly reserved: NeighborAnswer['reserved']
  readonly isOnLink: boolean
  /** That of the nodes, if the address is outside it. */
  readonly subnet: string | undefined
}

export function askedIn(subject: ServiceSubject): Asked[] {
  const owners = layer2Nodes(subject)
  const { answers = [] } = subject.probes ?? {}
  if (owners.length === 0) return []
  const holderOf = (mac: string) => answers.find(({ interfaces }) => interfaces.some(one => one.mac === mac))?.node
  const asked = answers.flatMap(({ node, neighbors }) => neighbors.map(found => ({ ...found, node })))
  return [...groupBy(asked, ({ ip }) => ip)].map(([ip, all]) => {
    const hosts = all.flatMap(one => one.answers).map(({ mac, node = holderOf(mac) }) => [mac, node] as const)
    return {
      ip,
      requests: all.filter(({ node }) => !owners.includes(node)),
      others: new Map(hosts.filter(([, node = '']) => !owners.includes(node))),
      reserved: all.find(({ reserved }) => reserved)?.reserved,
      isOnLink: all.some(({ onLink }) => onLink),
      subnet: all[0].subnet,
    }
  })
}

export function undisputed(subject: ServiceSubject): Asked[] {
  return askedIn(subject).filter(({ others, reserved }) => others.size === 0 && reserved === undefined)
}

export function unanswered(subject: ServiceSubject) {
  const nodes = layer2Nodes(subject)
  return undisputed(subject).flatMap(({ ip, requests }) => {
    const askers = requests.filter(({ answers }) => answers.length === 0).map(({ node }) => node)
    if (askers.length === 0) return []
    const protocol = protocolOf(ip)
    const summary =
      `${shortList(nodes)} should answer ${protocol} requests for ${ip}, ` + `but ${shortList(askers)} got no answer`
    const { arrived, requests: traced, answers = [] } = subject.probes ?? {}
    const macs = answers.flatMap(({ node, interfaces }) =>
      askers.includes(node) ? interfaces.map(one => one.mac) : [],
    )
    const seen = traced?.[nodes[0]!]?.filter(one => one.ip === ip && macs.includes(one.mac))
    const isCounted = arrived?.[ip] === undefined ? undefined : arrived[ip] > 0
    const ignoredOn = seen?.some(({ isAnswered }) => isAnswered) ? undefined : seen?.[0]?.arrivedOn
    const hasArrived = seen === undefined || macs.length === 0 ? isCounted : seen.length > 0
    return { ip, summary, protocol, nodes, hasArrived, isCounted, ignoredOn, isTraced: seen !== undefined }
  })
}

export function protocolOf(ip: string): 'ARP' | 'NDP' {
  return ip.includes(':') ? 'NDP' : 'ARP'
}

/** What a neighbor entry for the address must have. */
export function macOfAddress(ip: string, subject: ServiceSubject): string {
  const [owner] = layer2Nodes(subject)
  const asked = (subject.probes?.answers ?? []).flatMap(({ neighbors }) => neighbors)
  const [found] = asked.filter(one => one.ip === ip).flatMap(({ answers }) => answers)
  return found === undefined ? `a MAC of ${owner}` : `the MAC ${found.mac} (${owner})`
}
