/** Problems of BFD. BGP comes up without it too, but then the router notices a dead node only after the hold time. */
import type { Cluster } from '../../../source/index.ts'
import { detailsOf, type Session, sessionsOf } from '../../causes/sessions.ts'
import { type Fault, type Finding, quoted, warn } from '../../finding.ts'
import { defineProblems, type Subjects } from '../../problem.ts'

export const BFD = defineProblems([
  {
    code: 'bfdTtlTooLow',
    check: 'bfd',
    seen: "the router's BFD packets arrive, and are discarded for their TTL",
    ...inEverySession(session => {
      const { name, bfdLowTtl, spec } = session
      if (bfdLowTtl === undefined) return []
      const { ttl, least } = bfdLowTtl
      return warn(`${name} has no BFD`, {
        cause: `the router's packets arrive with TTL ${ttl}, below the minimum of ${least}`,
        ...detailsOf(session),
        fix: spec.ebgpMultiHop
          ? `lower spec.minimumTtl of BFDProfile ${spec.bfdProfile} from ` +
            `${least} to ${ttl}, or let the router send with TTL 255`
          : `let the router send with TTL 255; if it is several hops away, ` +
            `set spec.ebgpMultiHop in BGPPeer ${session.peer}`,
      })
    }),
  },
  {
    code: 'bfdDown',
    check: 'bfd',
    seen: 'a BGP session is up, and its BFD session is not',
    unless: 'packets are discarded for their TTL',
    ...inEverySession((session, cluster) => {
      const { name, state, bfd = 'up', bfdLowTtl } = session
      if (state !== 'established' || bfd === 'up' || bfdLowTtl !== undefined) return []
      if (isStarting(session)) return []
      return warn(`${name} is up, but BFD is ${bfd}`, {
        ...detailsOf(session),
        ...(faultOfNode(session) ?? whyNoBfd(session, cluster)),
      })
    }),
  },
  {
    code: 'sessionFlaps',
    check: 'flaps',
    seen: 'three sessions in a row have ended for the same reason, each within 15 s',
    affects: ['bgp-advertise'],
    service: subject =>
      sessionsOf(subject).flatMap(session => {
        const { name, flaps, test } = session
        // A router that no longer answers at all has another cause.
        if (flaps === undefined || (test !== undefined && test.answer !== 'open')) return []
        return warn(`${name} has ended ${flaps.count} times in a row`, {
          ...detailsOf(session),
          ...whyFlapping(session, flaps, subject.cluster),
        })
      }),
  },
])

/** BFD that comes up again and again is down in between, although its packets pass. */
function isStarting({ flaps, bfdTest }: Session): boolean {
  const arePassing =
    bfdTest === undefined || (bfdTest.leaves && bfdTest.arrivesAt === bfdTest.port && !bfdTest.isAuthenticated)
  return flaps?.byBfd === true && arePassing
}

/** By what the node's interfaces have seen. */
function faultOfNode({ node, peer, bfd, bfdTest, spec }: Session): Fault | undefined {
  if (bfdTest === undefined) return undefined
  const { port, leaves, arrivesAt, isAuthenticated, isPortTaken } = bfdTest
  const open = (chain: string) => `let the ${chain} chain of ${node} pass UDP ${port}`
  if (isPortTaken)
    return {
      cause: `another BFD daemon on ${node} has UDP port ${port}`,
      fix: `stop it (ss -lunp shows it), or remove spec.bfdProfile of BGPPeer ${peer}`,
    }
  if (arrivesAt === undefined) return undefined
  if (arrivesAt !== port)
    return {
      cause:
        `the router sends to UDP ${arrivesAt}, and the node to ${port}, ` +
        `with spec.ebgpMultiHop ${spec.ebgpMultiHop ?? false}`,
      fix: `let BGPPeer ${peer} and the router agree on BFD over one hop (3784) or several (4784)`,
    }
  if (isAuthenticated)
    return {
      cause: 'the router uses BFD authentication, which MetalLB does not have',
      fix: 'turn it off on the router for the nodes',
    }
  if (bfd === 'down')
    return { cause: `the router's packets arrive, and a firewall on ${node} drops them`, fix: open('input') }
  return leaves ? undefined : { cause: `a firewall on ${node} drops the packets that it sends`, fix: open('output') }
}

/** A session leaves the state Down with the first packet of the other side (RFC 5880 section 6.2). */
function whyNoBfd({ node, peer, bfd, bfdTest, spec }: Session, cluster: Cluster): Fault {
  const ports = `UDP ${spec.ebgpMultiHop ? '4784' : '3784 and 3785'}`
  if (bfd === 'init')
    return {
      cause: "the router's packets arrive, and a filter keeps those of the node from it",
      fix: `let ${ports} pass from ${node} to the router`,
    }
  if (profileOf(spec, cluster).passiveMode)
    return {
      cause: `BFDProfile ${spec.bfdProfile} has spec.passiveMode, and the router does not begin`,
      fix: 'remove spec.passiveMode, or let the router begin: both sides must not be passive',
    }
  if (bfdTest?.leaves === false)
    return { cause: `a firewall on ${node} drops the packets that it sends`, fix: `let ${ports} pass on ${node}` }
  const hops = spec.ebgpMultiHop ? `, also over several hops (spec.ebgpMultiHop of BGPPeer ${peer})` : ''
  return {
    cause: 'no BFD packet of the router arrives, so it has no BFD for the node, or a filter drops it',
    fix: `enable BFD on the router${hops}, and let ${ports} pass`,
  }
}

function whyFlapping({ spec }: Session, { why, byBfd }: NonNullable<Session['flaps']>, cluster: Cluster): Fault {
  const { echoMode, receiveInterval = 300, detectMultiplier = 3 } = profileOf(spec, cluster)
  const profile = `BFDProfile ${spec.bfdProfile}`
  if (!byBfd)
    return {
      cause: quoted(why),
      fix: `read the router's log; look for lost packets, a short spec.holdTime, or two nodes with one spec.routerID`,
    }
  if (echoMode)
    return {
      cause: `BFD goes down, and ${profile} has spec.echoMode`,
      fix: 'let the router send the echo packets back (UDP 3785), or remove spec.echoMode',
    }
  return {
    cause: `BFD goes down after ${detectMultiplier} times ${receiveInterval} ms without a packet`,
    fix: `raise spec.receiveInterval or spec.detectMultiplier of ${profile}, or look for lost packets`,
  }
}

function profileOf({ bfdProfile }: Session['spec'], { snapshot }: Cluster) {
  return snapshot.bfdProfiles?.find(({ metadata }) => metadata.name === bfdProfile)?.spec ?? {}
}

function inEverySession(find: (session: Session, cluster: Cluster) => Finding | []) {
  const inAll = (subject: Subjects['service' | 'node' | 'peer']) =>
    sessionsOf(subject).flatMap(one => find(one, subject.cluster))
  return { service: inAll, node: inAll, peer: inAll }
}
