/** Problems outside the cluster, which pings from the Service's address to the client or the gateway show. */
import { groupBy } from '../../../../core/sets.ts'
import type { Rejection } from '../../../../ports/index.ts'
import { notPassedOn } from '../../causes/communities.ts'
import { nodeWith } from '../../collect/probers.ts'
import { hasClientConnected, isInRange, layer2Nodes, type ServiceSubject } from '../../facts.ts'
import { type Candidate, fail, pass, unknown } from '../../finding.ts'
import { withReason } from '../../foreign/error-chains.ts'
import { macOfAddress, protocolOf } from '../../path/neighbor-answers.ts'
import type { RoundTrip } from '../../path/round-trips.ts'
import { defineProblems, GUIDE } from '../../problem.ts'
import { hasClientArrived, isClientServed } from './captured.ts'
import { portWithoutReset, resetsOf } from './way-back.ts'

/** A router that only forbids a ping may let connections pass. */
const ROUTING_ERRORS: Partial<Record<Rejection, string>> = {
  noRoute: 'has no route back to',
  noHost: 'cannot reach',
  timeExceeded: 'is part of a routing loop on the way to',
}

export const OUTSIDE_PINGS = defineProblems([
  {
    code: 'routerCannotReachClient',
    check: 'round-trip',
    seen: 'a router answers a ping to `--client` with an ICMP error that says there is no way',
    anchor: GUIDE.traffic,
    isSymptom: true,
    service: subject =>
      unreturned(subject).flatMap(trips => {
        const [error] = routingErrors(trips, subject)
        if (error === undefined) return []
        const { node, host, from, kind } = error
        return fail(`the router ${from} ${ROUTING_ERRORS[kind]} the client ${host}, as its ICMP error says`, {
          fix: `correct the route of ${from} to ${host}, or give ${node} one that leads past it: ip route get ${host}`,
        })
      }),
  },
  {
    code: 'addressNotReached',
    check: 'round-trip',
    seen: "`--client` or the gateway answers a ping from a node's address, and no reply comes to the Service's address",
    unless: 'its reset of a test connection arrives, or `metallbctl` runs on the client and connects',
    anchor: GUIDE.traffic,
    isSymptom: true,
    stage: 'client',
    yieldsToOthers: true,
    service: subject =>
      unreturned(subject).flatMap(trips => {
        const trip = firstBroken(trips, subject)
        if (trip === undefined) return []
        const { node, host, address } = trip
        const role = host === subject.client ? 'client' : 'gateway'
        const summary =
          `the way between ${nameOf(trip, subject)} and ${address} is broken: ` +
          `the ${role} answers a ping that ${node} sends from its own address, and not one sent from ${address}`
        return fail(summary, {
          fix: `on ${host}, see where packets to ${address} go: ip route get ${address}, ip neighbor show`,
          candidates: candidatesFor(trip, subject),
        })
      }),
  },
  {
    code: 'clientSilent',
    check: 'round-trip',
    seen: '`--client` answers neither pings nor a test connection, so its way to the address is not known',
    unless: '`metallbctl` runs on it, and connects',
    anchor: GUIDE.traffic,
    stage: 'client',
    isSymptom: true,
    affects: ['client'],
    service: subject =>
      unreturned(subject).flatMap(trips => {
        const isKnown = firstBroken(trips, subject) !== undefined || routingErrors(trips, subject).length > 0
        if (subject.client === undefined || isKnown || hasListened(subject)) return []
        const { node, host, address } = trips[0]!
        const { gateway, defaultGateway } = wayToClient(node, subject) ?? {}
        const detour = defaultGateway && `${node} sends to it via ${gateway}, not its default gateway ${defaultGateway}`
        const wrongRoute = {
          cause: `that route, static or learnt by BGP, is wrong, and ${gateway} does not forward the answers`,
          test: `traceroute ${host} on ${node} ends there`,
        }
        const firewall =
          subject.clientConnections === undefined
            ? { cause: 'a firewall on it or in front of it ignores the tests', test: 'its connection works' }
            : { cause: 'a firewall on it or in front of it drops its packets', test: 'its route is right' }
        const summary = `the client ${host} answers neither pings nor a test connection from ${address}`
        return unknown(withReason(summary, detour), {
          fix: realConnection(subject),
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
      }),
  },
  {
    code: 'portUnconfirmed',
    check: 'client-port',
    seen: "`--client` replies to a ping from the Service's address, and its reset of a test connection does not arrive",
    unless: 'a real connection of it was tried, or seen to arrive',
    anchor: GUIDE.traffic,
    service(subject) {
      if (subject.clientConnections !== undefined) return undefined
      const silent = portWithoutReset(subject)
      if (silent === undefined || returnedTrips(subject).length === 0 || hasClientArrived(subject)) return undefined
      const { source, address, port } = silent
      const summary =
        `the client ${source} reaches ${address} by ping, and not in a test of TCP port ${port}: ` +
        'a firewall or access list may drop that port'
      if (hasListened(subject))
        return unknown(summary, {
          fix:
            'no SYN of it has arrived either: if you have connected, ' +
            `let the filters of routers, switches and the client pass TCP to ${address} port ${port}`,
        })
      return unknown(summary, {
        fix: realConnection(subject),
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
      returnedTrips(subject).map(trip =>
        pass(
          `${nameOf(trip, subject)} replies to a ping from ${trip.address}, and the reply arrives on ${trip.arrivedOn}`,
        ),
      ),
  },
])

function realConnection({ clientConnections }: ServiceSubject): string {
  const waiting = 'repeat this with --wait-for-client, and connect from the client'
  return clientConnections === undefined ? `run this on the client; or ${waiting}` : waiting
}

function hasListened({ captured }: ServiceSubject): boolean {
  return (captured?.answers.length ?? 0) > 0
}

/** One for each address. */
export function returnedTrips(subject: ServiceSubject): RoundTrip[] {
  return byAddress(subject).flatMap(trips => trips.find(({ arrivedOn }) => arrivedOn !== undefined) ?? [])
}

/** For each address to which nothing at all has come from the host. */
function unreturned(subject: ServiceSubject): RoundTrip[][] {
  if (isClientServed(subject) || hasClientConnected(subject)) return []
  const resets = resetsOf(subject)
  const hasReturned = ({ arrivedOn, address }: RoundTrip) =>
    arrivedOn !== undefined || resets.some(reset => reset.address === address)
  return byAddress(subject).filter(trips => !trips.some(hasReturned))
}

/** The trips are those to one address. The client's way leads through its gateway, so that comes first. */
function firstBroken(trips: readonly RoundTrip[], subject: ServiceSubject): RoundTrip | undefined {
  const ofGateway = gatewayTripTo(trips[0]!.address, subject)
  return [...(ofGateway ? [ofGateway] : []), ...trips].find(trip => trip.answersNode && trip.arrivedOn === undefined)
}

function gatewayTripTo(address: string, { probes }: ServiceSubject): RoundTrip | undefined {
  return probes?.gatewayTrips?.find(trip => trip.address === address)
}

function byAddress({ probes }: ServiceSubject): RoundTrip[][] {
  return [...groupBy(probes?.roundTrips ?? [], ({ address }) => address).values()]
}

/** Routers send few ICMP errors, so these come from the probe's first ping. A node's own kernel sends them too. */
function routingErrors(trips: readonly RoundTrip[], subject: ServiceSubject) {
  return trips.flatMap(({ node, host }) => {
    const { error } = wayToClient(node, subject) ?? {}
    if (error === undefined || nodeWith(error.from, subject.cluster.snapshot.nodes) !== undefined) return []
    return ROUTING_ERRORS[error.kind] === undefined ? [] : { node, host, ...error }
  })
}

function wayToClient(node: string, { probes }: ServiceSubject) {
  return probes!.answers.find(answer => answer.node === node)!.reach?.find(({ to }) => to === 'client')
}

function nameOf({ host }: RoundTrip, { client }: ServiceSubject): string {
  return `${host === client ? 'the client' : "the nodes' gateway"} ${host}`
}

function candidatesFor({ node, host, address }: RoundTrip, subject: ServiceSubject): Candidate[] {
  const { reach = [] } = subject.probes!.answers.find(answer => answer.node === node)!
  const isNear = host !== subject.client || reach.some(one => one.address === host && one.gateway === undefined)
  const isRouted = layer2Nodes(subject).length === 0
  const taken = {
    cause: `the netmask, routes (VPN, Docker network, static route) or addresses of ${host} misdirect ${address}`,
    test: `ip route get ${address} shows another way than ${isRouted || !isNear ? 'by its router' : `to ${node}`}`,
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
  const misrouted = { cause: 'a router on the way has a wrong route or none', test: `traceroute ${address} ends early` }
  const isEntryRight = gatewayTripTo(address, subject)?.arrivedOn !== undefined
  return [...first, ...(isEntryRight ? [] : [wrongEntry]), taken, ...(isNear ? [] : [misrouted]), filtered]
}

/** A router drops routes that have its own AS in their path (RFC 4271 section 9.1.2). */
function asLoop({ cluster }: ServiceSubject): Candidate[] {
  const { myASN } = cluster.snapshot.peers?.find(({ spec }) => spec?.myASN !== spec?.peerASN)?.spec ?? {}
  if (myASN === undefined) return []
  const cause = `a router behind the BGP peer is in the nodes' AS ${myASN} too, and drops the route as a loop`
  return [{ cause, test: 'a router on the way has that AS, and no allowas-in' }]
}
