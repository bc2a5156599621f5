/** Whether the nodes that announce the Service accept packets of clients and forward them. */

import type { Connection, NodeFacts, ProbeAnswer } from '../../speaker-api/index.ts'
import { MTU_ADVICE } from './advice.ts'
import { type Finding, fail, orElse, pass, skipped, unknown, warn } from './check.ts'
import { announcingNodes, noAnnouncer, notProbed, type PhaseChecks, type ServiceSubject } from './facts.ts'

export const nodeChecks: PhaseChecks = {
  service(subject) {
    const { probes, client } = subject
    const announcing = announcingNodes(subject)
    if (announcing.length === 0) return noAnnouncer('forwarding', subject)
    const answers = probes?.answers.filter(({ node }) => announcing.includes(node)) ?? []
    if (answers.length === 0) return notProbed('forwarding', probes)
    const found = answers.flatMap(answer => {
      const proxy = checkProxy(answer, subject)
      return [
        checkForwarding(answer),
        checkTracking(answer),
        checkClients(answer, client),
        checkSymmetry(answer, client),
        proxy,
        proxy?.status === 'fail' ? [] : checkClientPath(answer, subject),
      ].flatMap(found => found ?? [])
    })
    if (found.some(({ status }) => status !== 'skipped')) return found
    const nodes = answers.map(({ node }) => node).join(', ')
    return [
      pass('forwarding', `packets for the Service are accepted and forwarded to its endpoints on ${nodes}`),
      ...found,
    ]
  },

  node({ facts }) {
    if (facts === undefined) return []
    if (facts instanceof Error)
      return unknown('forwarding', `its speaker cannot be asked about the kernel: ${facts.message}`)
    const names = facts.interfaces.map(({ name, carrier }) => `${name}${carrier ? '' : ' (no carrier)'}`)
    return orElse(
      [...checkForwarding(facts), ...checkClients(facts, undefined)],
      pass('forwarding', `it accepts packets of clients on ${names.join(', ')}, and forwards them`),
    )
  },
}

function checkForwarding({ node, interfaces }: NodeFacts): Finding[] {
  return interfaces
    .filter(({ isForwarding }) => !isForwarding)
    .map(({ name }) =>
      fail('forwarding', `${node} does not forward packets that arrive on ${name}`, {
        node,
        fix: 'sysctl -w net.ipv4.ip_forward=1 (IPv6: net.ipv6.conf.all.forwarding=1)',
      }),
    )
}

/** From this share on, a burst can fill the table. */
const NEARLY_FULL = 0.95

function checkTracking({ node, tracked }: ProbeAnswer): Finding | undefined {
  if (tracked === undefined || tracked.count < NEARLY_FULL * tracked.most) return undefined
  const summary = `${node} tracks ${tracked.count} of at most ${tracked.most} connections, and drops new ones when the table is full`
  const fix = 'raise net.netfilter.nf_conntrack_max, and find out which clients open so many'
  return fail('conntrack', summary, { node, fix })
}

const DEFAULT_CLIENTS = 'clients behind the default route'
const ENABLE_RETURN_PATH =
  'enable the return path (the manifests in deploy/return-path, or the Helm value returnPath.enabled)'

/** Without a given client this is only a warning, because clients with a more specific route may still connect. */
function checkClients({ node, clients, interfaces, hasReturnPath }: NodeFacts, client: string | undefined): Finding[] {
  return clients.flatMap(({ client: ip, interface: name, isAccepted, back }) => {
    if (back === undefined) {
      if (client === undefined || (hasReturnPath && isAccepted)) return []
      const fix = `ip route add ${ip} via ROUTER dev ${name}`
      return fail('return-path', `${node} has no route back to ${ip}`, { node, fix })
    }
    if (isAccepted) return []
    const who = client === undefined ? DEFAULT_CLIENTS : ip
    const strict = interfaces.find(one => one.name === name)?.rpFilter
    const summary = `${node} drops packets from ${who} that arrive on ${name}: replies would leave by ${back}, and rp_filter is ${strict}`
    // sysctl writes the dot in the name of a VLAN interface as a slash.
    const loosen = `sysctl -w net.ipv4.conf.${name.replaceAll('.', '/')}.rp_filter=2`
    return (client === undefined ? warn : fail)('return-path', summary, {
      node,
      reason: 'reversePathFilter',
      fix: hasReturnPath ? loosen : `add a route to the clients by ${name}, or ${ENABLE_RETURN_PATH} and run ${loosen}`,
    })
  })
}

