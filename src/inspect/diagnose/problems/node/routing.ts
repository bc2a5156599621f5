/** Problems of a node's routes and neighbors, for which test packets do not leave it. */
import type { Obstacle } from '../../../../speaker-api/index.ts'
import { advertisementOf } from '../../causes/advertisements.ts'
import { nodeWith } from '../../collect/probers.ts'
import type { ServiceSubject } from '../../facts.ts'
import type { Details } from '../../finding.ts'
import { endpointAt, type Loss, lossesOnPath, report, tracedIn } from '../../path/losses.ts'
import { defineProblems, GUIDE } from '../../problem.ts'

export const ROUTING = defineProblems([
  {
    code: 'routingDrops',
    check: 'client-path',
    seen: 'test packets do not leave a node, and its kernel has no route or no MAC for them',
    anchor: GUIDE.traffic,
    isSymptom: true,
    service: subject =>
      lossesOnPath(subject).flatMap(loss => {
        const { obstacle } = loss.fate
        return obstacle === undefined ? [] : report(loss, subject, ...unrouted(obstacle, loss, subject))
      }),
  },
])

function unrouted(
  { why, to, rejectedBy, nextHop, on }: Obstacle,
  loss: Loss,
  subject: ServiceSubject,
): [string, Details] {
  const { node, interface: from = '', isAnswer, source, to: server } = loss.fate
  const endpoint = endpointAt(to, subject)
  const target = isAnswer ? `${nodeWith(to, subject.cluster.snapshot.nodes) ?? 'the client'} (${to})` : endpoint.name
  const where = isAnswer || endpoint.node === undefined ? '' : ` on ${endpoint.node}`
  const isOwn = !isAnswer && endpoint.node === node
  const sender = isAnswer ? server?.address : source
  const show = `ip route get ${to} from ${sender} iif ${from}`
  const conf = to.includes(':') ? 'ipv6.conf.all' : `ipv4.conf.${from.replaceAll('.', '/')}`
  if (why === 'notForwarding')
    return [`${node} does not forward packets that arrive on ${from}`, { fix: `sysctl -w net.${conf}.forwarding=1` }]
  const advertisement = advertisementOf('L2Advertisement', subject)
  if (why === 'reversePath')
    return [
      `rp_filter on ${node} drops packets from ${sender} that arrive on ${from}: its route to them is not by ${from}`,
      {
        fix:
          `on ${node}, correct the route that ip route get ${sender} shows, or set net.${conf}.rp_filter=2` +
          (isAnswer || server
            ? ''
            : `; if ${from} should not get them, leave it out of spec.interfaces of ${advertisement}`),
      },
    ]
  if (why === 'noRoute') {
    const fix = `on ${node}, run ip rule and ip route show table all; ${show} fails there`
    if (rejectedBy !== undefined) return [`the ${rejectedBy} on ${node} drops packets for ${target}${where}`, { fix }]
    if (isOwn) return withoutOwnRoute(node!, target)
    return [`${node} has no route ${isAnswer ? 'back ' : ''}to ${target}${where}`, { fix }]
  }
  const protocol = to.includes(':') ? 'NDP' : 'ARP'
  const silent = `does not answer ${protocol} on ${on}`
  const hop = nodeWith(nextHop!, subject.cluster.snapshot.nodes)
  if (nextHop === to && isOwn)
    return [
      `${target} is cut off from its node ${node}: it ${silent}`,
      { fix: `see that the Pod's interface is up, has its address and is attached to ${on}, or delete the Pod` },
    ]
  if (isTunnel(on, node, subject))
    return [`the tunnel ${on} of ${node} carries no packets to ${target}${where}: ${nextHop} ${silent}`, TUNNEL_ADVICE]
  if (isHeard(nextHop!, hop, node!, subject))
    return [
      `a filter on ${[node, hop].filter(Boolean).join(' or ')} drops ${protocol}: ` +
        `the kernel of ${node} does not learn the MAC of ${nextHop}, although their link carries other frames`,
      {
        fix: to.includes(':')
          ? 'let the firewalls of the nodes accept ICMPv6 neighbor discovery, types 135 and 136'
          : "look at arp_ignore and the ARP rules of the nodes' firewalls, and at the switch's ARP inspection",
      },
    ]
  if (hop !== undefined)
    return [
      `the link between ${node} and ${hop} is broken: ${nextHop}, the next hop to ${target}, ${silent}`,
      { fix: `look at the switch between them (VLANs, port isolation), and at the link and the firewall of ${hop}` },
    ]
  const way = nextHop === to ? `${node} looks for it on ${on}, where it is not` : `its gateway ${nextHop} ${silent}`
  return [
    `the route of ${node} to ${target}${where} is wrong: ${way}`,
    { fix: `correct that route of ${node}, which the CNI, a routing rule or the subnet of ${on} has made: ${show}` },
  ]
}

/** Speakers send and receive past the firewall, so what they exchange with the next hop shows that the link works. */
function isHeard(address: string, hop: string | undefined, node: string, subject: ServiceSubject): boolean {
  const answerOf = (name: string | undefined) => subject.probes?.answers.find(answer => answer.node === name)
  const { reach = [] } = answerOf(node) ?? {}
  const isBetween = (...ends: string[]) => hop !== undefined && ends.includes(node) && ends.includes(hop)
  return (
    reach.some(one => (one.gateway ?? one.address) === address && one.nextHopMacs !== undefined) ||
    tracedIn(subject).some(
      ({ from, through, fates }) => isBetween(from, through) && fates.some(one => one.node === through),
    )
  )
}

export function isTunnel(name: string | undefined, node: string | undefined, { probes }: ServiceSubject): boolean {
  return probes?.answers.find(answer => answer.node === node)?.tunnels?.includes(name ?? '') ?? false
}

export const TUNNEL_ADVICE: Details = {
  fix:
    "let the tunnel's packets pass the firewalls of the nodes and the network (VXLAN: UDP 8472 or 4789); " +
    'compare its ID, port and peers on both nodes, and try it without checksum offload',
}

export function withoutOwnRoute(node: string, pod: string): [string, Details] {
  return [
    `${node} has no route to its own ${pod}: the CNI's bridge or interface is down, or has lost its address or route`,
    { fix: `on ${node}, run ip address and ip route, restart the CNI, and keep NetworkManager from its interfaces` },
  ]
}
