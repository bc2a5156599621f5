/** Before a planned stop routers move traffic to other nodes while this one still forwards (RFC 8326 section 4.2). */
import { leastPreferred } from '../../../core/announcement/index.ts'
import { type Clock, sleep } from '../../../ports/index.ts'
import type { PeerSession } from './peer-session.ts'

type Leaving = Pick<PeerSession, 'peer' | 'status' | 'bgp' | 'announce'>

/**
 * Resolves after the grace period, or at once if there is no peer to inform. Peers that keep our routes over a restart
 * are not informed.
 */
export async function withGracefulShutdown(sessions: Iterable<Leaving>, clock: Clock, graceMs: number): Promise<void> {
  const informed = [...sessions].filter(
    ({ peer, status }) => status.state === 'established' && !peer.gracefulRestart && status.advertised > 0,
  )
  if (informed.length === 0) return
  for (const peer of informed)
    peer.announce(
      [...peer.bgp.desiredRoutes()].map(route => ({ ...route, attributes: leastPreferred(route.attributes) })),
    )
  await sleep(clock, graceMs)
}
