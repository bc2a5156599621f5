/** Problems of BFD. BGP comes up without it too, but then the router notices a dead node only after the hold time. */
import { detailsOf } from './bgp.ts'
import { type Finding, warn } from './check.ts'
import { GUIDE, type Problem, type Rows } from './row.ts'
import { type Session, sessionsOfNode, sessionsOfPeer, sessionsOfService } from './sessions.ts'

export const BFD: Rows = [
  {
    code: 'bfdTtlTooLow',
    check: 'bfd',
    seen: "the router's BFD packets arrive, and are discarded for their TTL",
    anchor: GUIDE.bgp,
    ...inEverySession(session => {
      const { name, bfdLowTtl, spec } = session
      if (bfdLowTtl === undefined) return []
      const { ttl, least } = bfdLowTtl
      const fix = spec.ebgpMultiHop
        ? `lower spec.minimumTtl of BFDProfile ${spec.bfdProfile} from ` +
          `${least} to ${ttl}, or let the router send with TTL 255`
        : `let the router send with TTL 255; if it is several hops away, ` +
          `set spec.ebgpMultiHop in BGPPeer ${session.peer}`
      const summary = `${name} has no BFD: the router's packets arrive with TTL ${ttl}, below the minimum of ${least}`
      return [warn(summary, { ...detailsOf(session), fix })]
    }),
  },
  {
    code: 'bfdDown',
    check: 'bfd',
    seen: 'a BGP session is up, and its BFD session is not',
    unless: 'packets are discarded for their TTL',
    anchor: GUIDE.bgp,
    ...inEverySession(session => {
      const { name, state, bfd = 'up', bfdLowTtl, spec } = session
      if (state !== 'established' || bfd === 'up' || bfdLowTtl !== undefined) return []
      const fix = `enable BFD on the router, and let UDP ${spec.ebgpMultiHop ? '4784' : '3784 and 3785'} pass`
      return [warn(`${name} is up, but BFD is ${bfd}`, { ...detailsOf(session), fix })]
    }),
  },
]

function inEverySession(find: (session: Session) => Finding[]): Pick<Problem, 'service' | 'node' | 'peer'> {
  return {
    service: subject => sessionsOfService(subject).flatMap(find),
    node: subject => sessionsOfNode(subject).flatMap(find),
    peer: subject => sessionsOfPeer(subject).flatMap(find),
  }
}
