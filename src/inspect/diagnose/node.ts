/** Whether the nodes that announce the Service accept packets of clients and forward them. */
import type { Connection, NodeFacts, ProbeAnswer } from '../../speaker-api/index.ts'
import { type Check, checksOf, type Finding } from './check.ts'
import { announcingNodes, type Facts, HIDDEN, isHiddenFrom, resourceOf } from './facts.ts'
import { notTried } from './layer2.ts'

const { pass, warn, fail, unknown, skipped } = checksOf('node')

export function checkNode(facts: Facts): Check[] {
  const { probes } = facts
  const announcing = announcingNodes(facts)
  if (announcing.length === 0)
    return [
      isHiddenFrom(facts) ? unknown('forwarding', HIDDEN) : skipped('forwarding', 'no node announces the Service'),
    ]
  if (probes === undefined) return [skipped('forwarding', 'only the speakers of a running cluster can test it')]
  const answers = probes.answers.filter(({ node }) => announcing.includes(node))
  if (answers.length === 0) return [unknown('forwarding', notTried(probes))]
  const found = answers.flatMap(answer => [
    ...checkForwarding(answer),
    ...checkTracking(answer),
    ...checkClients(answer, facts.client),
    ...checkSymmetry(answer, facts.client),
    ...or(checkProxy(answer, facts), () => checkClientPath(answer, facts)),
  ])
  if (found.some(({ status }) => status !== 'skipped')) return found
  const nodes = answers.map(({ node }) => node).join(', ')
  return [
    pass('forwarding', `packets for the Service are accepted and forwarded to its endpoints on ${nodes}`),
    ...found,
  ]
}

export function checkForwarding({ node, interfaces }: NodeFacts): Check[] {
  return interfaces
    .filter(({ isForwarding }) => !isForwarding)
    .map(({ name }) => {
      const summary = `${node} does not forward packets that arrive on ${name}`
      return fail('forwarding', {
        node,
        summary,
        fix: `sysctl -w net.ipv4.ip_forward=1 (IPv6: net.ipv6.conf.all.forwarding=1)`,
      })
    })
}

/** From this share on, a burst can fill the table. */
const NEARLY_FULL = 0.95

function checkTracking({ node, tracked }: ProbeAnswer): Check[] {
  if (tracked === undefined || tracked.count < NEARLY_FULL * tracked.most) return []
  const summary = `${node} tracks ${tracked.count} of at most ${tracked.most} connections, and drops new ones when the table is full`
  return [
    fail('conntrack', {
      node,
      summary,
      fix: 'raise net.netfilter.nf_conntrack_max, and find out which clients open so many',
    }),
  ]
}

const DEFAULT_CLIENTS = 'clients behind the default route'
const ENABLE_RETURN_PATH =
  'enable the return path (the manifests in deploy/return-path, or the Helm value returnPath.enabled)'

/** Without a given client this is only a warning, because clients with a more specific route may still connect. */
export function checkClients(
  { node, clients, interfaces, hasReturnPath }: NodeFacts,
  client: string | undefined,
): Check[] {
  return clients.flatMap(({ client: ip, interface: name, isAccepted, back }) => {
    const who = client === undefined ? DEFAULT_CLIENTS : ip
    if (back === undefined) {
      if (client === undefined || (hasReturnPath && isAccepted)) return []
      return fail('return-path', {
        node,
        summary: `${node} has no route back to ${ip}`,
        fix: `ip route add ${ip} via ROUTER dev ${name}`,
      })
    }
    if (isAccepted) return []
    const strict = interfaces.find(one => one.name === name)?.rpFilter
    const summary = `${node} drops packets from ${who} that arrive on ${name}: replies would leave by ${back}, and rp_filter is ${strict}`
    // sysctl writes the dot in the name of a VLAN interface as a slash.
    const loosen = `sysctl -w net.ipv4.conf.${name.replaceAll('.', '/')}.rp_filter=2`
    const fix = hasReturnPath
      ? loosen
      : `add a route to the clients by ${name}, or ${ENABLE_RETURN_PATH} and run ${loosen}`
    return (client === undefined ? warn : fail)('return-path', { node, summary, reason: 'reversePathFilter', fix })
  })
}

