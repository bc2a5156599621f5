/** What a state is called in `metallbctl explain`. */
import type { Reason } from '../../../../core/reasons/reason.ts'
import type { Role } from '../../announce/index.ts'
import { STANDBY, type State } from './state.ts'
import { WAITING_FOR_AGENT } from './transitions.ts'

/**
 * If the addresses of a Service differ, the one with a reason of its own counts. `hasCarrier` tells a link that has
 * returned from one that is down, where no answer is missed.
 */
export function roleOf(states: readonly State[], hasCarrier: (link: string) => boolean): Role {
  const state = states.find(({ reason }) => reason) ?? states[0] ?? STANDBY
  const { reason } = state
  if (state.at === 'standby') return { name: state.handover ? 'HandingOver' : 'Standby' }
  if (state.at !== 'answering') return { name: state.at === 'waiting' ? 'Waiting' : 'Yielded', reason }
  const paused = state.pausedOn.filter(hasCarrier)
  if (paused.length > 0) return { name: 'Paused', reason: state.wait ? WAITING_FOR_AGENT : catchesUp(paused) }
  if (state.previousOwners.length > 0) return { name: 'Interim', reason: answersFor(state.previousOwners) }
  return { name: state.because === 'retained' ? 'Retaining' : 'Owner', reason }
}

function catchesUp(links: readonly string[]): Reason {
  return { code: 'owner', message: `answers on ${links.join(', ')} when it has caught up with the other speakers` }
}

function answersFor(nodes: readonly string[]): Reason {
  return { code: 'owner', message: `answers while clients stay with node ${nodes.join(' or ')}, which still forwards` }
}
