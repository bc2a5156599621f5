/** Problems of BGP: sessions are down, or routers do not get the routes. */
import { stateWord } from '../../../../control/speaker/bgp/index.ts'
import { selects } from '../../../../core/labels.ts'
import { counted } from '../../../../core/words.ts'
import type { ServiceView } from '../../../../speaker-api/index.ts'
import type { Cluster } from '../../../source/index.ts'
import { adviceAgainst } from '../../causes/advice.ts'
import { whyWithheld } from '../../causes/frr-faults.ts'
import { missedNodes, wantedAndFound } from '../../causes/selectors.ts'
import { CAUSES, type Down, downFor, NO_CAUSE } from '../../causes/session-causes.ts'
import {
  advertising,
  detailsOf,
  isDown,
  isStuck,
  routerName,
  type Session,
  sessionsOfNode,
  sessionsOfPeer,
  sessionsOfService,
  specOf,
} from '../../causes/sessions.ts'
import { announcersIn, decisionsOf, noAnnouncer, notAsked, type ServiceSubject } from '../../facts.ts'
import { type Details, type Finding, fail, pass, unknown, warn } from '../../finding.ts'
import { notSentIn } from '../../foreign/bgp.ts'
import { quoted } from '../../foreign/error-chains.ts'
import { defineProblems, GUIDE, type Problem } from '../../problem.ts'

