/** The two kinds of status objects and their content. */
import { NOT_SENT_ANNOTATION, type NotSent, serviceBGPStatuses, serviceL2Statuses } from '../../../api/index.ts'
import type { StatusKind } from './controller.ts'

/** What this node announces by layer 2 (`Layer2Protocol`). */
export interface Layer2Announcements {
  /** Names of the interfaces, sorted. Undefined if the Service is not announced. */
  announcedOn(service: string): readonly string[] | 'all' | undefined
  isTemporaryOwner(service: string): boolean
  onChange(listener: (service: string) => void): () => void
}

/** ServiceL2Status, with the interfaces that exist on this node, sorted. */
export function layer2Status(announcements: Layer2Announcements): StatusKind<{ interfaces: object[] | null }> {
  return {
    type: serviceL2Statuses,
    generateName: 'l2-',
    controller: 'Layer2StatusReconciler',
    noun: 'layer 2 status',
    exclusive: true,
    isInterimOwner: service => announcements.isTemporaryOwner(service),
    stateOf: service => {
      const interfaces = announcements.announcedOn(service)
      if (interfaces === undefined) return undefined
      return { interfaces: interfaces === 'all' ? null : interfaces.map(name => ({ name })) }
    },
    onChange: listener => announcements.onChange(listener),
  }
}

/** The peers to which this node announces by BGP (`BgpProtocol`). */
export interface BgpAnnouncements {
  /** Names of BGPPeers, sorted. Empty if the Service is not announced to any peer. */
  peersOf(service: string): readonly string[]
  notSent(service: string): readonly NotSent[]
  onChange(listener: (service: string) => void): () => void
}

/** ServiceBGPStatus. It shows the desired peers, whether or not their sessions are up. */
export function bgpStatus(announcements: BgpAnnouncements): StatusKind<{ peers: readonly string[] }> {
  return {
    type: serviceBGPStatuses,
    generateName: 'bgp-',
    controller: 'BGPStatusReconciler',
    noun: 'BGP status',
    exclusive: false,
    annotationsOf: service => {
      const notSent = announcements.notSent(service)
      return notSent.length === 0 ? undefined : { [NOT_SENT_ANNOTATION]: JSON.stringify(notSent) }
    },
    stateOf: service => {
      const peers = announcements.peersOf(service)
      return peers.length === 0 ? undefined : { peers }
    },
    onChange: listener => announcements.onChange(listener),
  }
}
