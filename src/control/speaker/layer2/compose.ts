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
import type { LinkOptions } from './local-links.ts'
import { Ownership, type OwnershipOptions } from './ownership/index.ts'
import { PendingGratuitous } from './pending-gratuitous.ts'
import { Layer2Protocol } from './protocol.ts'

export interface Layer2SideOptions extends LinkOptions, Pick<OwnershipOptions, 'agent'> {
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
  const gratuitous = new PendingGratuitous(responder, membership)
  const ownership = new Ownership({
    ...options,
    gratuitous,
    scans: responder,
    previousOwnersOf: services => clients.previousOwnersOf(services),
  })
  const clients: ClientTracker = new ClientTracker({
    ...options,
    responder: {
      onClaim: listener => responder.onClaim(listener),
      onPreviousOwnerLost: listener => responder.onPreviousOwnerLost(listener),
      reannounce: address => ownership.sendTo(address, { kind: 'announce again' }),
      repeat: addresses => gratuitous.repeat(addresses),
    },
    announcedServices: () => layer2.announcedServices(),
    addressesOf: service => layer2.addressesOf(service),
    // A move breaks no connections that are kept, so a node that returns then calls its clients back.
    successorLimitMs: keepsConnections ? 0 : quietMs,
  })
  const parts = { ...options, clients, ownership, gratuitous }
  const macsOf = (node: string) => (repliesWithPreviousMac && membership.macsOf?.(node)) || []
  const layer2 = new Layer2Protocol({ ...parts, elections: new ElectionEvents({ ...parts, macsOf }) })
  const conflicts = new ConflictWatch({ ...parts, claims: responder, layer2 })
  const release: Task = {
    name: 'layer 2 release',
    start: () => {},
    // The next speaker of this node can start only after this one, so it does not wait for new owners in vain.
    stop: () => (isAlone(membership) ? undefined : layer2.releaseAddresses()),
  }
  return { layer2, tasks: [clients, conflicts, ownership], release }
}
