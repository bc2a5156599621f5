/** Problems on the way from an announcing node to clients, found by pings and by ARP or NDP. */
import { shortList } from '../../core/words.ts'
import type { Reach } from '../../speaker-api/index.ts'
import { type Candidate, fail, warn } from './check.ts'
import { entries } from './clients.ts'
import type { ServiceSubject } from './facts.ts'
import { GUIDE, type Rows } from './row.ts'

export const WAY_BACK: Rows = [
  {
    code: 'gatewayMissing',
    check: 'return-path',
    seen: 'the gateway of an announcing node towards clients answers neither a ping nor ARP or NDP',
    unless: 'the return path leads replies back',
    anchor: GUIDE.traffic,
    service: subject =>
      waysBack(subject).flatMap(({ node, to, address, gateway, interface: name, isNextHopMissing }) => {
        if (gateway === undefined || !isNextHopMissing) return []
        const [report, clients] = to === 'client' ? [fail, address] : [warn, 'clients in other networks']
        return report(
          `${node} sends replies for ${clients} to the gateway ${gateway}, which does not answer on ${name}`,
          {
            node,
            fix: `correct the route of ${node}, or see why ${gateway} is not on that link: ip route get ${address}`,
          },
        )
      }),
  },
  {
    code: 'clientNotOnLink',
    check: 'return-path',
    seen: '`--client` is in a subnet of an announcing node, and does not answer its ARP or NDP requests',
    anchor: GUIDE.layer2,
    explains: ['asymmetricPath'],
    service: subject =>
      waysBack(subject).flatMap(({ node, to, address, gateway, interface: name, isNextHopMissing }) => {
        if (to !== 'client' || gateway !== undefined || !isNextHopMissing) return []
        const summary = `${node} looks for the client ${address} on ${name}, where it does not answer`
        const others = clientReach(subject).filter(other => !other.isNextHopMissing)
        if (
          others.some(other => other.interface !== name || other.gateway !== undefined) ||
          !faces(node, name, subject)
        )
          return fail(summary, {
            node,
            fix: `see why ${name} of ${node} has the client's subnet, and give it another one: ip route get ${address}`,
          })
        if (others.length === 0)
          return fail(summary, { node, fix: "see whether the client is on, and in the nodes' VLAN" })
        return fail(`${summary}, although ${namesOf(others)} can find it there`, {
          node,
          fix: `look at the switch between ${node} and the client: VLANs, port isolation`,
        })
      }),
  },
  {
    code: 'clientCutOff',
    check: 'return-path',
    seen: '`--client` answers the pings of other nodes, and not those of an announcing node',
    unless: 'the next hop towards it does not answer either',
    anchor: GUIDE.traffic,
    explains: ['asymmetricPath'],
    service: subject =>
      waysBack(subject).flatMap(way => {
        const { node, address, answersPing, isNextHopMissing } = way
        const others = clientReach(subject).filter(other => other.answersPing)
        if (answersPing !== false || isNextHopMissing || others[0] === undefined) return []
        if (others.every(other => routeOf(other) !== routeOf(way)))
          return fail(`the route of ${node} to the client ${address} (${routeOf(way)}) does not lead to it`, {
            node,
            fix: `correct that route: ${others[0].node} reaches the client ${routeOf(others[0])}`,
          })
        const summary = `the client ${address} answers pings of ${namesOf(others)}, but not of ${node}, which announces`
        const candidates: Candidate[] = [
          { cause: `a firewall on ${node} bans the client`, test: "the client's packets arrive" },
          { cause: `a switch, a router or the client itself drops packets of ${node}`, test: 'they do not' },
        ]
        return fail(summary, { node, fix: `on ${node}, run tcpdump -n -i any host ${address}`, candidates })
      }),
  },
]

interface NodeReach extends Reach {
  readonly node: string
}

/** With the return path, replies do not follow the routes that the probe has tested. */
function waysBack(subject: ServiceSubject): NodeReach[] {
  return entries(subject)
    .filter(({ hasReturnPath }) => !hasReturnPath)
    .flatMap(({ node, reach = [] }) => reach.filter(({ to }) => to !== 'router').map(one => ({ ...one, node })))
}

function clientReach({ probes }: ServiceSubject): NodeReach[] {
  return (probes?.answers ?? []).flatMap(({ node, reach = [] }) =>
    reach.filter(({ to }) => to === 'client').map(one => ({ ...one, node })),
  )
}

/** Whether requests for the Service arrive on the interface. */
function faces(node: string, name: string, subject: ServiceSubject): boolean {
  return entries(subject).some(answer => answer.node === node && answer.interfaces.some(one => one.name === name))
}

function routeOf({ gateway, interface: name }: Reach): string {
  return gateway === undefined ? `on ${name}` : `via ${gateway} on ${name}`
}

function namesOf(all: readonly NodeReach[]): string {
  return shortList(all.map(({ node }) => node))
}
