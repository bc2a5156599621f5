/** BGP routers and the sessions with them, as the speakers describe them. */

import { stateWord } from '../../control/speaker/bgp/index.ts'
import type { NeighborState } from '../../speaker-api/index.ts'
import type { Cluster } from '../source/index.ts'
import { byNumber } from './nodes.ts'

/** A BGPPeer. */
export interface RouterRow {
  readonly id: string
  readonly address: string
  readonly asn: string
}

export interface SessionRow {
  readonly id: string
  readonly node: string
  /** The name of the BGPPeer. */
  readonly router: string
  readonly address: string
  readonly state: 'up' | 'down' | 'unknown'
  /** As `metallbctl show bgp` prints it. */
  readonly word: string
  readonly sent: number
  readonly wanted: number
  /** When it came up or was closed last, in milliseconds since 1970. */
  readonly since?: number
  /** Why it was closed last, or why there is none. */
  readonly why?: string
}

/** The sessions of one node, or why they are not known. */
export interface RouterSessions {
  readonly node: string
  readonly neighbors: readonly NeighborState[] | Error
  /** When the speaker answered, in milliseconds since 1970. */
  readonly at: number
}

export function routerRows({ snapshot: { peers = [] } }: Cluster): RouterRow[] {
  return peers
    .map(({ metadata, spec }) => ({
      id: metadata.name,
      address: spec?.peerAddress ?? spec?.interface ?? '',
      asn: String(spec?.peerASN ?? spec?.dynamicASN ?? ''),
    }))
    .sort((a, b) => byNumber(a.id, b.id))
}

export function silentIn(sessions: readonly RouterSessions[]): string[] {
  return sessions.flatMap(({ node, neighbors }) => (neighbors instanceof Error ? `${node}: ${neighbors.message}` : []))
}

export function sessionRows(sessions: readonly RouterSessions[]): SessionRow[] {
  return sessions
    .flatMap(({ node, neighbors, at }) =>
      neighbors instanceof Error ? [] : neighbors.map(one => rowOf(node, one, at)),
    )
    .sort((a, b) => byNumber(a.id, b.id))
}

function rowOf(node: string, one: NeighborState, at: number): SessionRow {
  const { name, address, port, vrf = '', state, upMs, lastClose, missing, prefixesSent, prefixesWanted } = one
  const isUp = state === 'established'
  const ago = isUp ? upMs : lastClose?.agoMs
  const why = isUp ? lastClose?.reason : (missing ?? lastClose?.reason)
  return {
    id: [node, name, address, port, vrf].join(' '),
    node,
    router: name,
    address,
    state: isUp ? 'up' : state === 'unknown' ? 'unknown' : 'down',
    word: stateWord(state),
    sent: prefixesSent,
    wanted: prefixesWanted,
    ...(ago !== undefined && { since: toSeconds(at - ago) }),
    ...(why !== undefined && { why }),
  }
}

/** An answer takes a moment, so two of them differ by some milliseconds about the same event. */
function toSeconds(ms: number): number {
  return Math.round(ms / 2000) * 2000
}
