/** Problems of BGP sessions that are up, and do not carry a route. */

import { counted } from '../../../../core/text/words.ts'
import { type UnsentRoute, unsentRoutes } from '../../../../speaker-api/index.ts'
import { adviceOnUnsentFamily } from '../../causes/advice.ts'
import { shortReason } from '../../causes/daemon-errors.ts'
import { whyWithheld } from '../../causes/frr-faults.ts'
import { familyOf, isPartlySent, report, takes } from '../../causes/routes.ts'
import { detailsOf, isDown, routerName, type Session, sessionsOf, sessionsOfService } from '../../causes/sessions.ts'
import { type Finding, warn } from '../../finding.ts'
import { failedWebhookIn } from '../../foreign/error-chains.ts'
import { defineProblems } from '../../problem.ts'

export const UNSENT_ROUTES = defineProblems([
  {
    code: 'routeNotSent',
    check: 'sessions',
    seen: 'a session is up, and the speaker says why a route is not sent in it',
    unless: 'the route is of the family that the peer does not take',
    isSymptom: true,
    service(subject) {
      const troubles = sessionsOfService(subject).flatMap(session => {
        const routes = unsentRoutes(session).filter(({ prefix }) => takes(session, prefix))
        if (isDown(session) || routes[0] === undefined) return []
        return {
          node: session.node,
          what: `peer ${routerName(session)} does not get ${routes.map(({ prefix }) => prefix).join(', ')}`,
          cause: [...new Set(routes.map(({ reason }) => shortReason(reason)))].join('; '),
          fix: adviceOnNotSent(routes[0], session),
        }
      })
      return report(troubles, subject)
    },
    node: subject => sessionsOf(subject).flatMap(partlySent),
    peer: subject => sessionsOf(subject).flatMap(partlySent),
  },
  {
    code: 'frrWithholdsRoute',
    check: 'sessions',
    seen: 'a session is up, and FRR does not advertise a route that the speaker has given to it',
    unless: 'the speaker knows why the route is not sent',
    isSymptom: true,
    service(subject) {
      const troubles = sessionsOfService(subject).flatMap(session =>
        (session.withheld ?? [])
          .filter(({ prefix }) => takes(session, prefix) && !unsentRoutes(session).some(one => one.prefix === prefix))
          .map(route => ({
            node: session.node,
            what: `peer ${routerName(session)} does not get ${route.prefix}`,
            ...whyWithheld(route, session),
          })),
      )
      return report(troubles, subject)
    },
  },
])

function adviceOnNotSent({ prefix, reason }: UnsentRoute, { peer, mode }: Session): string {
  if (mode !== 'frr-k8s') return adviceOnUnsentFamily(familyOf(prefix), peer)
  return failedWebhookIn(reason.cause ?? reason.message)
    ? 'see that Deployment frr-k8s-statuscleaner, which serves that webhook, has a replica and a ready Pod'
    : "see that the Pods of frr-k8s run, and read their log and the speaker's"
}

/** The routes that the peer should get and does not, each with the reason. */
function missedBy(session: Session): string[] {
  return (session.neighbor?.routes ?? []).flatMap(({ prefix, notSent }) => (notSent ? `${prefix}: ${notSent}` : []))
}

function partlySent(session: Session): Finding | [] {
  if (!isPartlySent(session)) return []
  const { prefixesSent, prefixesWanted } = session.neighbor!
  return warn(`${session.name} is up, but the peer gets ${prefixesSent} of ${counted(prefixesWanted, 'route')}`, {
    ...detailsOf(session),
    evidence: missedBy(session),
  })
}
