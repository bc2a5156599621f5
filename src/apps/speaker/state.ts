/** The state of a speaker for `metallbctl show` and `explain`, served with authorization by the metrics server. */

import type { HttpHandler } from '../../adapters/http/index.ts'
import type { ConfigLoader } from '../../control/shared/config/index.ts'
import type { SpeakerController } from '../../control/speaker/announce/index.ts'
import type { BgpProtocol } from '../../control/speaker/bgp/index.ts'
import type { NeighborState, ServiceView, SpeakerState } from '../../speaker-api/index.ts'

export interface StateSources {
  readonly node: string
  readonly announcing: Pick<SpeakerController, 'view' | 'verdict'>
  readonly config: Pick<ConfigLoader, 'status'>
  readonly bgp: Pick<BgpProtocol, 'state' | 'view'>
}

/** With `?service=NAMESPACE/NAME` the answer has the decision about that Service instead of all BGP sessions. */
export function stateRoute(sources: StateSources): HttpHandler {
  const { node, announcing, config, bgp } = sources
  return url => {
    const service = url.searchParams.get('service')
    const common = { node, speaker: announcing.view(), configuration: config.status() }
    const state: SpeakerState | ServiceView =
      service === null
        ? { ...common, bgp: { neighbors: bgp.state().map(withFormerName) } }
        : { ...common, ...serviceView(service, sources) }
    return { status: 200, body: `${JSON.stringify(state)}\n`, type: 'application/json' }
  }
}

/** Scripts and earlier releases of metallbctl read `prefixesTold`. */
function withFormerName(neighbor: NeighborState) {
  return { ...neighbor, prefixesTold: neighbor.prefixesSent }
}

function serviceView(key: string, { announcing, bgp }: StateSources): Pick<ServiceView, 'verdict' | 'sessions'> {
  const verdict = announcing.verdict(key)
  if (verdict === undefined) return { sessions: [] }
  const { peers, prefixes } = verdict.bgp
  return { verdict, sessions: peers.map(peer => bgp.view(peer, prefixes)) }
}
