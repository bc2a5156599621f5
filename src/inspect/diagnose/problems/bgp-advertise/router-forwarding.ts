/** Problems of BGP routers that get the route: test packets that nodes send to them do not come to the right node. */
import { shortList } from '../../../../core/text/words.ts'
import { advertisementOf } from '../../causes/advertisements.ts'
import { blackhole } from '../../causes/communities.ts'
import { downFor } from '../../causes/session-causes.ts'
import { advertising, isDown, sessionsOfService } from '../../causes/sessions.ts'
import { announcingNodes, hasLocalPolicy, isInRange, type ServiceSubject } from '../../facts.ts'
import { type Candidate, fail, quoted, warn } from '../../finding.ts'
import { type Description, flowOf, lossProblem, sendersOf, share } from '../../path/losses.ts'
import type { Loss } from '../../path/model.ts'
import { pathOf } from '../../path/observe.ts'
import { defineProblems } from '../../problem.ts'

const NO_ROUTE: readonly Candidate[] = [
  {
    cause: 'its import filter or prefix limit rejects the route, or it has no import policy',
    test: 'show bgp has no such route',
  },
  {
    cause: 'it does not install the route or use its next hop, or another wins: static, more specific, of another peer',
    test: 'the next hops are not the nodes',
  },
]
const FILTER = {
  cause: 'an access list, firewall or NAT rule takes the packets, or forwarding is off',
  test: 'the next hops are the nodes',
}

export const ROUTER_FORWARDING = defineProblems([
  lossProblem({
    code: 'routerNotForwarding',
    check: 'router',
    seen: "a packet like a client's is answered if it is sent to an announcing node, and not through the router",
    matches: ({ test }) => test === 'router',
    describe: notForwarded,
  }),
  {
    code: 'routerSendsElsewhere',
    check: 'router',
    seen: 'the router sends test packets to a node that does not announce the address',
    stage: 'router',
    isSymptom: true,
    service(subject) {
      const announcing = announcingNodes(subject)
      const { via, address, node } =
        pathOf(subject).observations.find(
          ({ test, node }) => test === 'router' && node && !announcing.includes(node),
        ) ?? {}
      if (node === undefined) return undefined
      // With the policy Cluster every node forwards them.
      const report = hasLocalPolicy(subject) ? fail : warn
      return report(`the router ${via} sends packets for ${address} to ${node}, which does not announce it`, {
        cause: 'it has a static, stale or aggregate route, or a wrong neighbor entry',
        fix: `the next hops of the router's route to ${address} must be ${shortList(announcing)}`,
      })
    },
  },
])

/** Import filters often take only host routes. */
function aggregate(address: string, subject: ServiceSubject): Candidate[] {
  const prefixes = advertising(subject)
    .flatMap(({ verdict }) => verdict!.bgp.prefixes)
    .filter(prefix => isInRange(address, [prefix]))
  if (prefixes.length === 0 || prefixes.includes(`${address}/${address.includes(':') ? 128 : 32}`)) return []
  return [
    {
      cause:
        `its import filter rejects the aggregate ${prefixes[0]} ` +
        `(aggregationLength of ${advertisementOf('BGPAdvertisement', subject)})`,
      test: 'the filter takes only longer prefixes',
    },
  ]
}

function notForwarded(loss: Loss, subject: ServiceSubject): Description {
  const { via, address = '', rejection, passed } = loss
  const [ip, bgp] = address.includes(':') ? ['ipv6', 'ipv6'] : ['ip', 'ipv4']
  const fix = `on the router, run show ${ip} route ${address} and show bgp ${bgp} unicast ${address}`
  if (passed > 0)
    return {
      statement: `the router ${via} does not forward ${share(loss, 'test packets')} ${flowOf(loss)}`,
      evidence: [`they were sent by ${sendersOf(loss)}`],
      fix,
      candidates: [
        {
          cause: 'one of its next hops is dead or stale',
          test: 'a next hop is no announcing node, or has a wrong MAC',
        },
        { cause: 'a rate limit, a filter or a faulty link drops packets', test: 'the next hops are the nodes' },
      ],
    }
  if (rejection === 'reset' || rejection === 'portUnreachable')
    return {
      statement: `the router ${via} refuses packets ${flowOf(loss)}`,
      cause: 'it has a rule that rejects or redirects them, or the address',
      fix: `look at the router's access lists, NAT rules and own addresses for ${address}`,
    }
  return {
    statement: `the router ${via} is sent the route to ${address}, but does not forward test packets to the nodes`,
    fix,
    candidates: [
      ...lostSession(via, subject),
      ...blackhole(subject),
      ...aggregate(address, subject),
      ...NO_ROUTE,
      ...(rejection === 'noRoute' ? [] : [FILTER]),
    ],
  }
}

/** A node notices the end of a session only after the hold time. What keeps the others down may have ended it. */
function lostSession(router: string | undefined, subject: ServiceSubject): Candidate[] {
  const sessions = sessionsOfService(subject).filter(({ spec }) => spec.peerAddress === router)
  const down = sessions.find(isDown)
  if (down === undefined) return []
  const { cause: why = down.notification ?? down.why } = downFor(down).remedy(down, sessions)
  const cause = `the router has lost all sessions, like that of ${down.node}${why ? ` (${quoted(why)})` : ''}`
  return [{ cause, test: 'show bgp summary has none established' }]
}
