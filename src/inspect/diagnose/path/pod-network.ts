/** What is wrong with the routes and tunnels on which a node has sent packets that did not arrive. */
import { nodeWith } from '../collect/probers.ts'
import { type PathFacts, probeOn } from '../facts.ts'
import { isOnLink } from './locate.ts'
import { type Description, endpointAt } from './losses.ts'
import type { Loss } from './model.ts'
import { type Tested, testedIn } from './tested-endpoints.ts'

export const TUNNEL_ADVICE =
  "let the tunnel's packets pass the firewalls of the nodes and the network (VXLAN: UDP 8472 or 4789); " +
  'compare its ID, port and peers on both nodes, and try it without checksum offload'

export function isTunnel(name: string | undefined, node: string | undefined, subject: PathFacts): boolean {
  return probeOn(node, subject)?.tunnels?.includes(name ?? '') ?? false
}

export function withoutOwnRoute(node: string, pod: string): Description {
  return {
    statement: `${node} has no route to its own ${pod}`,
    cause: "the CNI's bridge or interface is down, or has lost its address or route",
    fix: `on ${node}, run ip address and ip route, restart the CNI, and keep NetworkManager from its interfaces`,
  }
}

/** The connections that do work between nodes. They show what a route to Pods looks like in this cluster. */
export function workingRoutes(subject: PathFacts) {
  return testedIn(subject).flatMap(({ tried }) =>
    tried.filter(({ interface: by, on, from }) => by && on && on !== from),
  )
}

/** Describes the wrong route or neighbor entry by which the node has sent the lost packets, if there is one. */
export function misdirected(loss: Loss, subject: PathFacts): Description | undefined {
  const { node, next, nextHop, interface: by, isAnswer, arrivedOn, to, source } = loss
  const { nodes } = subject.cluster.snapshot
  const hop = nextHop?.address ?? ''
  if (loss.hasWrongMac)
    return {
      statement: `${node} sends packets for ${nodeWith(hop, nodes)} (${hop}) to ${nextHop!.mac}, which is not its MAC`,
      cause: nextHop!.isPermanent
        ? 'a permanent neighbor entry is wrong'
        : 'another host has that address, or the neighbor entry is out of date',
      fix: `on ${node}, run ip neighbor del ${hop} dev ${by}`,
    }
  const route = `by ${by}${nextHop === undefined || hop === to?.address || hop === source ? '' : ` via ${hop}`}`
  const isDetour = isOnLink(loss) && nextHop !== undefined && nodeWith(hop, nodes) !== next
  if (isAnswer && (by !== arrivedOn || isDetour))
    return {
      statement: `the route of ${node} back to ${next} is wrong`,
      cause: `requests arrive on ${arrivedOn}, and replies leave ${route}`,
      fix: `on ${node}, run ip rule and ip route show table all, and let replies leave by ${arrivedOn}`,
    }
  if (isAnswer || to === undefined || !isUnusual(loss, subject)) return undefined
  return {
    statement: `${node} does not use the CNI's route to ${endpointAt(to.address, subject).name} on ${next}`,
    cause: `it sends the packets ${route}, where they are lost`,
    fix: `on ${node}, run ip route get fibmatch ${to.address}, and ip rule`,
    candidates: [
      { cause: `the CNI has given ${node} no route to the Pods of ${next}`, test: 'ip route has none' },
      {
        cause: 'a rule or a more specific route wins: static, of a VPN, or received by BGP (toReceive of frr-k8s)',
        test: "ip route has the CNI's route too",
      },
    ],
  }
}

function isUnusual({ node, next, nextHop, to, interface: by }: Loss, subject: PathFacts): boolean {
  const hop = nextHop?.address
  const working = workingRoutes(subject)
  const own = probeOn(node, subject)?.connections.find(({ address }) => address === to?.address)
  if (hop !== undefined && own?.defaultGateway === hop)
    return !own.answersPing && !working.some(({ gateway }) => gateway === hop)
  const hostOf = (gateway = '') => nodeWith(gateway, subject.cluster.snapshot.nodes)
  if (working.length === 0 || hostOf(hop) === next) return false
  return (
    working.every(({ gateway, on }) => hostOf(gateway) === on) ||
    working.every(route => route.interface === working[0]!.interface && route.interface !== by)
  )
}

/** The remedy if a node has no route to the endpoint. A default route counts as a route if pings return by it. */
export function routeAdvice({ address, tried }: Tested): string | undefined {
  const lacking = tried.find(attempt => attempt.hasNoRoute || (attempt.defaultGateway && !attempt.answersPing))
  const seen = lacking?.hasNoRoute ? 'it has none' : `it uses its default gateway ${lacking?.defaultGateway}`
  return lacking && `give ${lacking.from} a route to ${address}, which the CNI should do: ${seen}`
}
