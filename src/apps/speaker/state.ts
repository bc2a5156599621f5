/** The state of a speaker for `metallbctl show` and `explain`, served with authorization by the metrics server. */
import type { HttpHandler } from '../../adapters/http/index.ts'
import type { ConfigLoader, ConfigStatus } from '../../control/shared/config/index.ts'
import type { SpeakerController, SpeakerView } from '../../control/speaker/announce/index.ts'
import type { BgpProtocol, NeighborState } from '../../control/speaker/bgp/index.ts'
import type { ServiceView } from '../../control/speaker/service-view.ts'

export const STATE_PATH = '/debug/v1/state'

export interface SpeakerSessions {
  readonly node: string
  readonly bgp: { readonly neighbors: readonly NeighborState[] }
}

/** The answer without a query. */
export interface SpeakerState extends SpeakerSessions {
  readonly speaker: SpeakerView
  readonly configuration: ConfigStatus
}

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
        ? { ...common, bgp: { neighbors: bgp.state() } }
        : { ...common, ...serviceView(service, sources) }
    return { status: 200, body: `${JSON.stringify(state)}\n`, type: 'application/json' }
  }
}

function serviceView(key: string, { announcing, bgp }: StateSources): Pick<ServiceView, 'verdict' | 'sessions'> {
  const verdict = announcing.verdict(key)
  if (verdict === undefined) return { sessions: [] }
  const { peers, prefixes } = verdict.bgp
  return { verdict, sessions: peers.map(peer => bgp.view(peer, prefixes)) }
}
