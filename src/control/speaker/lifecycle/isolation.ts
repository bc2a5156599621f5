/** Whether this node is cut off, and from what. All other code only observes, or reads the result. */
import type { Minority } from '../../../core/announcement/index.ts'
import type { Reason } from '../../../core/reasons/reason.ts'
import { DURATIONS } from './durations.ts'
import type { Facts, Losses, State } from './state.ts'

export interface Isolation {
  /** It has lost all other speakers, which take its addresses if they are alive. */
  readonly fromPeers: boolean
  /** With `--require-majority` it reaches too few, and announces nothing by layer 2. */
  readonly fromMajority: Minority | undefined
  readonly fromApi: boolean
  /** It has lost its memberlist address. Its view of the other speakers is frozen meanwhile. */
  readonly fromAddress: boolean
}

export function isolationOf({ api }: State, facts: Facts): Isolation {
  return {
    fromPeers: facts.reach === 'none',
    // Before the first join no other speaker is known.
    fromMajority: facts.joined ? facts.minority : undefined,
    fromApi: api.at === 'lost',
    fromAddress: facts.hasLostAddress,
  }
}

/** A link without carrier cuts the node off only if it also misses speakers. If not, another link still works. */
export function isolatesLink({ reach, hasUnconfirmedLoss }: Facts, { carrier }: Facts['links'][number]): boolean {
  return !carrier && (reach !== 'most' || hasUnconfirmedLoss)
}

/**
 * Tells a partition from failures of other nodes. If most speakers vanish at once, this node is probably the one that
 * is cut off. Those that vanished earlier, a few at a time, have really failed and are left out of that count.
 */
export function nextLosses({ losses }: State, { missed, reached, nowMs }: Facts): Losses {
  const hasSettled = !losses.isMinority && nowMs - losses.sinceMs >= DURATIONS.oneLoss
  const earlier = Math.min(missed, hasSettled ? losses.missed : losses.earlier)
  const sinceMs = missed === losses.missed ? losses.sinceMs : nowMs
  return { missed, sinceMs, earlier, isMinority: missed - earlier > reached + 1 }
}

/** Losing all BGP sessions shows a fault of this node only if it misses speakers too. If not, the routers failed. */
export function isolatesRouters({ reach, hasLostRouters }: Facts): boolean {
  return hasLostRouters && reach !== 'most'
}

const API_SERVER_LOST: Reason = {
  code: 'apiServerLost',
  message: 'this speaker cannot reach the API server and may have missed a change',
}
const ADDRESS_LOST: Reason = {
  code: 'memberlistAddressLost',
  message: 'this speaker has lost its memberlist address and cannot reach the others',
}

export function stalenessOf({ fromAddress, fromApi }: Isolation): Reason | undefined {
  if (fromAddress) return ADDRESS_LOST
  return fromApi ? API_SERVER_LOST : undefined
}
