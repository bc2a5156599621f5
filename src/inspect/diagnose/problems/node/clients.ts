/** Problems that only some clients have: they are not let in, or replies do not find their return path. */

import { shortList } from '../../../../core/text/words.ts'
import type { ClientPath, NodeFacts } from '../../../../speaker-api/index.ts'
import { looseRpFilter } from '../../causes/advice.ts'
import { nodeWith } from '../../collect/probers.ts'
import { addressesOf, isInRange, isLetIn, realClientAdvice, type ServiceSubject, sourceRanges } from '../../facts.ts'
import { type Finding, fail, skipped, unknown, warn } from '../../finding.ts'
import { capturedConnections, severityOn } from '../../path/clients.ts'
import { entries, reachOfAll } from '../../path/entry-nodes.ts'
import { defineProblems } from '../../problem.ts'

const DEFAULT_CLIENTS = 'clients behind the default route'
const ENABLE_RETURN_PATH =
  'enable the return path (the manifests in deploy/return-path, or the Helm value returnPath.enabled)'

export const CLIENTS = defineProblems([
  {
    code: 'clientOfOtherFamily',
    check: 'client',
    seen: 'the Service has no address of the family of `--client`',
    breaks: { first: 'sent', last: 'forwarded', isExternal: true },
    service(subject) {
      const { client } = subject
      const addresses = addressesOf(subject)
      if (client === undefined || addresses.length === 0) return undefined
      if (addresses.some(ip => ip.includes(':') === client.includes(':'))) return undefined
      const family = client.includes(':') ? 'IPv6' : 'IPv4'
      return fail(`${client} is an ${family} client, and the Service has only ${addresses.join(', ')}`, {
        fix: `set spec.ipFamilyPolicy of the Service to RequireDualStack; its pool needs ${family} addresses`,
      })
    },
  },
  {
    code: 'clientNotAllowed',
    check: 'client',
    seen: "`--client` is in none of the Service's `loadBalancerSourceRanges`",
    breaks: { first: 'forwarded', last: 'forwarded', isExternal: true },
    service(subject) {
      const { client, service } = subject
      if (client === undefined || isLetIn(client, service)) return undefined
      return fail(`the Service does not admit client ${client}`, {
        cause: `spec.loadBalancerSourceRanges has only ${sourceRanges(subject).join(', ')}`,
        fix: `add ${client}/${client.includes(':') ? 128 : 32} to spec.loadBalancerSourceRanges of the Service`,
      })
    },
  },
  {
    code: 'clientInPodRange',
    check: 'return-path',
    seen: '`--client` answers no ping, and is in the Pod range of a node or has the route of its Pods',
    breaks: { first: 'forwarded', last: 'clientReply', isExternal: true },
    service(subject) {
      const { client } = subject
      const pings = reachOfAll(subject)
      if (client === undefined || pings.length === 0 || pings.some(({ answersPing }) => answersPing)) return undefined
      const network = podNetworkOf(client, subject)
      if (network === undefined) return undefined
      return fail(`the client ${client} is in ${network}`, {
        impact: 'replies go there',
        fix: "let the Pod network and the clients' network not overlap, or translate the client's address on a router",
      })
    },
  },
  {
    code: 'noRouteToClient',
    check: 'return-path',
    seen: 'an announcing node has no route to `--client`, or lacks the default route that other nodes have',
    unless: 'the return path leads replies back',
    breaks: { first: 'forwarded', last: 'replySent', isExternal: true },
    service: subject =>
      entries(subject).flatMap(({ node, clients, hasReturnPath }) =>
        clients
          .filter(({ back, isAccepted }) => back === undefined && !(hasReturnPath && isAccepted))
          .filter(({ client }) => subject.client !== undefined || hasAnyNodeRoute(client, subject))
          .map(path => withoutRouteBack(node, path, subject)),
      ),
  },
  {
    code: 'reversePathFilter',
    check: 'return-path',
    seen: '`rp_filter` drops requests, because replies would leave by another interface',
    breaks: { first: 'forwarded', last: 'clientReply', isExternal: true },
    service: subject =>
      entries(subject).flatMap(facts => filtered(facts, subject.client, severityOn(facts.node, subject))),
    node: ({ facts }) => (facts === undefined || facts instanceof Error ? undefined : filtered(facts, undefined, warn)),
  },
  {
    code: 'asymmetricPath',
    check: 'return-path',
    seen: 'replies leave by an interface on which no request for the address arrives',
    unless: 'the return path leads replies back',
    breaks: { first: 'clientReply', last: 'clientReply', isExternal: true },
    service: subject =>
      entries(subject).flatMap(({ node, clients, hasReturnPath }) => {
        if (hasReturnPath) return []
        // A node with several uplinks replies by any of them, and its network is built for that.
        const facing = new Set(clients.map(path => path.interface))
        const asymmetric = clients.filter(({ isAccepted, back }) => isAccepted && back && !facing.has(back))
        const paths = new Set(asymmetric.map(path => `arrive on ${path.interface}, and replies leave by ${path.back}`))
        const { client } = subject
        return [...paths].map(path =>
          severityOn(node, subject)(`the path is asymmetric on ${node}`, {
            cause: `requests from ${client ?? DEFAULT_CLIENTS} ${path}`,
            node,
            reason: 'asymmetricPath',
            fix:
              `correct the route or rule on ${node} (ip route ${client ? `get ${client}` : 'show'}, ip rule), ` +
              `or ${ENABLE_RETURN_PATH}: a VPN or stateful firewall drops such replies`,
          }),
        )
      }),
  },
  {
    check: 'outside-hosts',
    after: ['client', 'return-path'],
    service(subject) {
      const { client, clientConnections } = subject
      const nodes = entries(subject).flatMap(({ node, hasReturnPath }) => (hasReturnPath ? node : []))
      if (nodes.length === 0 || clientConnections !== undefined || capturedConnections(subject).length > 0)
        return undefined
      const cause = `the return path on ${shortList(nodes)} routes only the replies to real connections`
      if (client === undefined) return skipped('the path of clients was not tested', { cause, isUntested: true })
      return unknown(`the path of client ${client} was not tested`, { cause, fix: realClientAdvice(subject) })
    },
  },
  {
    check: 'spoofed-packets',
    service({ probes }) {
      if (probes?.spoofingRefused === undefined) return undefined
      return skipped('the packets of other hosts were not tested', {
        cause: 'you may not send any in their name',
        evidence: [probes.spoofingRefused],
        isUntested: true,
      })
    },
  },
])

