/** Builds the layer 2 side of the speaker, with the rules that keep an address from having two owners. */

import type { ServiceResource } from '../../api/index.ts'
import type { VerdictSource } from '../../control/shared/node-verdict/index.ts'
import {
  ConflictWatch,
  Layer2Protocol,
  Yielding,
  Repetitions,
  ShortOutages,
  UnansweredAddresses,
} from '../../control/speaker/layer2/index.ts'
import type { Lifecycle } from '../../control/speaker/lifecycle/index.ts'
import { HangReturn, QuietTakeovers } from '../../control/speaker/layer2/clients/index.ts'
import { type Informer, isAlone, type Membership, type Task } from '../../ports/index.ts'
import type { ResponderClient } from '../../protocols/node-responder/index.ts'
import { readDuration } from './flags.ts'
import type { SpeakerPlatform } from './platform.ts'

interface Layer2Parts {
  readonly responder: ResponderClient
  readonly membership: Membership
  readonly verdicts: VerdictSource
  readonly services: Informer<ServiceResource>
  readonly excludes: (name: string) => boolean
  readonly lifecycle: Lifecycle
}

export function composeLayer2(
  { flags, informers: watches, recorder, metrics, clock, log }: SpeakerPlatform,
  { responder, membership, verdicts, services, excludes, lifecycle }: Layer2Parts,
): { layer2: Layer2Protocol; tasks: Task[]; release: Task } {
  const node = flags['node-name']
  const quietMs = readDuration(flags, 'quiet-takeover')
  const keepsConnections = flags['keep-connections-port'] !== 0
  // A move breaks no connections that are kept, so a node that returns then calls its clients back at once.
  const successorLimitMs = keepsConnections ? 0 : quietMs
  const takeovers = new QuietTakeovers({
    node,
    macsOf: previous => (flags['reply-with-previous-mac'] && membership.macsOf?.(previous)) || [],
    clock,
    metrics,
    log,
    verdicts,
    lifecycle,
    reclaims: quietMs > 0,
    successorLimitMs,
  })
  const hangReturn = new HangReturn({
    node,
    claims: responder,
    membership,
    lifecycle,
    limitMs: successorLimitMs,
    clock,
    log,
  })
  const yielding: Yielding = new Yielding({
    node,
    claims: responder,
    membership,
    watches,
    interfaces: responder,
    announces: ip => conflicts.announces(ip),
    lifecycle,
    clock,
    log,
  })
  const detectionMs = readDuration(flags, 'failure-detection-time')
  const shortOutages = new ShortOutages({ node, membership, lifecycle, detectionMs, recorder, clock, log })
  const layer2 = new Layer2Protocol({
    node,
    responder,
    interfaces: responder,
    excludes,
    takeovers,
    hangReturn,
    membership,
    yielding,
    lifecycle,
    shortOutages: keepsConnections ? undefined : shortOutages,
    unanswered: new UnansweredAddresses({
      lifecycle,
      watches,
      scans: responder,
      services,
      interfaces: responder,
      membership,
      clock,
      log,
    }),
  })
  const repetitions = new Repetitions({
    layer2,
    hangReturn,
    responder,
    membership,
    lifecycle,
    services,
    watches,
    clock,
  })
  const conflicts = new ConflictWatch({
    node,
    layer2,
    repetitions,
    hangReturn,
    membership,
    lifecycle,
    watches,
    claims: responder,
    services,
    recorder,
    metrics,
    clock,
    log,
  })
  const release: Task = {
    name: 'layer 2 release',
    start: () => {},
    // The next speaker of this node can start only after this one, so it does not wait for new owners in vain.
    stop: () => (isAlone(membership) ? undefined : layer2.releaseAddresses()),
    ready: () => true,
  }
  return { layer2, tasks: [hangReturn, repetitions, conflicts, yielding], release }
}
