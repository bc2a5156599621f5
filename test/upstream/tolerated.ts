/** Where ours is known to be worse than upstream. The report shows these differences, and the test passes. */
import type { EventName } from './events.ts'
import { backendPolicyOf, type Difference, type EventResult, type Service } from './results.ts'

const MAX_EXTRA_BOOT_SECONDS = 5
/** These last longer than `--endpoint-removal-delay`, so they count as a death. */
const LONG_SILENCES: readonly EventName[] = ['long-pause', 'cut', 'cannot-send', 'cannot-receive']

export function isTolerated(result: EventResult, service: Service, difference: Difference): boolean {
  const event = result.event as EventName
  const { figure, extraSeconds = Infinity } = difference
  // Node.js needs more CPU time to start than Go, and a booting node has none to spare.
  if (event === 'power-loss-all') return result.cluster === 'one-node' && extraSeconds <= MAX_EXTRA_BOOT_SECONDS
  const isBoundToPod = figure === 'UDP flows' || figure === 'affinities' || figure === 'sessions'
  return isBoundToPod && losesPod(event, service)
}

/** High availability gives up the silent node's Pod, for which upstream waits until Kubernetes does. */
function losesPod(event: EventName, service: Service): boolean {
  return service.installation === 'ha' && backendPolicyOf(service) === 'Cluster' && LONG_SILENCES.includes(event)
}
