/**
 * A node needs seconds to show that it hangs. With `--failure-detection-time` the probes begin at the first silence of
 * its speaker, so that the two times do not add up. Those who watch the node afterwards share these probes.
 */

import { Subscriptions } from '../../../core/collections/listeners.ts'
import type { Clock, FailureDetector, Members, Timer } from '../../../ports/index.ts'
import type { VerdictSource } from './node-verdicts.ts'

/** If more nodes are silent at once, this one is probably cut off. */
const MAX_NODES = 8
/** Within this time after a speaker is lost, all who need the verdict on its node have begun to watch. */
const LINGER_MS = 2000

/** Returns a function that ends it. */
export function watchOverdueNodes(
  membership: Members & FailureDetector,
  verdicts: VerdictSource,
  clock: Clock,
): () => void {
  const watches = new Map<string, { readonly end: () => void; timer?: Timer }>()

  function begin(node: string): void {
    if (watches.has(node) || watches.size >= MAX_NODES) return
    const end = verdicts.watch(node, () => {
      if (membership.livenessOf(node) === 'alive') forget(node)
    })
    watches.set(node, { end })
  }

  function forget(node: string): void {
    watches.get(node)?.end()
    watches.get(node)?.timer?.cancel()
    watches.delete(node)
  }

  const subscriptions = new Subscriptions()
  subscriptions.add(
    membership.onOverdue?.(begin),
    membership.subscribe(({ kind, node }) => {
      const watch = watches.get(node)
      if (watch !== undefined && kind === 'NodeLeave') watch.timer ??= clock.after(LINGER_MS, () => forget(node))
    }),
  )
  return () => {
    subscriptions.end()
    for (const node of watches.keys()) forget(node)
  }
}