/** Only a warning, because an asymmetric path works unless something on it filters. */
function checkSymmetry({ node, clients, hasReturnPath }: NodeFacts, client: string | undefined): Check[] {
  if (hasReturnPath) return []
  // A node with several uplinks replies by any of them, and its network is built for that.
  const facing = new Set(clients.map(path => path.interface))
  const asymmetric = clients.filter(({ isAccepted, back }) => isAccepted && back !== undefined && !facing.has(back))
  const paths = new Set(asymmetric.map(path => `arrive on ${path.interface}, and replies leave by ${path.back}`))
  return [...paths].map(path => {
    const summary = `the path is asymmetric on ${node}: requests from ${client ?? DEFAULT_CLIENTS} ${path}, where a stateful firewall would drop them`
    return warn('return-path', { node, summary, reason: 'asymmetricPath', fix: ENABLE_RETURN_PATH })
  })
}

/** kube-proxy, or its replacement in the CNI, forwards the Service's addresses to endpoints, also for connections from the node. */
function checkProxy({ node, connections, untested }: ProbeAnswer, facts: Facts): Check[] {
  if (untested !== undefined)
    return [skipped('kube-proxy', 'it might forward the test to an endpoint that is no Pod or node')]
  const to = (what: string) => connections.filter(one => one.to === what)
  if (!to('endpoint').some(({ protocol }) => protocol === undefined))
    return [skipped('kube-proxy', 'only TCP endpoints can be tested')]
  if (!to('endpoint').some(({ isOpen }) => isOpen))
    return [skipped('kube-proxy', `no endpoint answers ${node}, so kube-proxy cannot be tested there`)]
  const { spec, status } = resourceOf(facts) ?? {}
  const isLimited = (spec?.loadBalancerSourceRanges ?? []).length > 0
  const isBypassed = (status?.loadBalancer?.ingress ?? []).some(({ ipMode }) => ipMode === 'Proxy')
  const tested = isLimited || isBypassed ? to('clusterIP') : to('address')
  const broken = tested.filter(({ isOpen }) => !isOpen)
  if (broken.length > 0) return [fail('kube-proxy', notForwarded(node, broken))]
  // The node may have reached the address through another node. The cluster IP shows whether its own kube-proxy works.
  const inside = to('clusterIP').filter(({ isOpen }) => !isOpen)
  return inside.length > 0 ? [warn('kube-proxy', notForwarded(node, inside))] : []
}

/** The second check runs only if the first finds no failure. */
function or(first: Check[], second: () => Check[]): Check[] {
  return first.some(({ status }) => status === 'fail') ? first : [...first, ...second()]
}

/** A test packet from another node, like that of a client. If the node itself reaches every endpoint, the packet was lost on this node. */
function checkClientPath({ node, connections }: ProbeAnswer, facts: Facts): Check[] {
  const { spec } = resourceOf(facts) ?? {}
  const isLocal = spec?.externalTrafficPolicy === 'Local'
  const endpoints = connections.filter(
    ({ to, on, protocol }) => to === 'endpoint' && protocol === undefined && (!isLocal || on === node),
  )
  const isKnown = endpoints.length > 0 && endpoints.every(({ isOpen }) => isOpen)
  if (!isKnown || (spec?.loadBalancerSourceRanges ?? []).length > 0) return []
  const attempts = (facts.probes?.attempts ?? []).filter(({ through }) => through === node)
  const broken = attempts.find(({ answer }) => answer !== 'accepted')
  if (broken !== undefined) {
    const { from, address, port, answer } = broken
    const fate = answer === 'refused' ? 'refuses' : 'drops'
    const summary = `${node} ${fate} what clients send to ${address} port ${port}, as a test from ${from} shows, although the node itself reaches the endpoints`
    const fix = `look for firewall rules and NetworkPolicies on ${node}: nft list ruleset, iptables-save, and what the CNI has for host endpoints`
    return [fail('client-path', { node, summary, fix })]
  }
  const cut = attempts.find(({ loses }) => loses !== undefined)
  if (cut === undefined) return []
  const summary = `large packets to ${cut.address} are lost between ${cut.from} and ${node}: short ones pass, and those of ${cut.loses} bytes do not`
  return [fail('large-packets', { node, summary, fix: MTU_ADVICE })]
}

export const MTU_ADVICE =
  'give every interface on the path the same MTU: nodes, switch, tunnel of the CNI, Pods; and let ICMP "fragmentation needed" pass'

function notForwarded(node: string, closed: readonly Connection[]): Finding {
  const places = closed.map(({ address, port }) => `${address} port ${port}`)
  const summary = `on ${node}, connections to ${places.join(' and ')} do not reach the endpoints, which do answer: ${closed[0]?.why}`
  const fix = `look at kube-proxy on ${node}, or at the CNI if it replaces it: is it running, and what does its log say?`
  return { node, summary, fix }
}
