/** The state of a speaker for `metallbctl show` and `explain`, served with authorization by the metrics server. */

import type { HttpHandler } from '../../adapters/http/index.ts'
import type { ConfigLoader } from '../../control/shared/config/index.ts'
import type { SpeakerController } from '../../control/speaker/announce/index.ts'
import { type BgpProtocol, type Connections, correctionsOf, negotiatedTimers } from '../../control/speaker/bgp/index.ts'
import type { FrrK8sDaemon } from '../../control/speaker/frr-k8s/index.ts'
import type { Learned, ServiceView, SpeakerState } from '../../speaker-api/index.ts'
import type { MembershipTroubles } from './membership.ts'

export interface StateSources {
  readonly node: string
  readonly announcing: Pick<SpeakerController, 'view' | 'verdict'>
  readonly config: Pick<ConfigLoader, 'status' | 'generations'>
  readonly bgp: Pick<BgpProtocol, 'state' | 'views'>
  readonly troubles: () => MembershipTroubles
  readonly learned: () => Learned
  /** In frr-k8s mode. */
  readonly frrK8s?: Pick<FrrK8sDaemon, 'awaitReports'>
  readonly connections: Connections
}

/**
 * With `?service=NAMESPACE/NAME` the answer has the decision about that Service instead of all BGP sessions.
 * `generations=true` adds the objects in force. `refresh=true` lets frr-k8s look at its sessions first.
 */
export function stateRoute(sources: StateSources): HttpHandler {
  const { node, announcing, config, bgp, frrK8s } = sources
  return async ({ searchParams: query }) => {
    const isCurrent = frrK8s === undefined || (query.get('refresh') === 'true' && (await frrK8s.awaitReports()))
    const dated = <Session extends object>(session: Session) => (isCurrent ? session : { ...session, mayBeOld: true })
    const service = query.get('service')
    const neighbors = bgp.state({ withRoutes: service === null })
    const corrections = correctionsOf(neighbors, sources.connections)
    const generations = query.get('generations') === 'true' ? config.generations() : undefined
    const common = {
      node,
      speaker: announcing.view(),
      configuration: { ...config.status(), ...(generations && { generations: Object.fromEntries(generations) }) },
      learned: sources.learned(),
      ...sources.troubles(),
    }
    if (service === null) {
      const corrected = neighbors.map(one => {
        const { why, ...correction } = corrections.get(one.address) ?? {}
        return { ...one, ...correction, ...(why && { missing: why }) }
      })
      return json({ ...common, bgp: { neighbors: corrected.map(dated) } })
    }
    const { verdict, sessions } = serviceView(service, sources)
    const corrected = sessions.map(one => ({ ...one, ...corrections.get(one.address ?? '') }))
    return json({ ...common, verdict, sessions: corrected.map(dated), timers: negotiatedTimers(neighbors) })
  }
}

function json(state: SpeakerState | ServiceView) {
  return { status: 200, body: `${JSON.stringify(state)}\n`, type: 'application/json' }
}

function serviceView(key: string, { announcing, bgp }: StateSources): Pick<ServiceView, 'verdict' | 'sessions'> {
  const verdict = announcing.verdict(key)
  if (verdict === undefined) return { sessions: [] }
  const { peers, prefixes } = verdict.bgp
  return { verdict, sessions: peers.flatMap(peer => bgp.views(peer, prefixes)) }
}
