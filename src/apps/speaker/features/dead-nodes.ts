/** Builds the speaker's part of the controller's `--fast-endpoint-removal`. */
import { NodeReporter } from '../../../control/shared/dead-nodes/index.ts'
import type { SpeakerContext, SpeakerFeature } from './feature.ts'

/** A report that takes longer would arrive stale, and would delay its own withdrawal. */
const WRITE_MS = 2500

export function deadNodes(context: SpeakerContext): SpeakerFeature {
  const { node, kube, caches, membership, namespace, clock, log } = context
  const reporter = new NodeReporter({
    node,
    namespace,
    membership,
    nodes: context.retainedNodes,
    ownState: caches.ownState,
    controllerState: caches.controllerState,
    kube: kube.within(WRITE_MS),
    verdicts: context.verdicts,
    clock,
    log,
  })
  // It stops late, because it may wait for a write.
  return { tasks: { beforeBgp: [reporter] } }
}