export const BGP = defineProblems([
  {
    code: 'noPeer',
    check: 'sessions',
    seen: 'no BGPPeer selects a node that announces, or the BGPAdvertisement names other peers',
    anchor: GUIDE.bgp,
    isSymptom: true,
    stage: 'advertisement',
    service(subject) {
      const troubles = advertising(subject)
        .filter(view => view.sessions.length === 0 && !lacksFamily(view))
        .map(({ node }) => ({
          node,
          what: 'no BGPPeer applies',
          ...whyNoPeer(node, subject.cluster),
        }))
      return report(troubles, subject)
    },
    peer(subject) {
      const { name, cluster, nodes } = subject
      const areAllAsked = nodes.length > 0 && !nodes.some(({ neighbors }) => neighbors instanceof Error)
      if (!areAllAsked || sessionsOfPeer(subject).length > 0) return undefined
      const { nodeSelectors = [] } = specOf(name, cluster)
      const summary = 'no node has a session with it'
      if (nodeSelectors.length === 0) {
        return fail(summary, {
          check: 'session',
          fix: 'metallbctl diagnose config shows whether the speakers use the newest configuration',
        })
      }
      const { first, all } = missedNodes(nodeSelectors, cluster)
      return fail(summary, {
        cause: `its spec.nodeSelectors ${first}`,
        check: 'session',
        fix: `correct the selector or the labels: it ${all}`,
      })
    },
  },
  {
    code: 'familyWithoutPeer',
    check: 'sessions',
    seen: 'the Service has an address of a family that none of its BGPPeers takes',
    anchor: GUIDE.bgp,
    service(subject) {
      const sessions = sessionsOfService(subject)
      if (sessions.length === 0 && !advertising(subject).some(lacksFamily)) return undefined
      const peer = sessions[0]?.peer ?? subject.cluster.snapshot.peers?.[0]?.metadata.name ?? ''
      const spec = sessions[0]?.spec ?? specOf(peer, subject.cluster)
      return unrouted(subject)
        .filter(prefix => !sessions.some(session => takes(session, prefix)))
        .map(prefix =>
          fail(`no router gets the route to ${prefix}`, {
            cause: `no BGPPeer takes ${familyOf(prefix)} routes`,
            fix:
              `set spec.dualStackAddressFamily: true in BGPPeer ${peer} (${spec.peerAddress}), ` +
              `or add a BGPPeer with an ${familyOf(prefix)} address`,
          }),
        )
    },
  },
  ...[...Object.values(CAUSES), NO_CAUSE].map(down => sessionProblem(down)),
  {
    code: 'routeNotSent',
    check: 'sessions',
    seen: 'a session is up, and the speaker says why a route is not sent in it',
    unless: 'the route is of the family that the peer does not take',
    anchor: GUIDE.bgp,
    isSymptom: true,
    service(subject) {
      const troubles = sessionsOfService(subject).flatMap(session => {
        const routes = session.notSent.map(notSentIn).filter(({ prefix }) => takes(session, prefix))
        if (isDown(session) || routes[0] === undefined) return []
        return {
          node: session.node,
          what: `peer ${routerName(session)} does not get ${routes.map(({ prefix }) => prefix).join(', ')}`,
          cause: [...new Set(routes.map(({ cause }) => cause))].join('; '),
          fix: adviceOnNotSent(routes[0], session),
        }
      })
      return report(troubles, subject)
    },
    node: subject => sessionsOfNode(subject).flatMap(partlySent),
    peer: subject => sessionsOfPeer(subject).flatMap(partlySent),
  },
  {
    code: 'frrWithholdsRoute',
    check: 'sessions',
    seen: 'a session is up, and FRR does not advertise a route that the speaker has given to it',
    unless: 'the speaker knows why the route is not sent',
    anchor: GUIDE.bgp,
    isSymptom: true,
    service(subject) {
      const troubles = sessionsOfService(subject).flatMap(session =>
        (session.withheld ?? [])
          .filter(
            ({ prefix }) => takes(session, prefix) && !session.notSent.some(one => notSentIn(one).prefix === prefix),
          )
          .map(route => ({
            node: session.node,
            what: `peer ${routerName(session)} does not get ${route.prefix}`,
            ...whyWithheld(route, session),
          })),
      )
      return report(troubles, subject)
    },
  },
  {
    code: 'sessionNotReported',
    check: 'sessions',
    seen: 'frr-k8s does not report a session, or its report may be two minutes old',
    anchor: GUIDE.bgp,
    isSymptom: true,
    service: subject => sessionsOfService(subject).flatMap(notReported),
    node: subject => sessionsOfNode(subject).flatMap(notReported),
    peer: subject => sessionsOfPeer(subject).flatMap(notReported),
  },
  {
    check: 'sessions',
    service(subject) {
      const { length } = advertising(subject)
      if (length === 1) return pass('1 node advertises it to its BGP peers')
      if (length > 1) return pass(`${length} nodes advertise it to their BGP peers`)
      if (announcersIn(decisionsOf(subject, 'bgp')).length === 0) return noAnnouncer(subject, ' by BGP')
      return subject.answers.silent.length > 0
        ? unknown('no announcing speaker could be queried')
        : notAsked(subject, 'only running speakers know their BGP sessions')
    },
  },
  {
    check: 'session',
    node: subject => sessionsOfNode(subject).flatMap(working),
    peer: subject => [
      ...sessionsOfPeer(subject).flatMap(working),
      ...subject.nodes.flatMap(({ node, neighbors }) =>
        neighbors instanceof Error
          ? unknown(`the speaker on ${node} cannot be queried`, { cause: neighbors.message, node })
          : [],
      ),
      ...(subject.nodes.length === 0 ? [unknown('no running speaker is known that could be queried')] : []),
    ],
  },
])

