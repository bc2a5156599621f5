/** Problems that only a real connection of `--client` shows, because NAT and firewalls decide by its first packet. */
import { shortList } from '../../../../core/words.ts'
import { clientPathOf } from '../../causes/outside.ts'
import { type ClientConnection, isLetIn, type ServiceSubject, sourceRanges } from '../../facts.ts'
import { type Candidate, fail, pass, unknown } from '../../finding.ts'
import { testedIn } from '../../path/tested-endpoints.ts'
import { defineProblems, GUIDE } from '../../problem.ts'
import { hasClientArrived } from './captured.ts'
import { returnedTrips } from './outside-pings.ts'
import { portWithoutReset } from './way-back.ts'

const CHECK = 'client-connects'

export const CLIENT_CONNECTIONS = defineProblems([
  {
    code: 'clientHasNoRoute',
    check: CHECK,
    seen: '`--client` is the machine that runs `metallbctl`, and its kernel has no route to the address',
    anchor: GUIDE.traffic,
    service(subject) {
      const { address, why } = subject.clientConnections?.find(({ hasNoRoute }) => hasNoRoute) ?? {}
      if (address === undefined) return undefined
      return fail(`${nameOf(subject)} cannot send to ${address}: ${why}`, {
        fix: `on this machine, correct the route: ip route get ${address}, ip rule`,
      })
    },
  },
  {
    code: 'clientRouteWrong',
    check: CHECK,
    seen: '`--client` is the machine that runs `metallbctl`, cannot connect, and its route leaves by another interface',
    unless: "its reply to a ping from the Service's address arrives",
    anchor: GUIDE.traffic,
    isSymptom: true,
    stage: 'client',
    affects: ['node', 'client'],
    service(subject) {
      const { address, otherSource } = subject.clientConnections?.find(({ why }) => why !== undefined) ?? {}
      if (otherSource === undefined || returnedTrips(subject).length > 0) return undefined
      const summary =
        `${nameOf(subject)} sends packets for ${address} the wrong way: ` +
        `its route leaves by the interface that has ${otherSource}`
      return fail(summary, {
        fix: `on this machine, remove that route or subnet (a VPN, a Docker network): ip route get ${address}`,
      })
    },
  },
  {
    code: 'clientStalls',
    check: CHECK,
    seen: '`--client` is the machine that runs `metallbctl`, and its connections stall after the handshake',
    unless: 'an endpoint ignores the connections of its own node too',
    anchor: GUIDE.traffic,
    isSymptom: true,
    stage: 'client',
    affects: ['node', 'client'],
    service(subject) {
      const { address, port } = subject.clientConnections?.find(({ reaction }) => reaction === 'ignores') ?? {}
      const tried = testedIn(subject).flatMap(({ tried }) => tried)
      if (address === undefined || tried.length === 0 || tried.some(({ isIgnored }) => isIgnored)) return undefined
      const summary = `connections of ${nameOf(subject)} to ${address} port ${port} stall after the handshake`
      const { isNear, isRouted } = clientPathOf(subject)
      if (!isNear || !isRouted)
        return fail(summary, { fix: 'look for a stateful firewall that sees only one direction, on routers and nodes' })
      return fail(`${summary}: replies bypass the router, so its stateful firewall drops the client's packets`, {
        fix: `let the router pass invalid packets to ${address}, or masquerade the clients in the nodes' subnet`,
      })
    },
  },
  {
    code: 'clientCannotConnect',
    check: CHECK,
    seen: '`--client` is the machine that runs `metallbctl`, and two connections to a TCP port of the Service fail',
    anchor: GUIDE.traffic,
    isSymptom: true,
    stage: 'client',
    service(subject) {
      const failed = subject.clientConnections?.find(({ why, hasNoRoute }) => why !== undefined && !hasNoRoute)
      if (failed === undefined) return undefined
      const { address, port, why } = failed
      const although = returnedTrips(subject).length > 0 ? ', although its pings arrive' : ''
      return fail(`${nameOf(subject)} cannot connect to ${address} port ${port}${although}: ${why}`, {
        fix: 'repeat this with --wait-for-client, and connect while it waits',
        candidates: causesOf(failed, subject),
      })
    },
  },
  {
    code: 'clientMayBeTranslated',
    check: CHECK,
    seen: 'the Service has `loadBalancerSourceRanges`, and a router between `--client` and the nodes may translate it',
    unless: 'a real connection of the client was made or seen',
    anchor: GUIDE.traffic,
    service(subject) {
      const { client, service, clientConnections } = subject
      if (client === undefined || !isLetIn(client, service) || !mayBeTranslated(subject)) return undefined
      if (clientConnections !== undefined || hasClientArrived(subject)) return undefined
      const summary =
        `the Service lets in only ${rangesOf(subject)}, ` +
        `and NAT on a router may give the client ${client} another address`
      return unknown(summary, { fix: 'run this on the client, or with --wait-for-client and without --client' })
    },
  },
  {
    check: CHECK,
    service(subject) {
      const { clientConnections } = subject
      if (clientConnections === undefined) return undefined
      const ports = shortList(clientConnections.map(({ port }) => `${port}`))
      const { address } = clientConnections[0]!
      return pass(`${nameOf(subject)} connects to ${address} port ${ports}`)
    },
  },
])

function nameOf({ client }: ServiceSubject): string {
  return `the client ${client}, which is this machine,`
}

function rangesOf(subject: ServiceSubject): string {
  return `${shortList(sourceRanges(subject))} (loadBalancerSourceRanges)`
}

function mayBeTranslated(subject: ServiceSubject): boolean {
  return subject.probes !== undefined && sourceRanges(subject).length > 0 && clientPathOf(subject).passesRouter
}

function causesOf({ port, isRefused }: ClientConnection, subject: ServiceSubject): Candidate[] {
  const { passesRouter } = clientPathOf(subject)
  const places = passesRouter ? 'this machine, a switch or a router' : 'this machine or a switch'
  const filter = {
    cause: `a firewall or access list on ${places} ${isRefused ? 'rejects' : 'drops'} TCP port ${port}`,
    test: 'no SYN arrives, and its counter or log shows that',
  }
  // NAT leaves the reset of a test connection alone, so it does not explain a reset that is lost.
  if (portWithoutReset(subject)?.port === port) return [filter]
  const redirected = {
    cause: `a NAT rule on ${passesRouter ? 'a router or ' : ''}this machine sends port ${port} to another host`,
    test: 'no SYN arrives, and conntrack -L there has another destination',
  }
  const translated = {
    cause: `a router's NAT gives the client an address outside ${rangesOf(subject)}`,
    test: 'without --client, the SYN arrives from another address',
  }
  return [...(mayBeTranslated(subject) ? [translated] : []), filter, redirected]
}
