/** Problems of BGP routers, which nodes have tested: they are not there, or do not forward to the Service. */
import { groupBy } from '../../core/sets.ts'
import { fail, warn } from './check.ts'
import { type ServiceSubject, sourceRanges } from './facts.ts'
import { GUIDE, type Rows } from './row.ts'
import { isDown, type Session, sessionsOfService } from './sessions.ts'

export const ROUTERS: Rows = [
  {
    code: 'routerMissing',
    check: 'router',
    seen: 'a session is down, and the peer, or the gateway to it, answers neither a ping nor ARP or NDP',
    anchor: GUIDE.bgp,
    explains: ['sessionDown'],
    service: subject =>
      sessionsOfService(subject).flatMap(session => {
        const { node, peer } = session
        const reach = isDown(session) ? reachOf(session, subject) : undefined
        if (!reach?.isNextHopMissing) return []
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
      }),
  },
  {
    code: 'routerNotForwarding',
    check: 'router',
    seen: "a packet like a client's is answered if it is sent to an announcing node, and not by way of the router",
    anchor: GUIDE.bgp,
    service(subject) {
      const { attempts = [], viaRouters = [] } = subject.probes ?? {}
      const doNodesWork = attempts.length > 0 && attempts.every(({ answer }) => answer === 'accepted')
      if (!doNodesWork || sourceRanges(subject).length > 0) return undefined
      return [...groupBy(viaRouters, ({ via, address }) => `${via} ${address}`).values()].flatMap(tried => {
        if (tried.some(({ answer }) => answer === 'accepted' || answer === 'returned')) return []
        const { via, address } = tried[0]
        const family = address.includes(':') ? 'ipv6' : 'ip'
        // A route server forwards nothing, and a firewall may treat nodes differently from clients.
        const report = subject.client === undefined ? warn : fail
        return report(`the router ${via} is sent the route to ${address}, but does not forward test packets to it`, {
          fix: `on the router, run show ${family} route ${address}`,
          candidates: [
            { cause: 'its import filter rejects the route, or it has no import policy', test: 'it has no BGP route' },
            { cause: 'a static or more specific route wins', test: 'the next hops are not the nodes' },
            { cause: 'an access list or firewall drops the packets', test: 'they are the nodes' },
          ],
        })
      })
    },
  },
]

function reachOf({ node, spec }: Session, { probes }: ServiceSubject) {
  const { reach = [] } = probes?.answers.find(answer => answer.node === node) ?? {}
  return reach.find(({ to, address }) => to === 'router' && address === spec.peerAddress)
}
