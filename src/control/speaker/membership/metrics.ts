import type { Subscribe } from '../../../core/collections/listeners.ts'
import { atNextEvent, type Clock, type Metrics, SPEAKER_METRICS, type Task, type Timer } from '../../../ports/index.ts'
import type { MemberlistMembership } from './memberlist.ts'

/** Exports the state of memberlist as metrics. */
export function memberlistMetricsTask(
  memberlist: Pick<MemberlistMembership, 'present' | 'health'>,
  metrics: Metrics,
  clock: Clock,
  onScrape?: Subscribe,
): Task {
  const byState = metrics.gauge(SPEAKER_METRICS.members)
  const health = metrics.gauge(SPEAKER_METRICS.healthScore)
  let timer: Timer | undefined

  const show = (): void => {
    const members = [...memberlist.present().values()]
    const suspect = members.filter(member => member.suspect).length
    byState.set(members.length - suspect, { state: 'alive' })
    byState.set(suspect, { state: 'suspect' })
    health.set(memberlist.health)
    timer = atNextEvent(onScrape, clock, show)
  }

  return { name: 'memberlist metrics', start: show, stop: () => timer?.cancel() }
}
