/** Where ours is known to be worse than upstream. The report shows these differences, and the test passes. */
import { runsInUpstreamsPods } from './clusters.ts'
import type { EventName } from './events.ts'
import { backendPolicyOf, type Difference, type EventResult, type Service } from './results.ts'

const MAX_EXTRA_BOOT_SECONDS = 5
/** Silences of one node that upstream can sit out. */
const SHORT_SILENCES: readonly EventName[] = [
  'link-flap',
  'long-link-flap',
  'pause',
  'pause-reused-ports',
  'long-pause',
  'filtered-pause',
  'half-deaf-pause',
]
/** The same on each node in turn. */
const PAUSES_OF_ALL: readonly EventName[] = ['pauses', 'pauses-after-cut']
/** These last longer than `--endpoint-removal-delay`, so they count as a death. */
const LONG_SILENCES: readonly EventName[] = ['long-pause', 'cut', 'cannot-send', 'cannot-receive']

export function isTolerated(result: EventResult, service: Service, difference: Difference): boolean {
  const event = result.event as EventName
  const { figure, extraSeconds = Infinity } = difference
  // Node.js needs more CPU time to start than Go, and a booting node has none to spare.
  if (event === 'power-loss-all') return result.cluster === 'one-node' && extraSeconds <= MAX_EXTRA_BOOT_SECONDS
  // These speakers wait as long as upstream's.
  if (runsInUpstreamsPods(result.cluster, service.installation)) return false
  // Only the privileged node agent can keep the connections of an address that moves.
  if (figure === 'reset') return service.installation === 'default' && movesEarly(event, service)
  // On a reused port, such a connection stalls instead.
  if (figure === 'hung' && event === 'pause-reused-ports')
    return service.installation === 'default' && movesEarly(event, service)
  // What binds a client to a Pod is known only to the node that the address leaves.
  if (figure === 'UDP flows' || figure === 'affinities') return movesEarly(event, service) || losesPod(event, service)
  return figure === 'sessions' && losesPod(event, service)
}

/** No other node can tell a flap or a pause from a crash. So the faster failover moves what upstream leaves alone. */
function movesEarly(event: EventName, { protocol, isOnOtherNode }: Service): boolean {
  if (protocol !== 'layer2') return false
  return PAUSES_OF_ALL.includes(event) || (SHORT_SILENCES.includes(event) && !isOnOtherNode)
}

/** High availability gives up the silent node's Pod, for which upstream waits until Kubernetes does. */
function losesPod(event: EventName, service: Service): boolean {
  return service.installation === 'ha' && backendPolicyOf(service) === 'Cluster' && LONG_SILENCES.includes(event)
}
