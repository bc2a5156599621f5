/** Problems outside the cluster, which pings from the Service's address to the client or the gateway show. */
import type { Rejection } from '../../../../ports/index.ts'
import { notPassedOn } from '../../causes/communities.ts'
import { nodeWith } from '../../collect/probers.ts'
import { isInRange, layer2Nodes, probeOn, realClientAdvice, type ServiceSubject } from '../../facts.ts'
import { type Candidate, fail, pass, unknown } from '../../finding.ts'
import { capturedConnections, isClientReached, portWithoutReset, returnedTrips } from '../../path/clients.ts'
import { reachOfAll, returnRoutes } from '../../path/entry-nodes.ts'
import { lossProblem } from '../../path/losses.ts'
import type { Loss } from '../../path/model.ts'
import { macOfAddress, protocolOf } from '../../path/neighbor-answers.ts'
import { pathOf } from '../../path/observe.ts'
import { defineProblems } from '../../problem.ts'

/** A router that only forbids a ping may let connections pass. */
const ROUTING_ERRORS: Partial<Record<Rejection, string>> = {
  noRoute: 'has no route back to',
  noHost: 'cannot reach',
  timeExceeded: 'is part of a routing loop before',
}

export const OUTSIDE_PINGS = defineProblems([
  {
    code: 'routerCannotReachClient',
    check: 'round-trip',
    seen: 'a router answers a ping to `--client` with an ICMP error that says there is no route',
    breaks: { first: 'router', last: 'clientReply', isExternal: true },
    service(subject) {
      // A node's own kernel sends such errors too.
      const { node, address, error } =
        returnRoutes(subject).find(
          ({ error }) => error && ROUTING_ERRORS[error.kind] && !nodeWith(error.from, subject.cluster.snapshot.nodes),
        ) ?? {}
      if (error === undefined || isClientReached(subject)) return undefined
      return fail(`the router ${error.from} ${ROUTING_ERRORS[error.kind]} client ${address}, as its ICMP error says`, {
        fix: `correct the route of ${error.from} to ${address}, or give ${node} one that leads past it`,
      })
    },
  },
  lossProblem({
    code: 'addressNotReached',
    check: 'round-trip',
    seen: "`--client` or the gateway answers a ping from a node's address, and no reply comes to the Service's address",
    unless: 'its reset of a test connection arrives, or `metallbctl` runs on the client and connects',
    stage: 'client',
    matches: ({ test }) => test === 'roundTrip',
    describe(loss, subject) {
      const { sender, from, address, node } = loss
      return {
        statement: `no path from ${sender} ${from} to ${address}`,
        cause: `it answers a ping from ${node}, and not one from that address`,
        node: undefined,
        nodes: undefined,
        fix: `on ${from}, run ip route get ${address}, and ip neighbor show`,
        candidates: candidatesFor(loss, subject),
      }
    },
  }),
  {
    code: 'clientSilent',
    check: 'round-trip',
    seen: '`--client` answers neither pings nor a test connection, so its path to the address is not known',
    unless: '`metallbctl` runs on it, and connects',
    breaks: { first: 'router', last: 'router', isExternal: true },
    isSymptom: true,
    stage: 'client',
    service(subject) {
      const trips = subject.probes?.roundTrips ?? []
      const isKnown =
        pathOf(subject).losses.some(({ test, missed }) => test === 'roundTrip' || missed === 'sent') ||
        isClientReached(subject) ||
        Boolean(subject.captured?.answers.length)
      if (subject.client === undefined || trips[0] === undefined || isKnown) return undefined
      const { node, host, address } = trips[0]
      const { gateway, defaultGateway } = reachOfAll(subject).find(route => route.node === node) ?? {}
      const detour = defaultGateway && `${node} sends to it via ${gateway}, not its default gateway ${defaultGateway}`
      const wrongRoute = {
        cause: `that route, static or learnt by BGP, is wrong, and ${gateway} does not forward the answers`,
        test: `traceroute ${host} on ${node} ends there`,
      }
      const firewall =
        subject.clientConnections === undefined
          ? { cause: 'a firewall on it or in front of it ignores the tests', test: 'its connection works' }
          : { cause: 'a firewall on it or in front of it drops its packets', test: 'its route is right' }
      return unknown(`client ${host} answers neither pings nor a test connection from ${address}`, {
        cause: detour,
        fix: realClientAdvice(subject),
        candidates: [
          ...(detour ? [wrongRoute] : []),
          ...(gateway === undefined ? [] : notPassedOn(subject)),
          firewall,
          { cause: 'a router has no route back to it, or drops the answers', test: 'its SYN arrives' },
          {
            cause: `it is off, or its netmask or routes (VPN, Docker network) misdirect ${address}`,
            test: `nothing arrives: see ip route get ${address} there`,
          },
        ],
      })
    },
  },
  {
    code: 'portUnconfirmed',
    check: 'client-port',
    seen: "`--client` replies to a ping from the Service's address, and its reset of a test connection does not arrive",
    unless: 'a real connection of it was tried, or seen to arrive',
    breaksClients: true,
    service(subject) {
      if (subject.clientConnections !== undefined) return undefined
      const silent = portWithoutReset(subject)
      if (silent === undefined || returnedTrips(subject).length === 0 || capturedConnections(subject).length > 0)
        return undefined
      const { from, address, port } = silent
      return unknown(`client ${from} reaches ${address} by ping, and not in a test of TCP port ${port}`, {
        fix: realClientAdvice(subject),
        candidates: [
          { cause: `a filter on a router, a switch or the client drops TCP port ${port}`, test: 'no SYN arrives' },
          { cause: 'a stateful firewall drops only the test, which the client has not begun', test: 'it connects' },
        ],
      })
    },
  },
  {
    check: 'round-trip',
    service: subject =>
      returnedTrips(subject).map(({ host, address, arrivedOn }) =>
        pass(`ICMP from ${host === subject.client ? 'client' : 'gateway'} ${host} reaches ${address} on ${arrivedOn}`),
      ),
  },
])

