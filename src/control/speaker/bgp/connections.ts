/** Checks established sessions against the kernel's table of TCP connections, which is always current. */
import { parseAddress } from '../../../core/ip/index.ts'
import type { RouterWatch } from '../../../ports/index.ts'
import type { NeighborState, SessionView } from '../../../speaker-api/index.ts'

export type Connections = Pick<RouterWatch, 'isConnected' | 'isUnacknowledged'>
export type Correction = Partial<Pick<SessionView, 'state' | 'why' | 'cause'>>

const ENDED: Correction = {
  state: 'idle',
  why: 'the node has no TCP connection to the router, although frr-k8s still reports the session as established',
}

/** By the router's address, for the sessions that are not what their state says. */
export function correctionsOf(neighbors: readonly NeighborState[], connections: Connections): Map<string, Correction> {
  const corrections = new Map<string, Correction>()
  for (const { state, address, port, by } of neighbors) {
    const router = parseAddress(address)
    if (state !== 'established' || router === undefined) continue
    if (by === 'frr-k8s' && !connections.isConnected(router, port)) corrections.set(address, ENDED)
    else if (connections.isUnacknowledged(router, port)) corrections.set(address, { cause: 'unacknowledged' })
  }
  return corrections
}
