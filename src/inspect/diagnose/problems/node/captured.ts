/** Problems that show in the packets of a real client, which the speakers have captured (`--wait-for-client`). */
import { groupBy } from '../../../../core/sets.ts'
import { shortList } from '../../../../core/words.ts'
import type { ClientExchange, NeighborExchange } from '../../../../speaker-api/index.ts'
import { advertisementOf } from '../../causes/advertisements.ts'
import { SETTLED_MS } from '../../collect/wait-for-client.ts'
import { addressesOf, announcingNodes, layer2Nodes, type ServiceSubject } from '../../facts.ts'
import { type Details, type Finding, fail, pass, skipped, unknown, warn } from '../../finding.ts'
import { withReason } from '../../foreign/error-chains.ts'
import { defineProblems, GUIDE } from '../../problem.ts'

const CHECK = 'real-client'
const NAME_CLIENT = 'name one client with --client ADDRESS'
const ONLY_CONNECTIONS = [
  {
    cause: 'a firewall or NAT rule of a router takes connections to that port',
    test: 'tcpdump on the client shows them',
  },
  { cause: 'the client uses a proxy or an old DNS entry, or its own firewall stops it', test: 'that shows none' },
]
/** One repetition is a lost packet. */
const UNACKNOWLEDGED = 3

/** They count only if no connection arrived. */
export const CAPTURED_REQUESTS = defineProblems([
  {
    code: 'clientRequestLost',
    check: CHECK,
    seen: "with `--wait-for-client`: a host's ARP or NDP request reaches other nodes, but not the announcing one",
    anchor: GUIDE.layer2,
    isSymptom: true,
    stage: 'client',
    service(subject) {
      const owners = layer2Nodes(subject)
      const lost = unansweredRequests(subject).find(({ nodes }) => !nodes.some(node => owners.includes(node)))
      if (lost === undefined) return undefined
      const where = `${shortList(lost.nodes)}, but not ${shortList(owners)}, which announces it`
      return fail(`${lost.what} reaches ${where}`, {
        nodes: owners,
        fix: `look for what drops it on the way to ${shortList(owners)}: VLANs, port isolation, multicast snooping`,
      })
    },
  },
  {
    code: 'clientRequestIgnored',
    check: CHECK,
    seen: "with `--wait-for-client`: a host's ARP or NDP request reaches the announcing node, and no reply leaves",
    anchor: GUIDE.layer2,
    isSymptom: true,
    stage: 'client',
    service(subject) {
      const owners = layer2Nodes(subject)
      const [ignored] = unansweredRequests(subject).flatMap(({ what, seen }) =>
        seen.filter(({ node }) => owners.includes(node)).map(one => ({ ...one, what })),
      )
      if (ignored === undefined) return undefined
      const { what, node, arrivedOn } = ignored
      const advertisement = advertisementOf('L2Advertisement', subject)
      return fail(`${what} arrives on ${arrivedOn} of ${node}, and no reply leaves`, {
        node,
        fix: `see that spec.interfaces of ${advertisement} has ${arrivedOn}, and that nothing excludes it`,
      })
    },
  },
  {
    code: 'clientOnlyAsks',
    check: CHECK,
    seen: 'with `--wait-for-client`: `--client` asks by ARP or NDP, the reply leaves, and no connection arrives',
    anchor: GUIDE.layer2,
    isSymptom: true,
    stage: 'client',
    service(subject) {
      const asked = settledRequests(subject).find(({ from, reply }) => from === subject.client && reply !== undefined)
      if (asked === undefined) return undefined
      const { node } = asked.reply!
      const show = `ip neighbor show ${asked.ip} on the client`
      return fail(`${node} replies to ${asked.what}, but no connection follows`, {
        node,
        fix: `look at the network between the client and ${node}`,
        candidates: [
          { cause: 'protection against spoofing drops the reply', test: `${show} has no MAC` },
          { cause: 'another host replies too', test: `${show} has a MAC that is not of ${node}` },
          {
            cause: "a filter drops the client's packets, or it uses another port",
            test: `${show} has that of ${node}`,
          },
        ],
      })
    },
  },
])

