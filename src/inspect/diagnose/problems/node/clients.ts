/** Problems that only some clients have: they are not let in, or replies do not find the way back. */
import type { ClientPath, NodeFacts, ProbeAnswer } from '../../../../speaker-api/index.ts'
import { nodeWith } from '../../collect/probers.ts'
import {
  addressesOf,
  announcersIn,
  announcingNodes,
  decisionsOf,
  isInRange,
  isLetIn,
  type ServiceSubject,
  sourceRanges,
} from '../../facts.ts'
import { type Finding, fail, skipped, warn } from '../../finding.ts'
import { defineProblems, GUIDE } from '../../problem.ts'

const DEFAULT_CLIENTS = 'clients behind the default route'
const ENABLE_RETURN_PATH =
  'enable the return path (the manifests in deploy/return-path, or the Helm value returnPath.enabled)'

export const CLIENTS = defineProblems([
  {
    code: 'clientOfOtherFamily',
    check: 'client',
    seen: 'the Service has no address of the family of `--client`',
    anchor: GUIDE.traffic,
    affects: ['node'],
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
    anchor: GUIDE.traffic,
    isSymptom: true,
    service(subject) {
      const { client, service } = subject
      if (client === undefined || isLetIn(client, service)) return undefined
      const ranges = sourceRanges(subject)
      return fail(
        `the Service does not let ${client} in: spec.loadBalancerSourceRanges has only ${ranges.join(', ')}`,
        {
          fix: `add ${client}/${client.includes(':') ? 128 : 32} to spec.loadBalancerSourceRanges of the Service`,
        },
      )
    },
  },
  {
    code: 'clientInPodRange',
    check: 'return-path',
    seen: '`--client` answers no ping, and is in the Pod range of a node or has the route of its Pods',
    anchor: GUIDE.traffic,
    service(subject) {
      const { client, probes } = subject
      const pings = (probes?.answers ?? []).flatMap(({ reach = [] }) => reach.filter(({ to }) => to === 'client'))
      if (client === undefined || pings.length === 0 || pings.some(({ answersPing }) => answersPing)) return undefined
      const network = podNetworkOf(client, subject)
      if (network === undefined) return undefined
      return fail(`the client ${client} is in ${network}, so replies go there`, {
        fix: "let the Pod network and the clients' network not overlap, or translate the client's address on a router",
      })
    },
  },
  {
    code: 'noRouteToClient',
    check: 'return-path',
    seen: 'an announcing node has no route to `--client`, or lacks the default route that other nodes have',
    unless: 'the return path leads replies back',
    anchor: GUIDE.traffic,
    affects: ['node'],
    service: subject =>
      entries(subject).flatMap(({ node, clients, hasReturnPath }) =>
        clients
          .filter(({ back, isAccepted }) => back === undefined && !(hasReturnPath && isAccepted))
          .filter(({ client }) => subject.client !== undefined || hasAnyNodeRoute(client, subject))
          .map(path => withoutRouteBack(node, path, subject.client)),
      ),
  },
  {
    code: 'reversePathFilter',
    check: 'return-path',
    seen: '`rp_filter` drops requests, because replies would leave by another interface',
    anchor: GUIDE.traffic,
    affects: ['node'],
    service: subject => entries(subject).flatMap(facts => filtered(facts, subject.client)),
    node: ({ facts }) => (facts === undefined || facts instanceof Error ? undefined : filtered(facts, undefined)),
  },
  {
    code: 'asymmetricPath',
    check: 'return-path',
    seen: 'replies leave by an interface on which no request for the address arrives',
    unless: 'the return path leads replies back',
    anchor: GUIDE.traffic,
    affects: ['client'],
    isSymptom: true,
    service: subject =>
      entries(subject).flatMap(({ node, clients, hasReturnPath }) => {
        if (hasReturnPath) return []
        // A node with several uplinks replies by any of them, and its network is built for that.
        const facing = new Set(clients.map(path => path.interface))
        const asymmetric = clients.filter(({ isAccepted, back }) => isAccepted && back && !facing.has(back))
        const paths = new Set(asymmetric.map(path => `arrive on ${path.interface}, and replies leave by ${path.back}`))
        return [...paths].map(path => {
          const { client } = subject
          const summary = `the path is asymmetric on ${node}: requests from ${client ?? DEFAULT_CLIENTS} ${path}`
          const fix =
            `correct the route or rule on ${node} (ip route get ${client ?? 'CLIENT'}, ip rule), ` +
            `or ${ENABLE_RETURN_PATH}: a VPN or stateful firewall drops such replies`
          return severity(client)(summary, { node, reason: 'asymmetricPath', fix })
        })
      }),
  },
  {
    check: 'spoofed-packets',
    service({ probes }) {
      if (probes?.spoofingRefused === undefined) return undefined
      const summary = 'not known: what the nodes do with packets of other hosts, as you may not send any in their name'
      return skipped(summary, { evidence: [probes.spoofingRefused], isUntested: true })
    },
  },
])

