/** Counts the BGPPeers. One that selects no node has no session, and so appears in no other metric. */
import { SPEAKER_METRICS } from '../../../ports/index.ts'
import type { SpeakerContext, SpeakerFeature } from './feature.ts'

export function peerCount({ metrics }: SpeakerContext): SpeakerFeature {
  const gauge = metrics.gauge(SPEAKER_METRICS.bgpPeers)
  return {
    filterConfig: next => config => {
      gauge.set(config.bgp?.peers.length ?? 0, { selected: 'true' })
      gauge.set(config.bgp?.otherPeers?.length ?? 0, { selected: 'false' })
      return next(config)
    },
  }
}