/** The row for sessions that are down for one cause. */
function sessionProblem<Code extends string>(down: Down<Code>): Problem<Code> {
  const among = <T>(sessions: readonly Session[], describe: (session: Session, details: Details) => T) =>
    sessions
      .filter(one => isDown(one) && downFor(one) === down)
      // A NOTIFICATION says more than the time-outs after it.
      .map(one =>
        describe(one, { cause: quoted(one.notification ?? one.why ?? '') || undefined, ...down.remedy(one, sessions) }),
      )
  const each = (session: Session, details: Details) =>
    fail(`${session.name} is ${isStuck(session) ? 'stuck' : `down (${stateWord(session.state)})`}`, {
      ...detailsOf(session),
      ...details,
    })
  return {
    code: down.code,
    check: 'sessions',
    seen: down.seen,
    isSymptom: true,
    // A session with a known cause needs no other, unless its speaker runs with an older BGPPeer.
    stage: down === NO_CAUSE ? 'bgp-advertise' : 'configuration',
    anchor: GUIDE.bgp,
    service(subject) {
      const troubles = among(sessionsOfService(subject), (session, found) => ({
        node: session.node,
        what: `peer ${routerName(session)} is ${isStuck(session) ? 'stuck' : 'down'}`,
        ...found,
      }))
      return report(troubles, subject)
    },
    node: subject => among(sessionsOfNode(subject), each),
    peer: subject => among(sessionsOfPeer(subject), each),
  }
}

interface Trouble extends Details {
  readonly node: string
  readonly what: string
}

/** One failure if an address is left without a route. While other sessions carry it, a warning for each. */
function report(troubles: readonly Trouble[], subject: ServiceSubject): Finding[] {
  const [first, ...others] = troubles
  if (first === undefined) return []
  const sessions = sessionsOfService(subject)
  const lost = unrouted(subject).filter(prefix => sessions.length === 0 || sessions.some(one => takes(one, prefix)))
  const warningOf = ({ what, ...details }: Trouble) => warn(`on ${details.node}, ${what}`, details)
  if (lost.length === 0) return troubles.map(warningOf)
  const alike = new Set(troubles.filter(({ what }) => what === first.what).map(({ node }) => node))
  const which = lost.length === prefixesOf(subject).length ? '' : ` to ${lost.join(', ')}`
  const { node: _, what, ...details } = first
  return [
    fail(`on ${nodesIn(alike, subject)}, ${what}, and no router gets the route${which}`, {
      nodes: [...new Set(troubles.map(({ node }) => node))],
      evidence: others
        .filter(({ what, cause }) => what !== first.what || cause !== first.cause)
        .map(one => warningOf(one).summary),
      ...details,
    }),
  ]
}

function adviceOnNotSent({ prefix, isWebhookDown }: ReturnType<typeof notSentIn>, { peer, mode }: Session): string {
  const family = familyOf(prefix)
  if (mode !== 'frr-k8s')
    return (
      `see that the router has ${family} unicast enabled for the nodes, and that they have an ${family} address; ` +
      `metallbctl diagnose peer ${peer} shows the session`
    )
  return isWebhookDown
    ? 'see that Deployment frr-k8s-statuscleaner, which serves that webhook, has a replica and a ready Pod'
    : "see that the Pods of frr-k8s run, and read their log and the speaker's"
}

function nodesIn(nodes: ReadonlySet<string>, subject: ServiceSubject): string {
  if (nodes.size === 1) return [...nodes].join()
  return nodes.size === advertising(subject).length ? 'all announcing nodes' : counted(nodes.size, 'node')
}

/** A speaker lists no session with a peer that takes none of the Service's families. */
function lacksFamily({ verdict }: ServiceView): boolean {
  return verdict!.bgp.warnings.some(({ code }) => code === 'noPeerForFamily')
}

function prefixesOf(subject: ServiceSubject): string[] {
  return [...new Set(advertising(subject).flatMap(({ verdict }) => verdict!.bgp.prefixes))]
}

/** The prefixes of the families of which no router gets any route. */
function unrouted(subject: ServiceSubject): string[] {
  const prefixes = prefixesOf(subject)
  const sessions = sessionsOfService(subject).filter(session => !isDown(session))
  const missed = sessions.map(({ notSent, withheld = [] }) => [
    ...notSent.map(one => notSentIn(one).prefix),
    ...withheld.map(({ prefix }) => prefix),
  ])
  const sent = prefixes.filter(prefix => missed.some(some => !some.includes(prefix)))
  return prefixes.filter(prefix => !sent.some(other => familyOf(other) === familyOf(prefix)))
}