/** Some CNIs do not use the Pod ranges of Nodes. Then it shows in the routes: a node is the gateway to the client. */
function podNetworkOf(client: string, { cluster, probes }: ServiceSubject): string | undefined {
  const { nodes = [] } = cluster.snapshot
  for (const { metadata, spec } of nodes) {
    const range = spec?.podCIDRs?.find(cidr => isInRange(client, [cidr]))
    if (range !== undefined) return `the Pod range ${range} of ${metadata.name}`
  }
  for (const { reach = [], connections } of probes?.answers ?? []) {
    const gateway = reach.find(({ to }) => to === 'client')?.gateway
    const host = nodeWith(gateway ?? '', nodes)
    if (host !== undefined && connections.some(one => one.gateway === gateway && one.on === host))
      return `the Pod network of ${host}, by the routes of the nodes`
  }
  return undefined
}

function withoutRouteBack(node: string, { interface: name, rejectedBy }: ClientPath, client: string | undefined) {
  const report = severity(client)
  if (rejectedBy !== undefined)
    return report(`${node} cannot answer ${client ?? DEFAULT_CLIENTS}: its ${rejectedBy} drops the replies`, {
      node,
      fix: `on ${node}, remove that entry or what sets it (a CNI, a VPN, a ban): ip route show table all, ip rule`,
    })
  const lacks = client ? `route back to ${client}` : 'default route, and cannot answer clients in other networks'
  return report(`${node} has no ${lacks}`, { node, fix: `ip route add ${client ?? 'default'} via ROUTER dev ${name}` })
}

function hasAnyNodeRoute(to: string, { probes }: ServiceSubject): boolean {
  return probes!.answers.some(({ clients }) => clients.some(({ client, back }) => client === to && back !== undefined))
}

/** Without a client that is known to fail it is only a warning: clients may have a route of their own. */
export function severity(client: string | undefined) {
  return client === undefined ? warn : fail
}

/** The probes of the announcing nodes, with the interfaces on which requests for this Service arrive. */
export function entries(subject: ServiceSubject): ProbeAnswer[] {
  const announcing = announcingNodes(subject)
  const routed = announcersIn(decisionsOf(subject, 'bgp'))
  return (subject.probes?.answers ?? [])
    .filter(({ node }) => announcing.includes(node))
    .map(answer => {
      const near = answer.neighbors.filter(({ onLink }) => onLink).map(one => one.interface)
      if (routed.includes(answer.node) || near.length === 0) return answer
      // Speakers also describe the interfaces towards their BGP peers, which have nothing to do with this address.
      return {
        ...answer,
        interfaces: answer.interfaces.filter(({ name }) => near.includes(name)),
        clients: answer.clients.filter(path => near.includes(path.interface)),
      }
    })
}

function filtered({ node, clients, interfaces, hasReturnPath }: NodeFacts, client: string | undefined): Finding[] {
  return clients.flatMap(({ interface: name, isAccepted, back }) => {
    if (back === undefined || isAccepted) return []
    const strict = interfaces.find(one => one.name === name)?.rpFilter
    const summary =
      `${node} drops packets from ${client ?? DEFAULT_CLIENTS} that arrive on ${name}: ` +
      `replies would leave by ${back}, and rp_filter is ${strict}`
    // sysctl writes the dot in the name of a VLAN interface as a slash.
    const loosen = `sysctl -w net.ipv4.conf.${name.replaceAll('.', '/')}.rp_filter=2`
    return severity(client)(summary, {
      node,
      reason: 'reversePathFilter',
      fix: hasReturnPath ? loosen : `add a route to the clients by ${name}, or ${ENABLE_RETURN_PATH} and run ${loosen}`,
    })
  })
}
