/** The routes of a Service that established sessions cannot carry, as when the router lacks their address family. */
import { type NotSent, type ServiceResource, services } from '../../../api/index.ts'
import type { ServiceRoute } from '../../../core/announcement/index.ts'
import { groupBy } from '../../../core/collections/group-by.ts'
import { bgpPeerOf, type Peer } from '../../../core/config/index.ts'
import { FAMILY_NAMES, type Family } from '../../../core/ip/index.ts'
import { LastingProblems } from '../../../core/reasons/lasting-problems.ts'
import { type EventRecorder, eventTarget, type Informer } from '../../../ports/index.ts'
import type { BgpBackend } from './backend.ts'
import { goesTo } from './rib.ts'

/** A BGPPeer that is configured to get a Service's routes of one family. */
export interface Recipient {
  readonly peer: string
  readonly family: Family
  /** Why it gets none of them. Undefined if it does, and while its session is down. */
  readonly reason: string | undefined
}

export function recipientsOf(
  routes: readonly ServiceRoute[],
  sessions: readonly Peer[],
  backend: BgpBackend,
): Recipient[] {
  const all = sessions.flatMap(({ name }) =>
    routes
      .filter(route => goesTo(route, name) && backend.takes(name, route.prefix))
      .map(({ prefix }) => ({
        peer: bgpPeerOf(name),
        family: prefix.family,
        reason: backend.whyNotSent?.(name, prefix),
      })),
  )
  // A BGPPeer may have several sessions, and an address several routes. One that is sent suffices.
  const groups = groupBy(all, ({ peer, family }) => `${peer} ${family}`)
  return [...groups.values()].map(group => group.find(one => !isNotSent(one)) ?? group[0])
}

export function isNotSent(recipient: Recipient): recipient is NotSent {
  return recipient.reason !== undefined
}

interface WarningOptions {
  readonly node: string
  readonly bgp: {
    recipientsOf(service: string): readonly Recipient[]
    onChange(listener: (service: string) => void): () => void
  }
  readonly serviceCache: Pick<Informer<ServiceResource>, 'get'>
  readonly recorder: EventRecorder
}

/**
 * Writes a Warning on a Service when no router of this node can be sent its route. A session that is down has one event
 * on its BGPPeer instead of one on each of thousands of Services.
 */
export function warnOfUnsentRoutes({ node, bgp, serviceCache, recorder }: WarningOptions): void {
  const reported = new LastingProblems()
  bgp.onChange(key => {
    const messages = [...groupBy(bgp.recipientsOf(key), ({ family }) => family).values()]
      .filter(recipients => recipients.every(isNotSent))
      .map(
        ([{ peer, family, reason }]) =>
          `node "${node}" sends the ${FAMILY_NAMES[family]} route to no router: BGPPeer ${peer}: ${reason}`,
      )
    for (const message of reported.update(key, messages)) {
      const [namespace, name] = key.split('/') as [string, string]
      const service = serviceCache.get({ namespace, name })
      if (service) recorder.event(eventTarget(services, service.metadata), 'Warning', 'routeNotSent', message)
    }
  })
}
