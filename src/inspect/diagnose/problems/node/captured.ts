/** Problems that show in the packets of a real client, which the speakers have captured (`--wait-for-client`). */
import { DNS_PORT } from '../../../../control/speaker/probe/index.ts'
import { shortList } from '../../../../core/text/words.ts'
import { addressesOf, announcingNodes, layer2Nodes, probeOn, type ServiceSubject } from '../../facts.ts'
import { type Candidate, type Details, pass, quoted, skipped, unknown } from '../../finding.ts'
import { arrivalOf, capturedConnections, howServed } from '../../path/clients.ts'
import { flowOf, lossProblem } from '../../path/losses.ts'
import type { Loss } from '../../path/model.ts'
import { protocolOf } from '../../path/neighbor-answers.ts'
import { capturedRequests, hasMissedPackets } from '../../path/sources/capture.ts'
import { defineProblems } from '../../problem.ts'

const CHECK = 'real-client'
const ONLY_CONNECTIONS = [
  {
    cause: 'a firewall or NAT rule of a router takes connections to that port',
    test: 'tcpdump on the client shows them',
  },
  { cause: 'the client uses a proxy or an old DNS entry, or its own firewall stops it', test: 'that shows none' },
]

export const CAPTURED_CONNECTIONS = defineProblems([
  lossProblem({
    code: 'clientUnanswered',
    check: CHECK,
    seen: "with `--wait-for-client`: a client's SYN or datagram arrives on a node, and no answer leaves any node",
    stage: 'client',
    matches: loss => loss.test === 'capture' && loss.missed === 'replySent' && !loss.rejection,
    describe(loss, subject) {
      const { node, address, doubt } = loss
      const statement = `${arrivalOf(loss)}, and no reply is seen`
      if (!announcingNodes(subject).includes(node!)) {
        const fix = `correct the route or the ARP entry for ${address} on the client or its router`
        return { statement, cause: `${node} does not announce the address`, ...adviceFor(loss, fix, subject) }
      }
      if (doubt !== 'notRepresentative')
        return { statement, ...adviceFor(loss, unreadRpFilter(loss, subject) + filtersOn(loss), subject) }
      const fix = `run tcpdump -n -i any on ${node} and in the Pod while the client tries again`
      return { statement, ...adviceFor(loss, fix, subject), candidates: whyNoReply(loss) }
    },
  }),
  lossProblem({
    code: 'clientRefused',
    check: CHECK,
    seen: "with `--wait-for-client`: a client's SYN is answered with a reset",
    stage: 'client',
    matches: loss => loss.test === 'capture' && loss.missed === 'replySent' && loss.rejection,
    describe: (loss, subject) => ({
      statement: `${arrivalOf(loss)}, and is refused with a reset`,
      ...adviceFor(loss, `check that every endpoint listens on its port, and ${filtersOn(loss)}`, subject),
    }),
  }),
  lossProblem({
    code: 'clientMissesAnswer',
    check: CHECK,
    seen: "with `--wait-for-client`: the answer to a client's SYN leaves again and again",
    stage: 'client',
    matches: loss => loss.test === 'capture' && loss.missed === 'clientReply',
    describe(loss, subject) {
      const { node, from, address, count, interface: by } = loss
      const fix =
        `follow the return path (ip route get ${from} on ${node}): ` +
        `a stateful firewall or protection against spoofing may drop packets from ${address}`
      return {
        statement: `${node} answers the SYN ${flowOf(loss)} ${count} times by ${by}, and no handshake completes`,
        ...adviceFor(loss, fix, subject),
      }
    },
  }),
  {
    code: 'clientNotSeen',
    check: CHECK,
    seen: 'with `--wait-for-client`: no connection arrives on any node that listens',
    isSymptom: true,
    stage: 'client',
    service(subject) {
      const { captured, client = 'a client' } = subject
      if (!captured?.answers.length || capturedConnections(subject).length > 0) return undefined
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
      const onThePath = [
        ...(layer2Nodes(subject).length > 0 ? byLayer2 : []),
        { cause: 'a route or firewall blocks the path', test: `traceroute ${ip} on the client ends before the nodes` },
      ]
      // The client's reply to a ping has arrived, so its ARP entry and the routes are right.
      const isReached = subject.client !== undefined && subject.probes?.roundTrips?.some(trip => trip.arrivedOn)
      const candidates = [
        { cause: 'nobody has connected', test: 'you did not try in that time, or tried from a node or Pod' },
        ...(isReached ? ONLY_CONNECTIONS : onThePath),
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
        return report(`the speaker on ${node} did not listen for the client`, { cause: quoted(error), node })
      })
      const found = [...works, ...deaf]
      if (found.length === 0 && captured.answers.length === 0) found.push(unknown('no speaker could listen'))
      return found.map(finding => ({ ...finding, check: CHECK }))
    },
  },
])

/** Not every UDP server replies, and a capture may miss the reply, so none of these need be a fault. */
function whyNoReply({ node, address, port, protocol }: Loss): Candidate[] {
  const program = port === DNS_PORT ? "the DNS server ignores the client's subnet" : 'the program ignores the request'
  const stale = { cause: 'an old conntrack entry holds the flow', test: `conntrack -L -d ${address} has a former Pod` }
  return [
    { cause: program, test: 'it reaches the Pod, and no reply leaves' },
    { cause: `a firewall, NetworkPolicy or rp_filter on ${node} drops it`, test: 'it does not reach the Pod' },
    ...(protocol === 'UDP' ? [stale] : []),
  ]
}

/** A loss is only a warning if other clients are served. */
function adviceFor({ status }: Loss, fix: string, subject: ServiceSubject): Details {
  const isAmbiguous = status === 'warn' || (status === 'unknown' && hasMissedPackets(subject))
  return {
    fix: isAmbiguous && !subject.client ? 'name one client with --client' : fix,
    evidence: requestLines(subject),
  }
}

/** A speaker reads rp_filter only on the interfaces on which it expects clients. */
function unreadRpFilter({ node, from, arrivedOn }: Loss, subject: ServiceSubject): string {
  if (from.includes(':') || probeOn(node, subject)?.interfaces.some(({ name }) => name === arrivedOn)) return ''
  return `see whether rp_filter drops it on ${arrivedOn} (nstat -az TcpExtIPReversePathFilter grows); if not, `
}

function filtersOn({ node, from }: Loss): string {
  return `look for what treats ${from} differently on ${node}: nft list ruleset, iptables-save, NetworkPolicies`
}

function requestLines(subject: ServiceSubject): string[] {
  const requests = capturedRequests(subject)
  if (layer2Nodes(subject).length === 0) return []
  if (requests.length === 0) return ['no node saw an ARP or NDP request; a host that knows the MAC sends none']
  return requests.map(seen => {
    const { ip, from, mac } = seen[0]
    const reply = seen.find(({ answeredOn }) => answeredOn !== undefined)
    const replied = reply === undefined ? 'no reply leaves' : `the reply leaves by ${reply.answeredOn} of ${reply.node}`
    const nodes = shortList(seen.map(({ node }) => node))
    return `the ${protocolOf(ip)} request of ${from} (${mac}) for ${ip} arrives on ${nodes}, and ${replied}`
  })
}
