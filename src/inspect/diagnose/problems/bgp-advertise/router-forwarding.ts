/** Problems of BGP routers that get the route: test packets that nodes send to them do not come to the right node. */
import { groupBy } from '../../../../core/sets.ts'
import { shortList } from '../../../../core/words.ts'
import { advertisementOf } from '../../causes/advertisements.ts'
import { blackhole } from '../../causes/communities.ts'
import { downFor } from '../../causes/session-causes.ts'
import { advertising, isDown, sessionsOfService } from '../../causes/sessions.ts'
import {
  announcingNodes,
  hasLocalPolicy,
  isInRange,
  layer2Nodes,
  type ServiceSubject,
  sourceRanges,
} from '../../facts.ts'
import { type Candidate, fail, unknown, warn } from '../../finding.ts'
import { quoted } from '../../foreign/error-chains.ts'
import type { Fate, Traced } from '../../path/follow.ts'
import { countOf, LEAST_LOST, lossesOf } from '../../path/losses.ts'
import { defineProblems, GUIDE } from '../../problem.ts'
import { severity } from '../node/clients.ts'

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
  {
    code: 'routerNotForwarding',
    check: 'router',
    seen: "a packet like a client's is answered if it is sent to an announcing node, and not by way of the router",
    anchor: GUIDE.bgp,
    isSymptom: true,
    service: subject =>
      byRouter(subject).flatMap(({ via, address, flow, fates, cutOff }) => {
        const lost = fates.filter(({ end }) => end === 'network')
        if (countOf(lost) < LEAST_LOST) return []
        const router = `the router ${via}`
        const [ip, bgp] = address.includes(':') ? ['ipv6', 'ipv6'] : ['ip', 'ipv4']
        const show = `on the router, run show ${ip} route ${address} and show bgp ${bgp} unicast ${address}`
        // A route server forwards nothing, and a firewall may treat nodes differently from clients.
        const isOnlyWay = lost.length === fates.length && !isReachedOtherwise(address, subject)
        const report = severity(subject.client)
        const reportAll = isOnlyWay && subject.client === undefined ? unknown : report
        const none = `${router} is sent the route to ${address}, but does not forward test packets for it to the nodes`
        const { rejection } = lost.find(fate => fate.rejection !== undefined) ?? {}
        if (lost.length === fates.length) {
          const candidates = [
            ...lostSession(via, subject),
            ...blackhole(subject),
            ...aggregate(address, subject),
            ...NO_ROUTE,
          ]
          if (rejection === 'noRoute') return (isOnlyWay ? fail : report)(none, { fix: show, candidates })
          if (rejection !== 'reset' && rejection !== 'portUnreachable')
            return reportAll(none, { fix: show, candidates: [...candidates, FILTER] })
          return reportAll(
            `${router} refuses packets ${flow}: it has a rule that rejects or redirects them, or the address`,
            {
              fix: `look at the router's access lists, NAT rules and own addresses for ${address}`,
            },
          )
        }
        const some = `${router} does not forward ${countOf(lost)} of ${countOf(fates)} test packets ${flow}`
        return report(some, {
          evidence: cutOff.length === 0 ? [] : [`all that ${shortList(cutOff)} sent are lost`],
          fix: show,
          candidates: [
            {
              cause: 'one of its next hops is dead or stale',
              test: 'a next hop is no announcing node, or has a wrong MAC',
            },
            { cause: 'a rate limit, a filter or a faulty link drops packets', test: 'the next hops are the nodes' },
          ],
        })
      }),
  },
  {
    code: 'routerSendsElsewhere',
    check: 'router',
    seen: 'the router sends test packets to a node that does not announce the address',
    anchor: GUIDE.bgp,
    stage: 'router',
    isSymptom: true,
    yieldsToOthers: true,
    service: subject =>
      byRouter(subject).flatMap(({ via, address, fates }) => {
        const node = fates.find(
          ({ end, node }) => end === 'passed' && node && !announcingNodes(subject).includes(node),
        )?.node
        if (node === undefined) return []
        const summary =
          `the router ${via} sends packets for ${address} to ${node}, which does not announce it: ` +
          `it has a static, stale or aggregate route, or a wrong neighbor entry`
        // With the policy Cluster every node forwards them.
        return (hasLocalPolicy(subject) ? fail : warn)(summary, {
          fix: `the next hops of the router's route to ${address} must be ${shortList(announcingNodes(subject))}`,
        })
      }),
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

/** By layer 2, or by another router. */
function isReachedOtherwise(address: string, subject: ServiceSubject): boolean {
  const forwards = ({ fates }: { fates: readonly Fate[] }) => fates.some(({ end }) => end === 'passed')
  return layer2Nodes(subject).length > 0 || byRouter(subject).some(one => one.address === address && forwards(one))
}

/** For each router and port. Empty if the nodes themselves lose packets. */
function byRouter(subject: ServiceSubject) {
  const { attempts = [], viaRouters = [], traced = [] } = subject.probes ?? {}
  if (lossesOf(subject).length > 0) return []
  const followed = traced.filter(({ kind, fates }) => kind === 'router' && fates.every(({ end }) => end !== 'unknown'))
  const doNodesWork = attempts.length > 0 && attempts.every(({ answer }) => answer === 'accepted')
  // Without a trace only the answers tell. A packet was sent several times.
  const answered = (doNodesWork && sourceRanges(subject).length === 0 ? viaRouters : []).map(one => {
    const end = one.answer === 'accepted' || one.answer === 'returned' ? 'passed' : 'network'
    return { ...one, protocol: 'TCP' as const, fates: [{ end, count: LEAST_LOST } as Fate] }
  })
  const all: readonly Omit<Traced, 'kind' | 'source' | 'count'>[] = followed.length > 0 ? followed : answered
  return [...groupBy(all, ({ via, address, port, protocol }) => [via, address, port, protocol].join()).values()].map(
    same => {
      const { via, address, port, protocol } = same[0]
      const cutOff = same.filter(({ fates }) => fates.every(({ end }) => end === 'network')).map(({ from }) => from)
      const flow = `to ${address} ${protocol === 'UDP' ? 'UDP ' : ''}port ${port}`
      return { via, address, flow, fates: same.flatMap(({ fates }) => fates), cutOff }
    },
  )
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
