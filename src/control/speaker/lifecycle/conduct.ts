/** What a state means for the announcements, and what it is called. */
import type { Reason } from '../../../core/reason.ts'
import type { Standing } from '../../../ports/index.ts'
import type { SpeakerStateName } from '../../../speaker-api/index.ts'
import { DURATIONS } from './durations.ts'
import type { Facts, State } from './state.ts'
import { isRejoining } from './step.ts'

export interface Conduct {
  readonly name: SpeakerStateName
  /** It announces nothing yet, because others are starting too. */
  readonly waitsForOthers: boolean
  readonly isColdStart: boolean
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
  waitsForOthers: false,
  isColdStart: false,
  pausedLinks: [],
  heldRoutes: 'none',
  staleness: undefined,
  standing: { held: false, stable: false, isolated: false, returning: false },
}

const API_SERVER_LOST: Reason = {
  code: 'apiServerLost',
  message: 'this speaker cannot reach the API server and may have missed a change',
}
const ADDRESS_LOST: Reason = {
  code: 'memberlistAddressLost',
  message: 'this speaker has lost its memberlist address and cannot reach the others',
}

export function conductOf(state: State, facts: Facts): Conduct {
  const { phase, holdDown } = state
  const staleness = stalenessOf(state, facts)
  return {
    name: nameOf(state, facts),
    waitsForOthers: phase.at === 'cold start',
    isColdStart: state.isColdStart,
    pausedLinks: [...state.paused.keys()],
    heldRoutes: heldRoutesOf(state, facts),
    staleness,
    standing: {
      // A node that still hears one in a minority would otherwise elect it. Older releases know no other word for this.
      held: holdDown.at === 'held' || (facts.joined && facts.isMinority),
      stable: holdDown.at === 'stable',
      isolated: staleness !== undefined,
      returning: state.returningUntilMs !== undefined,
    },
  }
}

function stalenessOf({ api }: State, { hasLostAddress }: Facts): Reason | undefined {
  if (hasLostAddress) return ADDRESS_LOST
  return api.at === 'lost' ? API_SERVER_LOST : undefined
}

function nameOf(state: State, facts: Facts): SpeakerStateName {
  if (state.phase.at === 'stopping') return 'Stopping'
  if (state.phase.at !== 'running') return 'Starting'
  if (facts.hasLostAddress) return 'Isolated(address)'
  if (isRejoining(state)) return 'Rejoining'
  if (state.contact.at === 'none' || facts.isMinority) return 'Isolated(peers)'
  if (state.api.at === 'lost') return 'Isolated(API)'
  return state.holdDown.at === 'held' ? 'Held' : 'Active'
}

/** Nothing is taken from a session that has lasted, since this may be the last node. */
function heldRoutesOf({ routers }: State, { failsCheck, reach, nowMs }: Facts): Conduct['heldRoutes'] {
  if (routers.at === 'connected') return 'none'
  // BGP may be up before this speaker has found the healthy nodes, to which it would leave the traffic.
  const searches = routers.at !== 'back' || nowMs - routers.sinceMs < DURATIONS.search
  if (failsCheck && reach !== 'most' && searches) return 'all'
  // With policy Local, a route for an endpoint that has gone meanwhile drops traffic.
  return routers.at === 'back' && routers.hasCaughtUp ? 'none' : 'local'
}
