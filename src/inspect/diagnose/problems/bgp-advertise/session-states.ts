/** BGP sessions without a known fault: they work, or their state is unknown. */

import { counted } from '../../../../core/text/words.ts'
import { isPartlySent } from '../../causes/routes.ts'
import { advertising, detailsOf, isDown, type Session, sessionsOf } from '../../causes/sessions.ts'
import { announcersIn, decisionsOf, noAnnouncer, notQueried, remedyOf } from '../../facts.ts'
import { type Finding, pass, unknown } from '../../finding.ts'
import { defineProblems } from '../../problem.ts'

export const SESSION_STATES = defineProblems([
  {
    code: 'sessionNotReported',
    check: 'sessions',
    seen: 'frr-k8s does not report a session, or its report may be two minutes old',
    isSymptom: true,
    service: subject => sessionsOf(subject).flatMap(notReported),
    node: subject => sessionsOf(subject).flatMap(notReported),
    peer: subject => sessionsOf(subject).flatMap(notReported),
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
        : notQueried(subject, 'only running speakers know their BGP sessions')
    },
  },
  {
    check: 'session',
    node: subject => sessionsOf(subject).flatMap(working),
    peer: subject => [
      ...sessionsOf(subject).flatMap(working),
      ...subject.nodes.flatMap(({ node, neighbors }) =>
        neighbors instanceof Error
          ? unknown(`the speaker on ${node} cannot be queried`, {
              cause: neighbors.message,
              node,
              ...remedyOf(neighbors),
            })
          : [],
      ),
      ...(subject.nodes.length === 0 ? [unknown('no running speaker is known that could be queried')] : []),
    ],
  },
])

function notReported(session: Session): Finding | [] {
  const { name, state } = session
  if (state === 'established' || isDown(session)) return []
  if (state === 'unknown') {
    return unknown(`${name} belongs to frr-k8s, which does not report it`, {
      ...detailsOf(session),
      fix: `see that frr-k8s runs on ${session.node}, and read its log`,
    })
  }
  const summary = `${name} was not established (${state}) when frr-k8s last looked, which may be two minutes ago`
  return unknown(summary, {
    ...detailsOf(session),
    fix: 'run vtysh -c "show bgp summary" in the Pod of frr-k8s; unless you give --passive, diagnose tests it too',
  })
}

function working(session: Session): Finding[] {
  const { name, node, state, bfd = 'up', neighbor } = session
  if (state !== 'established' || isDown(session) || bfd !== 'up' || isPartlySent(session)) return []
  return [pass(`${name} is up, and the peer is sent ${counted(neighbor!.prefixesSent, 'route')}`, { node })]
}