/** Some CNIs do not use the Pod ranges of Nodes. A client is then in the Pod network if its gateway is a node. */
function podNetworkOf(client: string, { cluster, probes }: ServiceSubject): string | undefined {
  const { nodes = [] } = cluster.snapshot
  for (const { metadata, spec } of nodes) {
    const range = spec?.podCIDRs?.find(cidr => isInRange(client, [cidr]))
    if (range !== undefined) return `the Pod range ${range} of ${metadata.name}`
  }
  for (const { reach = [], connections } of probes?.answers ?? []) {
    const gateway = reach.find(({ to }) => to === 'client')?.gateway
    const host = nodeWith(gateway ?? '', nodes)
    if (host !== undefined && connections.some(route => route.gateway === gateway && route.on === host))
      return `the Pod network of ${host}, by the routes of the nodes`
  }
  return undefined
}

function withoutRouteBack(node: string, { interface: name, rejectedBy }: ClientPath, subject: ServiceSubject) {
  const { client } = subject
  const report = severityOn(node, subject)
  if (rejectedBy !== undefined)
    return report(`${node} cannot answer ${client ?? DEFAULT_CLIENTS}`, {
      cause: `its ${rejectedBy} drops the replies`,
      node,
      fix: `on ${node}, remove that entry or what sets it (a CNI, a VPN, a ban): ip route show table all, ip rule`,
    })
  const lacks = client ? `route back to ${client}` : 'default route, and cannot answer clients in other networks'
  const { gateway = 'ROUTER' } = reachOfAll(subject).find(route => route.interface === name) ?? {}
  return report(`${node} has no ${lacks}`, {
    node,
    fix: `ip route add ${client ?? 'default'} via ${gateway} dev ${name}`,
  })
}

function hasAnyNodeRoute(to: string, { probes }: ServiceSubject): boolean {
  return probes!.answers.some(({ clients }) => clients.some(({ client, back }) => client === to && back !== undefined))
}

function filtered(
  { node, clients, interfaces, hasReturnPath }: NodeFacts,
  client: string | undefined,
  report: typeof warn,
): Finding[] {
  return clients.flatMap(({ interface: name, isAccepted, back }) => {
    if (back === undefined || isAccepted) return []
    const strict = interfaces.find(link => link.name === name)?.rpFilter
    const loosen = `sysctl -w ${looseRpFilter(name, interfaces)}`
    return report(`${node} drops packets from ${client ?? DEFAULT_CLIENTS} that arrive on ${name}`, {
      cause: `replies would leave by ${back}, and rp_filter is ${strict}`,
      node,
      reason: 'reversePathFilter',
      fix: hasReturnPath ? loosen : `add a route to the clients by ${name}, or ${ENABLE_RETURN_PATH} and run ${loosen}`,
    })
  })
}