function candidatesFor({ node, from: host, address = '' }: Loss, subject: ServiceSubject): Candidate[] {
  const { reach = [] } = probeOn(node, subject)!
  const isNear = host !== subject.client || reach.some(route => route.address === host && route.gateway === undefined)
  const isRouted = layer2Nodes(subject).length === 0
  const taken = {
    cause: `the netmask, routes (VPN, Docker network, static route) or addresses of ${host} misdirect ${address}`,
    test: `ip route get ${address} shows another route than ${isRouted || !isNear ? 'by its router' : `to ${node}`}`,
  }
  const filtered = {
    cause: `its firewall, or a ${isNear ? 'switch' : 'switch or router'}, drops packets from or to ${address}`,
    test: 'its route and entry are right',
  }
  const buggy = {
    cause: 'a router or firewall drops addresses that end in .0 or .255, which avoidBuggyIPs in the pool leaves out',
    test: 'other addresses of the pool work',
  }
  const first = /\.(0|255)$/.test(address) && !isNear ? [buggy] : []
  if (isRouted) {
    const unrouted = {
      cause: "a router's import filter rejects the route, another route wins, or the client uses another router",
      test: `traceroute ${address} ends before a node`,
    }
    const triangle = {
      cause: "the path is asymmetric, as answers bypass the router, whose stateful firewall drops the client's packets",
      test: "the router's log shows that",
    }
    if (isNear) return [triangle, unrouted, taken, filtered]
    const ownSubnet = {
      cause: `${address} is in the client's own subnet, so the client does not send to its router`,
      test: `ip route get ${address} shows no gateway`,
    }
    const isAlike = isInRange(address, [`${host}/${host.includes(':') ? 64 : 24}`])
    return [
      ...(isAlike ? [ownSubnet] : []),
      ...notPassedOn(subject),
      ...first,
      unrouted,
      ...asLoop(subject),
      taken,
      filtered,
    ]
  }
  const show = `ip neighbor show ${address} on ${isNear ? host : 'the router'}`
  const wrongEntry = {
    cause: `${isNear ? 'its' : "its router's"} ${protocolOf(address)} entry for ${address} is static, old or failed`,
    test: `${show} has an entry without ${macOfAddress(address, subject)}`,
  }
  const misrouted = {
    cause: 'a router on the path has a wrong route or none',
    test: `traceroute ${address} ends early`,
  }
  const isEntryRight = subject.probes!.gatewayTrips?.some(trip => trip.address === address && trip.arrivedOn)
  return [...first, ...(isEntryRight ? [] : [wrongEntry]), taken, ...(isNear ? [] : [misrouted]), filtered]
}

/** A router drops routes that have its own AS in their path (RFC 4271 section 9.1.2). */
function asLoop({ cluster }: ServiceSubject): Candidate[] {
  const { myASN } = cluster.snapshot.peers?.find(({ spec }) => spec?.myASN !== spec?.peerASN)?.spec ?? {}
  if (myASN === undefined) return []
  const cause = `a router behind the BGP peer is in the nodes' AS ${myASN} too, and drops the route as a loop`
  return [{ cause, test: 'a router on the path has that AS, and no allowas-in' }]
}