export const CAPTURED_CONNECTIONS = defineProblems([
  {
    code: 'clientUnanswered',
    check: CHECK,
    seen: "with `--wait-for-client`: a client's SYN or datagram arrives on a node, and no answer leaves any node",
    anchor: GUIDE.traffic,
    isSymptom: true,
    stage: 'client',
    service: subject =>
      firstWith('unanswered', subject).map(({ arrival, text }) => {
        const { node, from, ip, protocol } = arrival
        const summary = `${text}, and no answer leaves`
        if (isIncomplete(subject))
          return unknown(`${text}, and its answer may be among the packets that were too many`, { fix: NAME_CLIENT })
        if (protocol === 'UDP')
          return unknown(`${summary}: not every UDP server answers`, { node, fix: filtersOn(node, from) })
        if (announcingNodes(subject).includes(node))
          return broken(subject, summary, { node, fix: filtersOn(node, from) })
        return broken(subject, `${summary}: ${node} does not announce the address`, {
          fix: `correct the route or the ARP entry for ${ip} on the client or its router: ip route get, ip neighbor`,
        })
      }),
  },
  {
    code: 'clientRefused',
    check: CHECK,
    seen: "with `--wait-for-client`: a client's SYN is answered with a reset",
    anchor: GUIDE.traffic,
    isSymptom: true,
    stage: 'client',
    service: subject =>
      firstWith('refused', subject).map(({ arrival: { node, from }, text }) =>
        broken(subject, `${text}, and is refused with a reset`, {
          node,
          fix: `see that every endpoint listens on its port, and ${filtersOn(node, from)}`,
        }),
      ),
  },
  {
    code: 'clientMissesAnswer',
    check: CHECK,
    seen: "with `--wait-for-client`: the answer to a client's SYN leaves again and again",
    anchor: GUIDE.traffic,
    isSymptom: true,
    stage: 'client',
    service: subject =>
      firstWith('unacknowledged', subject).map(({ arrival: { from, ip, port }, answer }) => {
        const { node, answeredOn, answers } = answer!
        const left = `${node} answers the SYN from ${from} to ${ip} port ${port} ${answers} times by ${answeredOn}`
        return broken(subject, `${left}, but the handshake does not complete`, {
          node,
          fix:
            `follow the way back (ip route get ${from} on ${node}): ` +
            `a stateful firewall or protection against spoofing may drop packets from ${ip}`,
        })
      }),
  },
  {
    code: 'clientNotSeen',
    check: CHECK,
    seen: 'with `--wait-for-client`: no connection arrives on any node that listens',
    anchor: GUIDE.traffic,
    isSymptom: true,
    stage: 'client',
    service(subject) {
      const { captured, client = 'a client' } = subject
      if (!captured?.answers.length || hasClientArrived(subject)) return undefined
      if (captured.silent.some(({ node }) => announcingNodes(subject).includes(node))) return undefined
      const nodes = shortList(captured.answers.map(({ node }) => node))
      const summary = `no connection from ${client} arrived on ${nodes} within ${captured.seconds} s`
      const evidence = requestLines(subject)
      const [ip] = addressesOf(subject)
      const show = `ip neighbor show ${ip} on the client or its router`
      const byLayer2 = [
        { cause: 'its ARP or NDP request, or the reply, is lost', test: `${show} says FAILED or INCOMPLETE` },
        { cause: 'its packets go to another host', test: `${show} has a MAC that is no node's` },
      ]
      const onTheWay = [
        ...(layer2Nodes(subject).length > 0 ? byLayer2 : []),
        { cause: 'a route or firewall is in the way', test: `traceroute ${ip} on the client ends before the nodes` },
      ]
      // Its reply to a ping has arrived, so its ARP entry and the routes are right.
      const isReached = subject.client !== undefined && subject.probes?.roundTrips?.some(trip => trip.arrivedOn)
      const candidates = [
        { cause: 'nobody has connected', test: 'you did not try in that time, or tried from a node or Pod' },
        ...(isReached ? ONLY_CONNECTIONS : onTheWay),
      ]
      const fix = 'connect while the command waits; behind NAT, --client is the address that the nodes see'
      return unknown(summary, { evidence, fix, candidates })
    },
  },
  {
    check: 'captured',
    service(subject) {
      const { captured } = subject
      if (captured === undefined) return undefined
      const announcing = announcingNodes(subject)
      const served = howServed(subject)
      const works = served === undefined ? [] : [pass(served, { evidence: requestLines(subject) })]
      const deaf = captured.silent.map(({ node, error }) => {
        const report = works.length > 0 && !announcing.includes(node) ? skipped : unknown
        return report(withReason(`the speaker on ${node} did not listen for the client`, error), { node })
      })
      const found = [...works, ...deaf]
      if (found.length === 0 && captured.answers.length === 0) found.push(unknown('no speaker could listen'))
      return found.map(one => ({ ...one, check: CHECK }))
    },
  },
])

/** Whether a real client has got its answer. */
export function isClientServed(subject: ServiceSubject): boolean {
  return firstWith('answered', subject).length > 0
}

/** Undefined if no real client has got its answer. */
export function howServed(subject: ServiceSubject): string | undefined {
  const [{ text, answer } = {}] = firstWith('answered', subject)
  return answer && `${text}, and the answer leaves by ${answer.answeredOn} of ${answer.node}`
}

