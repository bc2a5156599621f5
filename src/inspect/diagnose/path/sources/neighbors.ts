/** ARP and NDP requests of nodes: for the Service's address, and with BGP for the next hop of its route. */
import { addressesOf, layer2Nodes, type PathFacts, probeOn } from '../../facts.ts'
import { type Observation, REPEATED } from '../model.ts'
import { undisputed } from '../neighbor-answers.ts'

const FLOW = { test: 'arp', sender: 'node', start: 'router', count: REPEATED } as const

export function fromNeighbors(subject: PathFacts): Observation[] {
  const [through] = layer2Nodes(subject)
  const forAddress = undisputed(subject).flatMap(({ ip, requests }) =>
    requests.map(
      ({ node: from, answers }): Observation => ({
        ...FLOW,
        from,
        through,
        node: through,
        via: ip,
        address: ip,
        ...(answers.length > 0 ? { reached: 'link' } : endOfRequest(ip, from, through!, subject)),
      }),
    ),
  )
  return [...forAddress, ...forNextHops(subject)]
}

/** A trace sees a request before the node's filters, and the speaker counts it behind them. */
function endOfRequest(
  ip: string,
  requester: string,
  owner: string,
  subject: PathFacts,
): Pick<Observation, 'reached' | 'missed' | 'arrivedOn'> {
  const { arrived, requests } = subject.probes!
  const macs = probeOn(requester, subject)!.interfaces.map(({ mac }) => mac)
  const traced = macs.length === 0 ? undefined : requests?.[owner]
  const seen = traced?.filter(request => request.ip === ip && macs.includes(request.mac))
  if (seen?.some(({ isAnswered }) => isAnswered)) return { reached: 'arpReply', missed: 'link' }
  if (seen?.[0]) return { reached: 'arpRequest', missed: 'arpReply', arrivedOn: seen[0].arrivedOn }
  if (seen !== undefined || arrived?.[ip] === 0) return { reached: 'router', missed: 'arpRequest' }
  return { reached: arrived?.[ip] === undefined ? 'router' : 'arpRequest', missed: 'link' }
}

function forNextHops(subject: PathFacts): Observation[] {
  const { unresolved = [], attempts = [], traced = [] } = subject.probes ?? {}
  const answered = [...addressesOf(subject), ...[...attempts, ...traced].map(({ via }) => via)]
  return unresolved
    .filter(({ via, through }) => !answered.includes(via) && probeOn(through, subject))
    .map(({ from, via, through }) => ({
      ...FLOW,
      from,
      through,
      node: through,
      via,
      reached: 'router',
      missed: 'link',
      // If only one sender gets no answer, that sender may be at fault.
      doubt: unresolved.some(other => other.via === via && other.from !== from) ? undefined : 'notNeeded',
    }))
}
