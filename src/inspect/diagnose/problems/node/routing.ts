/** Problems of a node's routes and neighbors, for which test packets do not leave it. */

import { advertisementOf } from '../../causes/advertisements.ts'
import { looseRpFilter } from '../../causes/advice.ts'
import { nodeWith } from '../../collect/probers.ts'
import { probeOn, type ServiceSubject } from '../../facts.ts'
import { type Description, endpointAt, lossProblem } from '../../path/losses.ts'
import { crosses, type Loss, type Observation } from '../../path/model.ts'
import { protocolOf } from '../../path/neighbor-answers.ts'
import { pathOf } from '../../path/observe.ts'
import { isTunnel, TUNNEL_ADVICE, withoutOwnRoute } from '../../path/pod-network.ts'
import { defineProblems } from '../../problem.ts'

export const ROUTING = defineProblems([
  lossProblem({
    code: 'routingDrops',
    check: 'client-path',
    seen: 'test packets do not leave a node, and its kernel has no route or no MAC for them',
    matches: ({ obstacle }) => obstacle,
    describe: unrouted,
  }),
])

function unrouted(loss: Loss, subject: ServiceSubject): Description {
  const { node, interface: from = '', isAnswer, source, to: server } = loss
  const { why, to, rejectedBy, nextHop = '', on } = loss.obstacle!
  const { nodes } = subject.cluster.snapshot
  const { name, node: host } = endpointAt(to, subject)
  const target = isAnswer ? `${nodeWith(to, nodes) ?? 'the client'} (${to})` : host ? `${name} on ${host}` : name
  const isOwn = !isAnswer && host === node
  const sender = isAnswer ? server?.address : source
  const show = `ip route get ${to} from ${sender} iif ${from}`
  const conf = to.includes(':') ? 'ipv6.conf.all' : `ipv4.conf.${from.replaceAll('.', '/')}`
  if (why === 'notForwarding')
    return {
      statement: `${node} does not forward packets that arrive on ${from}`,
      fix: `sysctl -w net.${conf}.forwarding=1`,
    }
  if (why === 'reversePath')
    return {
      statement: `rp_filter on ${node} drops packets from ${sender} that arrive on ${from}`,
      cause: `its route to them is not by ${from}`,
      fix:
        `on ${node}, correct the route that ip route get ${sender} shows, ` +
        `or set ${looseRpFilter(from, probeOn(node, subject)?.interfaces)}` +
        (server ? '' : `; or leave ${from} out of spec.interfaces of ${advertisementOf('L2Advertisement', subject)}`),
    }
  if (why === 'noRoute') {
    const fix = `on ${node}, run ip rule and ip route show table all; ${show} fails there`
    if (rejectedBy !== undefined) return { statement: `the ${rejectedBy} on ${node} drops packets for ${target}`, fix }
    return isOwn
      ? withoutOwnRoute(node!, name)
      : { statement: `${node} has no route ${isAnswer ? 'back ' : ''}to ${target}`, fix }
  }
  const silent = `does not answer ${protocolOf(to)} on ${on}`
  const hop = nodeWith(nextHop, nodes)
  if (nextHop === to && isOwn)
    return {
      statement: `${name} is cut off from its node ${node}`,
      cause: `it ${silent}`,
      fix: `check that the Pod's interface is up, has its address and is attached to ${on}, or delete the Pod`,
    }
  if (isTunnel(on, node, subject))
    return {
      statement: `the tunnel ${on} of ${node} carries no packets to ${target}`,
      cause: `${nextHop} ${silent}`,
      fix: TUNNEL_ADVICE,
    }
  if (isHeard(nextHop, hop, node!, subject))
    return {
      statement: `a filter on ${[node, hop].filter(Boolean).join(' or ')} drops ${protocolOf(to)}`,
      cause: `the kernel of ${node} does not learn the MAC of ${nextHop}, although their link carries other frames`,
      fix: to.includes(':')
        ? 'let the firewalls of the nodes accept ICMPv6 neighbor discovery, types 135 and 136'
        : "look at arp_ignore and the ARP rules of the nodes' firewalls, and at the switch's ARP inspection",
    }
  if (hop !== undefined)
    return {
      statement: `the link between ${node} and ${hop} is broken`,
      cause: `${nextHop}, the next hop to ${target}, ${silent}`,
      fix: `look at the switch between them (VLANs, port isolation), and at the link and the firewall of ${hop}`,
    }
  return {
    statement: `the route of ${node} to ${target} is wrong`,
    cause: nextHop === to ? `${node} looks for it on ${on}, where it is not` : `its gateway ${nextHop} ${silent}`,
    fix: `correct that route of ${node}, which the CNI, a routing rule or the subnet of ${on} has made: ${show}`,
  }
}

/** Speakers send and receive past the firewall, so what they exchange with the next hop shows that the link works. */
function isHeard(address: string, hop: string | undefined, node: string, subject: ServiceSubject): boolean {
  const isBetween = ({ from, through }: Observation) => [node, hop].every(end => end && [from, through].includes(end))
  return (
    probeOn(node, subject)?.reach?.some(one => (one.gateway ?? one.address) === address && one.nextHopMacs) ||
    pathOf(subject).observations.some(one => isBetween(one) && crosses(one, 'link', 'node'))
  )
}
