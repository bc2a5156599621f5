/** Problems that only a real connection of `--client` shows, because NAT and firewalls decide by its first packet. */
import { shortList } from '../../../../core/text/words.ts'
import { clientPathOf } from '../../causes/outside.ts'
import { isLetIn, realClientAdvice, type ServiceSubject, sourceRanges } from '../../facts.ts'
import { type Candidate, pass, unknown } from '../../finding.ts'
import { capturedConnections, portWithoutReset, returnedTrips } from '../../path/clients.ts'
import { lossProblem } from '../../path/losses.ts'
import type { Loss } from '../../path/model.ts'
import { defineProblems } from '../../problem.ts'

const CHECK = 'client-connects'

export const CLIENT_CONNECTIONS = defineProblems([
  lossProblem({
    code: 'clientHasNoRoute',
    check: CHECK,
    seen: '`--client` is the machine that runs `metallbctl`, and its kernel has no route to the address',
    matches: ({ missed, source }) => missed === 'sent' && source === undefined,
    describe: ({ address, why }, subject) => ({
      statement: `${nameOf(subject)} cannot send to ${address}`,
      cause: why,
      fix: `on this machine, correct the route: ip route get ${address}, ip rule`,
    }),
  }),
  lossProblem({
    code: 'clientRouteWrong',
    check: CHECK,
    seen: '`--client` is the machine that runs `metallbctl`, cannot connect, and its route leaves by another interface',
    unless: "its reply to a ping from the Service's address arrives",
    stage: 'client',
    matches: ({ missed, source }) => missed === 'sent' && source !== undefined,
    describe: ({ address, source }, subject) => ({
      statement: `${nameOf(subject)} has a wrong route to ${address}`,
      cause: `it leaves by the interface that has ${source}`,
      fix: `on this machine, remove that route or subnet (a VPN, a Docker network): ip route get ${address}`,
    }),
  }),
  lossProblem({
    code: 'clientStalls',
    check: CHECK,
    seen: '`--client` is the machine that runs `metallbctl`, and its connections stall after the handshake',
    unless: 'an endpoint ignores the connections of its own node too',
    stage: 'client',
    matches: ({ test, missed }) => test === 'connect' && missed === 'data',
    describe({ address, port }, subject) {
      const statement = `connections of ${nameOf(subject)} to ${address} port ${port} stall after the handshake`
      const { isNear, isRouted } = clientPathOf(subject)
      if (!isNear || !isRouted)
        return { statement, fix: 'look for a stateful firewall that sees only one direction, on routers and nodes' }
      return {
        statement,
        cause: "replies bypass the router, so its stateful firewall drops the client's packets",
        fix: `let the router pass invalid packets to ${address}, or masquerade the clients in the nodes' subnet`,
      }
    },
  }),
  lossProblem({
    code: 'clientCannotConnect',
    check: CHECK,
    seen: '`--client` is the machine that runs `metallbctl`, and two connections to a TCP port of the Service fail',
    stage: 'client',
    matches: ({ test, missed }) => test === 'connect' && missed === 'clientReply',
    describe: (loss, subject) => ({
      statement:
        `${nameOf(subject)} cannot connect to ${loss.address} port ${loss.port}` +
        (returnedTrips(subject).length > 0 ? ', although its pings arrive' : ''),
      cause: loss.why,
      fix: realClientAdvice(subject),
      candidates: causesOf(loss, subject),
    }),
  }),
  {
    code: 'clientMayBeTranslated',
    check: CHECK,
    seen: 'the Service has `loadBalancerSourceRanges`, and a router between `--client` and the nodes may translate it',
    unless: 'a real connection of the client was made or seen',
    service(subject) {
      const { client, service, clientConnections } = subject
      if (client === undefined || !isLetIn(client, service) || !mayBeTranslated(subject)) return undefined
      if (clientConnections !== undefined || capturedConnections(subject).length > 0) return undefined
      const summary =
        `the Service lets in only ${rangesOf(subject)}, ` +
        `and NAT on a router may give the client ${client} another address`
      return unknown(summary, { fix: `${realClientAdvice(subject)} (without --client, to see any source)` })
    },
  },
  {
    check: CHECK,
    service(subject) {
      const { clientConnections } = subject
      if (!clientConnections?.every(({ reaction }) => reaction)) return undefined
      const ports = shortList(clientConnections.map(({ port }) => `${port}`))
      const { address } = clientConnections[0]!
      return pass(`${nameOf(subject)} connects to ${address} port ${ports}`)
    },
  },
])

function nameOf({ client }: ServiceSubject): string {
  return `client ${client} (this machine)`
}

function rangesOf(subject: ServiceSubject): string {
  return `${shortList(sourceRanges(subject))} (loadBalancerSourceRanges)`
}

function mayBeTranslated(subject: ServiceSubject): boolean {
  return subject.probes !== undefined && sourceRanges(subject).length > 0 && clientPathOf(subject).passesRouter
}

function causesOf({ port, rejection }: Loss, subject: ServiceSubject): Candidate[] {
  const { passesRouter } = clientPathOf(subject)
  const places = passesRouter ? 'this machine, a switch or a router' : 'this machine or a switch'
  const filter = {
    cause: `a firewall or access list on ${places} ${rejection ? 'rejects' : 'drops'} TCP port ${port}`,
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
