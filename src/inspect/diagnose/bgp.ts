/** Whether BGP sessions are up, and routers get the routes. */
import { stateWord } from '../../control/speaker/bgp/index.ts'
import { counted, times } from '../../core/words.ts'
import type { NeighborState, ServiceView, SessionCause, SessionView } from '../../speaker-api/index.ts'
import { adviceAgainst } from './advice.ts'
import { type Finding, fail, orElse, pass, skipped, unknown, warn } from './check.ts'
import { announcersIn, decisionsOf, noAnnouncer, type PhaseChecks } from './facts.ts'

export const bgpChecks: PhaseChecks = {
  service(subject) {
    const { views, silent } = subject.answers
    // A speaker may announce by an older configuration than that of the cluster.
    const asked = views.filter(({ verdict }) => verdict?.bgp.announces)
    if (asked.length > 0) return checkRoutes(asked)
    if (announcersIn(decisionsOf(subject, 'bgp')).length === 0) return noAnnouncer('sessions', subject, ' by BGP')
    return silent.length > 0
      ? unknown('sessions', 'no announcing speaker could be asked')
      : skipped('sessions', 'only running speakers know their BGP sessions')
  },

  node: ({ name, state }) =>
    (state instanceof Error ? [] : (state?.bgp.neighbors ?? [])).map(one => checkSession(name, one)),

  peer({ name, nodes }) {
    const found = nodes.flatMap(({ node, neighbors }) =>
      neighbors instanceof Error
        ? unknown('session', `the speaker on ${node} cannot be asked: ${neighbors.message}`, { node })
        : neighbors.filter(one => one.name === name).map(one => checkSession(node, one)),
    )
    const fix = 'see whether spec.nodeSelectors of the BGPPeer selects a node'
    return orElse(found, fail('session', 'no node has a session with it', { fix }))
  },
}

const BFD_ADVICE = 'enable BFD on the router, and let UDP 3784 and 3785 pass, over several hops 4784'

const SESSION_ADVICE: Readonly<Record<SessionCause, (place: string) => string>> = {
  connectionRefused: place => `let the router listen on ${place}, and configure this node as its neighbor`,
  badPeerAs: () => 'compare spec.peerASN and spec.myASN of the BGPPeer with the router',
  configurationRefused: () => 'correct what FRR refuses, in the BGPPeer or in what you add to its configuration',
  notStarted: () => 'correct the BGPPeer, or the interface that it names: the node does not try to connect',
}

/** Undefined if the speaker knows no cause, or sends one of a later release. */
function adviceOn(cause: SessionCause | undefined, place: string): string | undefined {
  return cause && Object.hasOwn(SESSION_ADVICE, cause) ? SESSION_ADVICE[cause](place) : undefined
}

function checkRoutes(asked: readonly ServiceView[]): Finding[] {
  const problems = asked.flatMap(problemsOf)
  const [first, ...others] = problems
  if (first === undefined) {
    const summary =
      asked.length === 1
        ? '1 node advertises it to its BGP peers'
        : `${asked.length} nodes advertise it to their BGP peers`
    return [pass('sessions', summary), ...asked.flatMap(checkBfd)]
  }
  if (asked.some(view => view.sessions.some(session => whyNot(session, view) === undefined)))
    return problems.map(({ node, text, fix }) => warn('sessions', `on ${node}, ${text}`, { node, fix }))
  const evidence = others.map(({ node, text }) => `${node}: ${text}`)
  return [fail('sessions', `no router gets the route: ${first.node}: ${first.text}`, { evidence, fix: first.fix })]
}

/** BGP comes up without BFD too, but then the router notices a dead node only after the hold time. */
function checkBfd({ node, sessions }: ServiceView): Finding[] {
  return sessions
    .filter(({ state, bfd = 'up' }) => state === 'established' && bfd !== 'up')
    .map(({ peer, bfd }) =>
      warn('bfd', `on ${node}, the session with peer ${peer} is up, but BFD is ${bfd}`, { node, fix: BFD_ADVICE }),
    )
}

function problemsOf(view: ServiceView): { node: string; text: string; fix: string }[] {
  const { node, sessions } = view
  if (sessions.length === 0)
    return [{ node, text: 'there is no BGPPeer for this node', fix: adviceAgainst('noMatchingPeer') }]
  return sessions.flatMap(session => {
    const text = whyNot(session, view)
    const advice =
      adviceOn(session.cause, "the BGPPeer's address and port") ??
      'compare AS numbers, password, port and TTL security with the router'
    return text ? { node, text, fix: `metallbctl diagnose peer ${session.peer} shows the session; ${advice}` } : []
  })
}

/** Why the peer does not get every prefix; undefined if it does. */
function whyNot({ peer, state, why, notSent }: SessionView, { verdict }: ServiceView): string | undefined {
  if (state !== 'established' && state !== 'unknown')
    return `the session with peer ${peer} is ${state}${why === undefined ? '' : `: ${why}`}`
  if (notSent.length === 0) return undefined
  const what = notSent.length < verdict!.bgp.prefixes.length ? 'a part of the routes' : 'the route'
  return `peer ${peer} does not get ${what}: ${notSent.join('; ')}`
}

function checkSession(node: string, one: NeighborState): Finding {
  const { name, address, port, state, missing, lastClose, prefixesSent, prefixesWanted, bfd, routes } = one
  const who = `${node}: the session with ${name} (${address} port ${port})`
  const details = { node, evidence: evidenceOf(one) }
  if (state === 'unknown') return unknown('session', `${who} belongs to frr-k8s, which does not report it`, details)
  if (state !== 'established') {
    const why = missing ?? lastClose?.reason
    const fix = adviceOn(one.cause, `${address} port ${port}`) ?? adviceOnSilence(one)
    return fail('session', `${who} is ${stateWord(state)}${why === undefined ? '' : `: ${why}`}`, { ...details, fix })
  }
  if (bfd !== undefined && bfd.state !== 'up')
    return warn('session', `${who} is up, but BFD is ${bfd.state}`, { ...details, fix: BFD_ADVICE })
  if (prefixesSent < prefixesWanted)
    return warn('session', `${who} is up, but the peer gets ${prefixesSent} of ${counted(prefixesWanted, 'route')}`, {
      node,
      evidence: routes.flatMap(({ prefix, notSent }) => (notSent ? `${prefix}: ${notSent}` : [])),
    })
  return pass('session', `${who} is up, and the peer gets ${counted(prefixesSent, 'route')}`, { node })
}

function evidenceOf({ localAsn, remoteAs, config, establishedCount, lastClose }: NeighborState): string[] {
  const signed = config.signed === undefined ? 'no password' : `signed by ${config.signed}`
  return [
    `AS ${localAsn} here, AS ${remoteAs} there, ${signed}, ${times(establishedCount, 'established')}`,
    ...(lastClose ? [`last closed ${Math.round(lastClose.agoMs / 1000)} s ago: ${lastClose.reason}`] : []),
  ]
}

/** A wrong password looks like a filtered port, because the router drops segments with a missing or wrong signature. */
function adviceOnSilence({ address, port, config: { signed } }: NeighborState): string {
  const password = signed === undefined ? 'the router wants a password' : 'the password is the same on the router'
  return `see whether TCP port ${port} of ${address} is reachable, and whether ${password}`
}
