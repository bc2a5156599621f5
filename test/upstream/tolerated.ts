/** Where ours is known to be worse than upstream. The report shows these differences, and the test passes. */
import type { Difference, EventResult, Service } from './results.ts'

const MAX_EXTRA_BOOT_SECONDS = 5
const SHORT_SILENCES = ['link-flap', 'long-link-flap', 'pauses']

export function isTolerated(
  { cluster, event }: EventResult,
  { installation, protocol }: Service,
  { figure, extraSeconds = Infinity }: Difference,
): boolean {
  // No other node can tell a flap or a pause from a crash. So a failover that is faster than upstream's also
  // happens in flaps that upstream sits out, and only the privileged node agent can keep their connections.
  if (SHORT_SILENCES.includes(event)) return installation === 'default' && protocol === 'layer2' && figure === 'reset'
  // Node.js needs more CPU time to start than Go, and a booting node has none to spare.
  if (event === 'power-loss-all') return cluster === 'one-node' && extraSeconds <= MAX_EXTRA_BOOT_SECONDS
  return false
}
