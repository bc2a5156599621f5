/** Builds the speaker's part of the controller's `--fast-endpoint-removal`. */
import { systemStreams } from '../../adapters/system/tcp.ts'
import { configurationStates, nodes } from '../../api/index.ts'
import { NodeReporter } from '../../control/shared/dead-nodes/index.ts'
import type { Membership, Task } from '../../ports/index.ts'
import type { Platform } from '../daemon.ts'
import { keepOf } from './caches.ts'
import type { SpeakerFlags } from './flags.ts'

/** A report that takes longer would arrive stale, and would delay its own withdrawal. */
const WRITE_MS = 2500

export function composeNodeReporter(platform: Platform<SpeakerFlags>, membership: Membership): Task {
  const { flags, kube, informers, namespace, clock, log } = platform
  return new NodeReporter({
    node: flags['node-name'],
    namespace,
    membership,
    nodes: informers.of(nodes, { project: keepOf.node }),
    states: informers.of(configurationStates),
    kube: kube.within(WRITE_MS),
    streams: systemStreams,
    clock,
    log,
  })
}
