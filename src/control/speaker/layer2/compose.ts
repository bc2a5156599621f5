/** Connects the parts of layer 2, for the daemon and for its tests. */
import type { ServiceResource } from '../../../api/index.ts'
import {
  type AddressClaims,
  type AddressScans,
  type Clock,
  type EventRecorder,
  type GratuitousRepetitions,
  type Informer,
  isAlone,
  type Layer2Responder,
  type Logger,
  type Membership,
  type Metrics,
  type Task,
  type Watches,
} from '../../../ports/index.ts'
import type { VerdictSource } from '../../shared/node-verdict/index.ts'
import type { Lifecycle, PauseDetector } from '../lifecycle/index.ts'
import { ClientTracker, ElectionEvents } from './clients/index.ts'
import { ConflictWatch } from './conflicts.ts'
import { type HandoverOptions, Handovers } from './handovers.ts'
import type { LinkOptions } from './local-links.ts'
import { PendingGratuitous } from './pending-gratuitous.ts'
import { Layer2Protocol } from './protocol.ts'
import { UnansweredAddresses } from './unanswered.ts'
import { Yielding } from './yielding.ts'

export interface Layer2SideOptions extends LinkOptions, Pick<HandoverOptions, 'updateAgentRules'> {
  readonly node: string
  readonly responder: Layer2Responder & AddressClaims & AddressScans & GratuitousRepetitions
  readonly membership: Membership
  readonly lifecycle: Pick<Lifecycle, 'conduct' | 'subscribe' | 'send' | 'onAnnounceAgain'>
  readonly pauses: PauseDetector
  readonly verdicts: VerdictSource
  readonly services: Informer<ServiceResource>
  readonly watches: Watches
  /** `--quiet-takeover`. */
  readonly quietMs: number
  readonly keepsConnections: boolean
  readonly repliesWithPreviousMac: boolean
  readonly recorder: EventRecorder
  readonly metrics: Metrics
  readonly clock: Clock
  readonly log: Logger
}

export interface Layer2Side {
  readonly layer2: Layer2Protocol
  readonly tasks: readonly Task[]
  /** Its stop is the first step of a planned stop. */
  readonly release: Task
}

export function composeLayer2(options: Layer2SideOptions): Layer2Side {
  const { responder, membership, quietMs, keepsConnections, repliesWithPreviousMac } = options
  responder.onLinkScanned(({ interface: name, result }) => {
    const addresses = result.filter(macs => macs?.length === 0).length
    const msg = 'the link is back: announcing the service IPs that no other node has taken'
    if (addresses > 0) options.log.info({ event: 'linkResumed', interface: name, addresses, msg })
  })
  const gratuitous = new PendingGratuitous(responder, membership)
  const handovers = new Handovers({ ...options, gratuitous })
  const clients: ClientTracker = new ClientTracker({
    ...options,
    responder: {
      onClaim: listener => responder.onClaim(listener),
      onPreviousOwnerLost: listener => responder.onPreviousOwnerLost(listener),
      reannounce: address => handovers.reannounce(address),
      repeat: addresses => gratuitous.repeat(addresses),
    },
    announcedServices: () => layer2.announcedServices(),
    addressesOf: service => layer2.addressesOf(service),
    // A move breaks no connections that are kept, so a node that returns then calls its clients back.
    successorLimitMs: keepsConnections ? 0 : quietMs,
  })
  const parts = { ...options, clients, claims: responder, scans: responder }
  const macsOf = (node: string) => (repliesWithPreviousMac && membership.macsOf?.(node)) || []
  const yielding: Yielding = new Yielding({ ...parts, announcedForMs: ip => conflicts.announcedForMs(ip) })
  const layer2 = new Layer2Protocol({
    ...parts,
    yielding,
    gratuitous,
    elections: new ElectionEvents({ ...parts, macsOf }),
    handovers,
    unanswered: new UnansweredAddresses(parts),
  })
  const conflicts = new ConflictWatch({ ...parts, layer2 })
  const release: Task = {
    name: 'layer 2 release',
    start: () => {},
    // The next speaker of this node can start only after this one, so it does not wait for new owners in vain.
    stop: () => (isAlone(membership) ? undefined : layer2.releaseAddresses()),
  }
  return { layer2, tasks: [clients, conflicts, yielding, handovers], release }
}
