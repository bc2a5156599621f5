/** Whether BGP routers get the Service's routes. */
import type { ServiceView, SessionView } from '../../speaker-api/index.ts'
import { BFD_ADVICE } from './advice.ts'
import { type Check, checksOf } from './check.ts'
import { type Facts, HIDDEN, isHiddenFrom } from './facts.ts'

const { pass, warn, fail, unknown, skipped } = checksOf('bgp-advertise')

const fixOf = (peer = 'NAME') =>
  `metallbctl diagnose peer ${peer} shows the session; compare AS numbers, password, port and TTL security with the router`

export function checkBgp(facts: Facts): Check[] {
  const { explained, answers } = facts
  const { views, silent } = answers
  const announcing = new Set([
    ...(explained?.bgp.nodes ?? []).filter(({ announces }) => announces).map(({ node }) => node),
    ...views.filter(({ verdict }) => verdict?.bgp.announces).map(({ node }) => node),
  ])
  if (announcing.size === 0)
    return [
      isHiddenFrom(facts) ? unknown('sessions', HIDDEN) : skipped('sessions', 'no node announces the Service by BGP'),
    ]
  const asked = views.filter(({ node }) => announcing.has(node))
  if (asked.length === 0) {
    const why =
      silent.length > 0 ? 'no announcing speaker could be asked' : 'only running speakers know their BGP sessions'
    return [(silent.length > 0 ? unknown : skipped)('sessions', why)]
  }
  const problems = asked.flatMap(view => problemsOf(view))
  const advertising = asked.filter(view => view.sessions.some(session => whyNot(session, view) === undefined))
  if (problems.length === 0)
    return [pass('sessions', `${advertising.length} nodes advertise it to their BGP peers`), ...asked.flatMap(checkBfd)]
  if (advertising.length === 0) {
    const [first, ...others] = problems.map(({ node, text }) => `${node}: ${text}`)
    const summary = `no router gets the route: ${first}`
    return [
      fail('sessions', { summary, ...(others.length > 0 && { evidence: others }), fix: fixOf(problems[0]?.peer) }),
    ]
  }
  return problems.map(({ node, text, peer }) =>
    warn('sessions', { node, summary: `on ${node}, ${text}`, fix: fixOf(peer) }),
  )
}

/** BGP comes up without BFD too, but then the router notices a dead node only after the hold time. */
function checkBfd({ node, sessions }: ServiceView): Check[] {
  return sessions
    .filter(({ state, bfd = 'up' }) => state === 'established' && bfd !== 'up')
    .map(({ peer, bfd }) =>
      warn('bfd', {
        node,
        summary: `on ${node}, the session with peer ${peer} is up, but BFD is ${bfd}`,
        fix: BFD_ADVICE,
      }),
    )
}

function problemsOf(view: ServiceView): { node: string; text: string; peer?: string }[] {
  const { node, sessions } = view
  if (sessions.length === 0) return [{ node, text: 'there is no BGPPeer for this node' }]
  return sessions.flatMap(session => {
    const text = whyNot(session, view)
    return text === undefined ? [] : { node, text, peer: session.peer }
  })
}

/** Why the peer does not get every prefix; undefined if it does. */
function whyNot({ peer, state, why, notSent }: SessionView, { verdict }: ServiceView): string | undefined {
  if (state !== 'established' && state !== 'unknown')
    return `the session with peer ${peer} is ${state}${why === undefined ? '' : `: ${why}`}`
  if (notSent.length === 0) return undefined
  const all = notSent.length >= (verdict?.bgp.prefixes.length ?? 0) ? '' : 'a part of the routes: '
  return `peer ${peer} does not get ${all || 'the route: '}${notSent.join('; ')}`
}
