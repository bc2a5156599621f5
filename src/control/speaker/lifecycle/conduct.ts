/** What a state means for the announcements, and what it is called. */
import type { Reason } from '../../../core/reasons/reason.ts'
import type { Standing } from '../../../ports/index.ts'
import type { SpeakerStateName } from '../../../speaker-api/index.ts'
import { DURATIONS } from './durations.ts'
import { type Isolation, isolationOf, stalenessOf } from './isolation.ts'
import type { Facts, State } from './state.ts'
import { isRejoining } from './step.ts'

export interface Conduct extends Pick<State, 'isColdStart' | 'verifiedMs'> {
  readonly name: SpeakerStateName
  readonly isolation: Isolation
  /** The node has lost its link, or most speakers at once. They probably still have the addresses that it takes. */
  readonly isCutOff: boolean
  /** The speaker announces nothing yet, because others are starting too. */
  readonly waitsForOthers: boolean
  /** The speaker's watches have not caught up. */
  readonly isBehind: boolean
  /** The speaker has lacked the API server for long while most others had it, so they are preferred. */
  readonly isOutdated: boolean
  /**
   * The speaker may take addresses that nobody answers for: its watches are behind, and it is otherwise healthy.
   * A node that the others do not hear gets no answer for any address, so their silence tells it nothing.
   */
  readonly mayTakeUnanswered: boolean
  /**
   * Whether the others agree with it about its addresses. `sure`: it reaches most of them, and its watches are current.
   * `changing`: it starts, stops, returns or lacks its address.
   */
  readonly certainty: 'sure' | 'unsure' | 'changing'
  /** Interfaces on which nothing is announced for now. */
  readonly pausedLinks: readonly string[]
  /** Which BGP routes are held back. */
  readonly heldRoutes: 'none' | 'local' | 'all'
  /** Why it decides on stale information, and so leaves contested addresses to others. */
  readonly staleness: Reason | undefined
  readonly standing: Standing
}

export const STARTING: Conduct = {
  name: 'Starting',
  isCutOff: false,
  waitsForOthers: false,
  isolation: { fromPeers: false, fromMajority: undefined, fromApi: false, fromAddress: false },
  isColdStart: false,
  verifiedMs: -Infinity,
  isBehind: false,
  isOutdated: false,
  mayTakeUnanswered: false,
  certainty: 'changing',
  pausedLinks: [],
  heldRoutes: 'none',
  staleness: undefined,
  standing: { held: false, stable: false, isolated: false, returning: false },
}

export function conductOf(state: State, facts: Facts): Conduct {
  const { phase, holdDown } = state
  const isolation = isolationOf(state, facts)
  const staleness = stalenessOf(isolation)
  const name = nameOf(state, isolation)
  const isBehind = state.api.at !== 'current'
  return {
    name,
    isolation,
    isCutOff: facts.hasLostCarrier || state.losses.isMinority,
    waitsForOthers: phase.at === 'cold start',
    isColdStart: state.isColdStart,
    verifiedMs: state.verifiedMs,
    isBehind,
    isOutdated: state.freshness.isOutdated,
    mayTakeUnanswered: isBehind && !facts.isUnheard && (name === 'Active' || name === 'Isolated(API)'),
    certainty: certaintyOf(state, name),
    pausedLinks: [...state.paused.keys()],
    heldRoutes: heldRoutesOf(state, facts),
    staleness,
    standing: {
      // A node in a minority announces nothing, so a speaker that still hears it must not elect it. The word `held`
      // has that effect.
      held: holdDown.at === 'held' || isolation.fromMajority !== undefined,
      stable: holdDown.at === 'stable',
      isolated: staleness !== undefined,
      returning: state.returningUntilMs !== undefined,
    },
  }
}

function nameOf(state: State, isolation: Isolation): SpeakerStateName {
  if (state.phase.at === 'stopping') return 'Stopping'
  if (state.phase.at !== 'running') return 'Starting'
  if (isolation.fromAddress) return 'Isolated(address)'
  if (isRejoining(state)) return 'Rejoining'
  if (isolation.fromPeers || isolation.fromMajority) return 'Isolated(peers)'
  if (isolation.fromApi) return 'Isolated(API)'
  return state.holdDown.at === 'held' ? 'Held' : 'Active'
}

function certaintyOf({ contact, api }: State, name: SpeakerStateName): Conduct['certainty'] {
  if (name === 'Isolated(peers)' || name === 'Isolated(API)') return 'unsure'
  if (name !== 'Active' && name !== 'Held') return 'changing'
  return contact.at === 'connected' && api.at === 'current' ? 'sure' : 'unsure'
}

/**
 * Routes are held back only after all BGP sessions were down. A session that has stayed up keeps its routes, because
 * this may be the last node that works.
 */
function heldRoutesOf({ routers }: State, { failsCheck, reach, nowMs }: Facts): Conduct['heldRoutes'] {
  if (routers.at === 'connected') return 'none'
  // BGP may be up before this speaker has found the healthy nodes, to which it would leave the traffic.
  const searches = routers.at !== 'back' || nowMs - routers.sinceMs < DURATIONS.search
  if (failsCheck && reach !== 'most' && searches) return 'all'
  // With policy Local, a route for an endpoint that has gone meanwhile drops traffic.
  return routers.at === 'back' && routers.hasCaughtUp ? 'none' : 'local'
}