function familyOf(text: string): 'IPv4' | 'IPv6' {
  return text.includes(':') ? 'IPv6' : 'IPv4'
}

/** A peer gets only routes of the family of its address, unless it is dual-stack or has no address. */
function takes({ spec: { peerAddress, dualStackAddressFamily } }: Session, prefix: string): boolean {
  return peerAddress === undefined || dualStackAddressFamily === true || familyOf(peerAddress) === familyOf(prefix)
}

function whyNoPeer(node: string, { snapshot }: Cluster): Details {
  const { peers = [], nodes = [], bgpAdvertisements = [] } = snapshot
  const own = nodes.filter(({ metadata }) => metadata.name === node)
  const selecting = peers.filter(({ spec: { nodeSelectors = [] } = {} }) =>
    selects(nodeSelectors, own[0]?.metadata.labels),
  )
  if (snapshot.peers?.length === 0) return { cause: 'no BGPPeer exists', fix: 'create one for the router' }
  if (peers[0] !== undefined && selecting.length === 0) {
    const { metadata, spec } = peers[0]
    return {
      cause: `spec.nodeSelectors of BGPPeer ${metadata.name} ${wantedAndFound(spec!.nodeSelectors!, own)}`,
      fix: `if ${node} should have a session, correct its labels or the selector, or add a BGPPeer for it`,
    }
  }
  const names = selecting.map(({ metadata }) => metadata.name)
  const naming = bgpAdvertisements.find(
    ({ spec }) => spec?.peers?.length && !spec.peers.some(one => names.includes(one)),
  )
  if (naming === undefined || names.length === 0) return { fix: adviceAgainst('noMatchingPeer') }
  const [advertisement, named] = [`BGPAdvertisement ${naming.metadata.name}`, naming.spec!.peers!.join(', ')]
  return {
    cause: `spec.peers of ${advertisement} has ${named}, and the node's peers are ${names.join(', ')}`,
    fix: `correct spec.peers of ${advertisement}, which takes names of BGPPeers`,
  }
}

function notReported(session: Session): Finding[] {
  const { name, state } = session
  if (state === 'established' || isDown(session)) return []
  if (state === 'unknown') {
    return [
      unknown(`${name} belongs to frr-k8s, which does not report it`, {
        ...detailsOf(session),
        fix: `see that frr-k8s runs on ${session.node}, and read its log`,
      }),
    ]
  }
  const summary = `${name} was not established (${state}) when frr-k8s last looked, which may be two minutes ago`
  return [
    unknown(summary, {
      ...detailsOf(session),
      fix: 'run vtysh -c "show bgp summary" in the Pod of frr-k8s; unless you give --passive, diagnose tests it too',
    }),
  ]
}

/** The routes that the peer should get and does not, each with the reason. */
function missedBy(session: Session): string[] {
  return (session.neighbor?.routes ?? []).flatMap(({ prefix, notSent }) => (notSent ? `${prefix}: ${notSent}` : []))
}

function isPartlySent({ state, neighbor }: Session): boolean {
  return state === 'established' && neighbor!.prefixesSent < neighbor!.prefixesWanted
}

function partlySent(session: Session): Finding[] {
  if (!isPartlySent(session)) return []
  const { prefixesSent, prefixesWanted } = session.neighbor!
  return [
    warn(`${session.name} is up, but the peer gets ${prefixesSent} of ${counted(prefixesWanted, 'route')}`, {
      ...detailsOf(session),
      evidence: missedBy(session),
    }),
  ]
}

function working(session: Session): Finding[] {
  const { name, node, state, bfd = 'up', neighbor } = session
  if (state !== 'established' || isDown(session) || bfd !== 'up' || isPartlySent(session)) return []
  return [pass(`${name} is up, and the peer gets ${counted(neighbor!.prefixesSent, 'route')}`, { node })]
}