/** Only a warning, because an asymmetric path works unless something on it filters. */
function checkSymmetry({ node, clients, hasReturnPath }: NodeFacts, client = DEFAULT_CLIENTS): Finding[] {
  if (hasReturnPath) return []
  // A node with several uplinks replies by any of them, and its network is built for that.
  const facing = new Set(clients.map(path => path.interface))
  const asymmetric = clients.filter(({ isAccepted, back }) => isAccepted && back !== undefined && !facing.has(back))
  const paths = new Set(asymmetric.map(path => `arrive on ${path.interface}, and replies leave by ${path.back}`))
  return [...paths].map(path => {
    const summary = `the path is asymmetric on ${node}: requests from ${client} ${path}, where a stateful firewall would drop them`
    return warn('return-path', summary, { node, reason: 'asymmetricPath', fix: ENABLE_RETURN_PATH })
  })
}

/** kube-proxy, or its replacement in the CNI, also forwards connections from the node itself to the endpoints. */
function checkProxy({ node, connections, untested }: ProbeAnswer, { service }: ServiceSubject): Finding | undefined {
  if (untested !== undefined)
    return skipped('kube-proxy', 'it might forward the test to an endpoint that is no Pod or node')
  const endpoints = connections.filter(({ to }) => to === 'endpoint')
  if (!endpoints.some(({ protocol }) => protocol === undefined))
    return skipped('kube-proxy', 'only TCP endpoints can be tested')
  if (!endpoints.some(({ isOpen }) => isOpen))
    return skipped('kube-proxy', `no endpoint answers ${node}, so kube-proxy cannot be tested there`)
  const closed = (what: Connection['to']) => connections.filter(({ to, isOpen }) => to === what && !isOpen)
  const isLimited = service.spec?.loadBalancerSourceRanges?.length
  const isBypassed = service.status?.loadBalancer?.ingress?.some(({ ipMode }) => ipMode === 'Proxy')
  // The node may have reached the address through another node. The cluster IP shows whether its own kube-proxy works.
  return (
    notForwarded(fail, node, closed(isLimited || isBypassed ? 'clusterIP' : 'address')) ??
    notForwarded(warn, node, closed('clusterIP'))
  )
}

function notForwarded(report: typeof fail, node: string, closed: readonly Connection[]): Finding | undefined {
  if (closed[0] === undefined) return undefined
  const places = closed.map(({ address, port }) => `${address} port ${port}`).join(' and ')
  const summary = `on ${node}, connections to ${places} do not reach the endpoints, which do answer: ${closed[0].why}`
  const fix = `look at kube-proxy on ${node}, or at the CNI if it replaces it: is it running, and what does its log say?`
  return report('kube-proxy', summary, { node, fix })
}

/**
 * A test packet from another node, like that of a client. If the node itself reaches every endpoint, the packet was
 * lost on this node.
 */
function checkClientPath({ node, connections }: ProbeAnswer, { service, probes }: ServiceSubject): Finding | undefined {
  const isLocal = service.spec?.externalTrafficPolicy === 'Local'
  const endpoints = connections.filter(
    ({ to, on, protocol }) => to === 'endpoint' && protocol === undefined && (!isLocal || on === node),
  )
  const isKnown = endpoints.length > 0 && endpoints.every(({ isOpen }) => isOpen)
  if (!isKnown || service.spec?.loadBalancerSourceRanges?.length) return undefined
  const attempts = (probes?.attempts ?? []).filter(({ through }) => through === node)
  const broken = attempts.find(({ answer }) => answer !== 'accepted')
  if (broken !== undefined) {
    const { from, address, port, answer } = broken
    const fate = answer === 'refused' ? 'refuses' : 'drops'
    const summary = `${node} ${fate} what clients send to ${address} port ${port}, as a test from ${from} shows, although the node itself reaches the endpoints`
    const fix = `look for firewall rules and NetworkPolicies on ${node}: nft list ruleset, iptables-save, and what the CNI has for host endpoints`
    return fail('client-path', summary, { node, fix })
  }
  const cut = attempts.find(({ loses }) => loses !== undefined)
  if (cut === undefined) return undefined
  const summary = `large packets to ${cut.address} are lost between ${cut.from} and ${node}: short ones pass, and those of ${cut.loses} bytes do not`
  return fail('large-packets', summary, { node, fix: MTU_ADVICE })
}
