/** What the kernel has counted as dropped during a trace, of any traffic. */
import { groupBy } from '../../../core/collections/group-by.ts'
import type { KernelDrops, Queue, Tracing } from '../../../ports/index.ts'
import type { TraceAnswer } from '../../../speaker-api/index.ts'

export interface Counters {
  readonly queues: readonly Queue[]
  readonly drops: KernelDrops
}

export function countersOf(tracing: Pick<Tracing, 'queues' | 'drops'>): Counters {
  return { queues: tracing.queues(), drops: tracing.drops() }
}

export function lossesSince(
  before: Counters,
  tracing: Pick<Tracing, 'queues' | 'drops'>,
  nameOf: (interfaceIndex: number) => string,
): Pick<TraceAnswer, 'counted'> {
  const { queues, drops } = countersOf(tracing)
  // A card has one queue of a kind for each of its rings.
  const [earlier, now] = [before.queues, queues].map(all => groupBy(all, one => `${one.interfaceIndex} ${one.kind}`))
  const sumOf = (all: readonly Queue[] = []) => all.reduce((sum, { held }) => sum + held, 0)
  const ofQueues = [...now!].map(([key, all]) => ({
    by: 'qdisc' as const,
    interface: nameOf(all[0].interfaceIndex),
    kind: all[0].kind,
    count: sumOf(all) - sumOf(earlier!.get(key)),
  }))
  const others = (Object.keys(drops) as (keyof KernelDrops)[]).map(by => ({ by, count: drops[by] - before.drops[by] }))
  return { counted: [...ofQueues, ...others].filter(({ count }) => count > 0) }
}
