/** Problems of BGP routers, which nodes have tested: they are not there. */

import { isDown, lacksLink, type Session, sessionsOf } from '../../causes/sessions.ts'
import { type Finding, warn } from '../../finding.ts'
import { defineProblems } from '../../problem.ts'

export const ROUTERS = defineProblems([
  {
    code: 'routerMissing',
    check: 'router',
    seen: 'a session is down, and the peer, or the gateway to it, answers neither a ping nor ARP or NDP',
    isSymptom: true,
    affects: ['bgp-advertise'],
    service: subject => sessionsOf(subject).flatMap(missingRouter),
    peer: subject => sessionsOf(subject).flatMap(missingRouter),
  },
])

function missingRouter(session: Session): Finding | [] {
  const { node, peer } = session
  const reach = isDown(session) ? session.reach : undefined
  if (!reach?.isNextHopMissing || lacksLink(session)) return []
  const { address, gateway, interface: name } = reach
  if (gateway !== undefined)
    return warn(`${node} reaches peer ${peer} by the gateway ${gateway}, which does not answer on ${name}`, {
      node,
      fix: `correct the route of ${node}: ip route get ${address}`,
    })
  return warn(`no host answers at ${address}, the address of peer ${peer}, on ${name} of ${node}`, {
    node,
    fix: `correct spec.peerAddress of BGPPeer ${peer}, or see whether the router is on and in the nodes' VLAN`,
  })
}