export function hasClientArrived(subject: ServiceSubject): boolean {
  return connectionsIn(subject).length > 0
}

function filtersOn(node: string, client: string): string {
  return `look for what treats ${client} differently on ${node}: nft list ruleset, iptables-save, NetworkPolicies`
}

/** Beside clients that are served, an unnamed one that is not may be a port scanner. */
function broken(subject: ServiceSubject, summary: string, details: Details): Finding {
  const all = { ...details, evidence: requestLines(subject) }
  if (subject.client !== undefined || !isClientServed(subject)) return fail(summary, all)
  return warn(`${summary}; other connections work`, { ...all, fix: NAME_CLIENT })
}

function isIncomplete({ captured }: ServiceSubject): boolean {
  return captured?.answers.some(answer => answer.isIncomplete) ?? false
}

type On<T> = T & { readonly node: string }

/** One connection, as all nodes together saw it. With direct server return the answer leaves another node. */
interface Connection {
  readonly arrival: On<ClientExchange>
  readonly answer: On<ClientExchange> | undefined
  readonly text: string
}

function connectionsIn({ captured }: ServiceSubject): Connection[] {
  const all = (captured?.answers ?? []).flatMap(({ node, clients }) => clients.map(one => ({ ...one, node })))
  const groups = groupBy(all, ({ protocol, from, fromPort, ip, port }) => [protocol, from, fromPort, ip, port].join())
  return [...groups.values()].flatMap(seen => {
    const arrival = seen.find(({ arrivedOn }) => arrivedOn !== undefined)
    if (arrival === undefined) return []
    const { protocol, from, ip, port, arrivedOn, node } = arrival
    const what = protocol === 'TCP' ? 'the SYN' : 'a datagram'
    const text = `${what} from ${from} to ${ip} port ${port} arrives on ${arrivedOn} of ${node}`
    return { arrival, answer: seen.find(({ answeredOn }) => answeredOn !== undefined), text }
  })
}

function outcomeOf({ arrival, answer }: Connection) {
  if (answer?.isRefused) return 'refused'
  if (answer?.protocol === 'TCP' && answer.answers >= UNACKNOWLEDGED) return 'unacknowledged'
  if (arrival.ageMs < SETTLED_MS) return 'too new'
  return answer === undefined ? 'unanswered' : 'answered'
}

/** One connection stands for all with the same outcome. */
function firstWith(outcome: ReturnType<typeof outcomeOf>, subject: ServiceSubject): Connection[] {
  return connectionsIn(subject)
    .filter(connection => outcomeOf(connection) === outcome)
    .slice(0, 1)
}

/** The ARP or NDP requests of each host, with the nodes that saw them. */
function requestsIn({ captured }: ServiceSubject) {
  const all = (captured?.answers ?? []).flatMap(({ node, neighbors }) => neighbors.map(one => ({ ...one, node })))
  return [...groupBy(all, ({ from, ip }) => `${from} ${ip}`).values()].map((seen: readonly On<NeighborExchange>[]) => {
    const { from, ip, mac } = seen[0]!
    const what = `the ${ip.includes(':') ? 'NDP' : 'ARP'} request of ${from} (${mac}) for ${ip}`
    const reply = seen.find(({ answeredOn }) => answeredOn !== undefined)
    return { from, ip, what, seen, reply, nodes: seen.map(({ node }) => node) }
  })
}

function requestLines(subject: ServiceSubject): string[] {
  const requests = requestsIn(subject)
  if (layer2Nodes(subject).length === 0) return []
  if (requests.length === 0) return ['no node saw an ARP or NDP request; a host that knows the MAC sends none']
  return requests.map(({ what, nodes, reply }) => {
    const replied = reply === undefined ? 'no reply leaves' : `the reply leaves by ${reply.answeredOn} of ${reply.node}`
    return `${what} arrives on ${shortList(nodes)}, and ${replied}`
  })
}

/** Requests that no connection has followed, if the announcing node would have seen one. */
function settledRequests(subject: ServiceSubject) {
  const owners = layer2Nodes(subject)
  const hasListened = (owner: string) => subject.captured?.answers.some(({ node }) => node === owner)
  const isCertain = owners.length > 0 && owners.every(hasListened) && !isIncomplete(subject)
  if (!isCertain || hasClientArrived(subject)) return []
  return requestsIn(subject).filter(({ seen }) => seen.some(({ ageMs }) => ageMs >= SETTLED_MS))
}

function unansweredRequests(subject: ServiceSubject) {
  return settledRequests(subject).filter(({ reply }) => reply === undefined)
}
