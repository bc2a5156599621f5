/** Problems of BGP sessions that are down, a row for each cause. */

import { stateWord } from '../../../../control/speaker/bgp/index.ts'
import { report } from '../../causes/routes.ts'
import { CAUSES, type Down, downFor, NO_CAUSE } from '../../causes/session-causes.ts'
import { detailsOf, isDown, isStuck, routerName, type Session, sessionsOf } from '../../causes/sessions.ts'
import { type Details, fail, quoted } from '../../finding.ts'
import { defineProblems, type Problem } from '../../problem.ts'

export const SESSIONS_DOWN = defineProblems([...Object.values(CAUSES), NO_CAUSE].map(down => sessionProblem(down)))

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
    service(subject) {
      const troubles = among(sessionsOf(subject), (session, found) => ({
        node: session.node,
        what: `peer ${routerName(session)} is ${isStuck(session) ? 'stuck' : 'down'}`,
        ...found,
      }))
      return report(troubles, subject)
    },
    node: subject => among(sessionsOf(subject), each),
    peer: subject => among(sessionsOf(subject), each),
  }
}
