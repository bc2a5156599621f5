/** How long routers keep the routes of a dead node. No option of `highAvailability` shortens that. */
import { DEFAULT_HOLD_MS, RESTART_SECONDS } from '../../control/speaker/bgp/index.ts'
import { groupBy } from '../../core/collections/sets.ts'
import { bgpPeerOf, type ConfiguredPeer } from '../../core/config/index.ts'
import { shortList } from '../../core/text/words.ts'
import type { SessionTimers } from '../../speaker-api/index.ts'
import { bgpModeOf, parsedConfig } from '../source/index.ts'
import type { Observed } from './observed.ts'
import type { SessionRow } from './routers.ts'

const FRR_DEFAULT_HOLD_MS = 180_000
const ADVISED_HOLD_MS = 9000

/** What is known about the established sessions of one BGPPeer. */
interface Peering {
  readonly peer: ConfiguredPeer
  readonly sessions: readonly SessionRow[]
  /** From the few speakers that were queried. */
  readonly timers: readonly SessionTimers[]
  readonly defaultHoldMs: number
}

interface Retention {
  readonly duration: string
  readonly remedies: readonly string[]
}

/** One sentence for all routers with the same timers. A router without an established session has no routes. */
export function deadNodeRoutes({ cluster, answers }: Observed, rows: readonly SessionRow[]): string[] {
  const parsed = parsedConfig(cluster.snapshot)
  if ('problems' in parsed) return []
  const established = groupBy(
    rows.filter(({ state }) => state === 'up'),
    ({ router }) => bgpPeerOf(router),
  )
  const negotiated = groupBy(answers?.views.flatMap(({ timers = [] }) => timers) ?? [], ({ peer }) => bgpPeerOf(peer))
  const defaultHoldMs = bgpModeOf(cluster.pods) === 'native' ? DEFAULT_HOLD_MS : FRR_DEFAULT_HOLD_MS
  const peers = (parsed.config.bgp?.peers ?? []).filter(({ name }) => established.has(name))
  const byText = groupBy(peers, peer =>
    retentionText({
      peer,
      sessions: established.get(peer.name)!,
      timers: negotiated.get(peer.name) ?? [],
      defaultHoldMs,
    }),
  )
  return Array.from(byText, ([text, group]) => {
    const names = shortList(group.map(({ name }) => name))
    const one = names === 'router' ? 'the router' : `router ${names}`
    return `${group.length === 1 ? `${one} keeps` : `routers ${names} keep`} a dead node's routes ${text}`
  })
}

function retentionText(peering: Peering): string {
  const detection = peering.sessions.every(({ isBfdUp }) => isBfdUp) ? byBfd(peering) : byHoldTime(peering)
  const { duration, remedies } = withGracefulRestart(detection, peering.peer)
  return remedies.length === 0 ? duration : `${duration}; to shorten that, ${remedies.join(' or ')}`
}

function byBfd({ timers }: Peering): Retention {
  const times = timers.flatMap(({ bfdMs }) => bfdMs ?? [])
  const duration = times.length === 0 ? 'until BFD notices' : `for up to ${Math.max(...times) / 1000} s (BFD)`
  return { duration, remedies: [] }
}

/** The lower offer becomes the hold time, so ours is a bound. 0 turns the timer off (RFC 4271 section 4.2). */
function byHoldTime({ peer, sessions, timers, defaultHoldMs }: Peering): Retention {
  const negotiated = timers.flatMap(({ holdMs }) => holdMs ?? [])
  const times = negotiated.length > 0 ? negotiated : [peer.holdMs ?? defaultHoldMs]
  const source = negotiated.length > 0 ? 'negotiated' : peer.holdMs === undefined ? 'default' : 'configured'
  const isOff = times.includes(0)
  const holdMs = Math.max(...times)
  const withoutBfd = new Set(sessions.flatMap(({ node, isBfdUp }) => (isBfdUp ? [] : node)))
  const bfd = peer.bfdProfile ? `BFD is not up on ${shortList([...withoutBfd])}` : 'no BFD'
  return {
    duration: isOff
      ? `without a limit (${source} hold time of 0, ${bfd})`
      : `for up to ${holdMs / 1000} s (${source} hold time, ${bfd})`,
    remedies: [
      ...(isOff || holdMs > ADVISED_HOLD_MS ? [`set holdTime: ${ADVISED_HOLD_MS / 1000}s`] : []),
      peer.bfdProfile ? 'enable BFD on the router' : 'use BFD',
    ],
  }
}

/** Routers differ in whether they take a silent node for a restarting one, and the session does not show it. */
function withGracefulRestart(detection: Retention, peer: ConfiguredPeer): Retention {
  if (!peer.gracefulRestart) return detection
  const seconds = RESTART_SECONDS + (peer.longLivedStaleSeconds ?? 0)
  return {
    duration: `${detection.duration}, and graceful restart can add ${seconds} s or more`,
    remedies: [...detection.remedies, 'turn off enableGracefulRestart'],
  }
}
