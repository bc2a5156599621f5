/** The state of a speaker for `metallbctl show` and `explain`, served with authorization by the metrics server. */

import type { HttpHandler } from '../../adapters/http/index.ts'
import type { Connection } from '../../adapters/kube/index.ts'
import type { ConfigLoader } from '../../control/shared/config/index.ts'
import type { SpeakerController } from '../../control/speaker/announce/index.ts'
import type { BgpProtocol } from '../../control/speaker/bgp/index.ts'
import type { FrrK8sDaemon } from '../../control/speaker/frr-k8s/index.ts'
import { parseAddress } from '../../core/ip/index.ts'
import type { RouterWatch } from '../../ports/index.ts'
import type { Contact, NeighborState, RefusedPacket, ServiceView, SpeakerState } from '../../speaker-api/index.ts'

export interface StateSources {
  readonly node: string
  readonly announcing: Pick<SpeakerController, 'view' | 'verdict'>
  readonly config: Pick<ConfigLoader, 'status' | 'generations'>
  readonly bgp: Pick<BgpProtocol, 'state' | 'views'>
  readonly refusedPackets: () => readonly RefusedPacket[]
  /** In frr-k8s mode. */
  readonly frrK8s?: Pick<FrrK8sDaemon, 'awaitReports'>
  readonly routerWatch?: Pick<RouterWatch, 'isConnected'>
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
    const ended = endedUnreported(sources)
    const generations = query.get('generations') === 'true' ? config.generations() : undefined
    const refusedPackets = sources.refusedPackets()
    const common = {
      node,
      speaker: announcing.view(),
      configuration: { ...config.status(), ...(generations && { generations: Object.fromEntries(generations) }) },
      ...(refusedPackets.length > 0 && { refusedPackets }),
    }
    const service = query.get('service')
    if (service === null) {
      const neighbors = bgp
        .state()
        .map(one => (ended.has(one.address) ? { ...one, state: 'idle', missing: ENDED, prefixesSent: 0 } : dated(one)))
      return json({ ...common, bgp: { neighbors: neighbors.map(withFormerName) } })
    }
    const { verdict, sessions: reported } = serviceView(service, sources)
    const sessions = reported.map(one =>
      ended.has(one.address ?? '') ? { ...one, state: 'idle', why: ENDED } : dated(one),
    )
    return json({ ...common, verdict, sessions })
  }
}

const ENDED = 'the node has no TCP connection to the router, although frr-k8s still reports the session as established'

/** The routers whose sessions have ended since frr-k8s last reported them. The kernel's table of sockets is current. */
function endedUnreported({ frrK8s, routerWatch, bgp }: StateSources): Set<string> {
  if (frrK8s === undefined || routerWatch === undefined) return new Set()
  const hasEnded = ({ state, address, port }: NeighborState) => {
    const router = parseAddress(address)
    return state === 'established' && router !== undefined && !routerWatch.isConnected(router, port)
  }
  return new Set(
    bgp
      .state()
      .filter(hasEnded)
      .map(({ address }) => address),
  )
}

/** Without the API server nobody can be authorized, so this is served at the probe port, which is on loopback. */
export function contactRoute(connection: Pick<Connection, 'refusedCertificate'>) {
  return () => json({ refusedCertificate: connection.refusedCertificate })
}

function json(state: SpeakerState | ServiceView | Contact) {
  return { status: 200, body: `${JSON.stringify(state)}\n`, type: 'application/json' }
}

/** Scripts and earlier releases of metallbctl read `prefixesTold`. */
function withFormerName(neighbor: NeighborState) {
  return { ...neighbor, prefixesTold: neighbor.prefixesSent }
}

function serviceView(key: string, { announcing, bgp }: StateSources): Pick<ServiceView, 'verdict' | 'sessions'> {
  const verdict = announcing.verdict(key)
  if (verdict === undefined) return { sessions: [] }
  const { peers, prefixes } = verdict.bgp
  return { verdict, sessions: peers.flatMap(peer => bgp.views(peer, prefixes)) }
}
