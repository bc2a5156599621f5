/** Replays a history: the state after each event, and at short intervals between events. */
import { ActiveFaults } from '../faults/kinds.ts'
import { type Event, type History, hasHeartbeats, type Path } from './history.ts'
import { AT_START, type NodeState, nextNodeState } from './node-state.ts'

const STEP_MS = 200

type ByName<T> = Readonly<Record<string, T>>

export interface Moment {
  readonly at: number
  /** A clock that stands still during stalls. Bounds are measured with it. */
  readonly clockMs: number
  readonly isStalled: boolean
  /** The nodes that the others may miss because of a stall. */
  readonly lateNodes: readonly string[]
  readonly event?: Event
  readonly faults: ActiveFaults
  readonly nodes: ByName<NodeState>
  /** By address. */
  readonly announcers: ByName<readonly string[]>
  readonly connects: ByName<boolean>
  readonly paths: ByName<readonly Path[]>
  /** By Service. */
  readonly endpoints: ByName<readonly string[]>
  readonly assigned: ByName<readonly string[]>
}

export function momentsOf(history: History): Moment[] {
  const stalls = history.events.filter(event => event.kind === 'stall')
  const moments: Moment[] = []
  let last: Moment = {
    at: history.events[0]!.at,
    clockMs: 0,
    isStalled: false,
    lateNodes: [],
    faults: new ActiveFaults(),
    nodes: Object.fromEntries(history.options.nodes.map(node => [node, AT_START])),
    announcers: {},
    connects: {},
    paths: {},
    endpoints: {},
    assigned: {},
  }
  const advance = (at: number, event?: Event) => {
    const current = stalls.filter(stall => at > stall.at - stall.ms && at <= stall.at)
    const isStalled = current.length > 0
    const lateNodes = current.flatMap(({ delaysHeartbeats, node }) => {
      if (node === undefined) return delaysHeartbeats ? history.options.nodes : []
      // Without heartbeats the others go by memberlist, which runs in the main thread.
      return delaysHeartbeats || !hasHeartbeats(history) ? node : []
    })
    const clockMs = last.clockMs + (isStalled ? 0 : at - last.at)
    const next = { ...last, at, clockMs, isStalled, lateNodes, event, ...changesBy(event, last) }
    last = {
      ...next,
      nodes: Object.fromEntries(history.options.nodes.map(node => [node, nextNodeState(node, next, history)])),
    }
    moments.push(last)
  }
  for (const event of history.events) {
    while (last.at + STEP_MS < event.at) advance(last.at + STEP_MS)
    advance(event.at, event)
    if (event.kind === 'end') break
  }
  return moments
}

function changesBy(event: Event | undefined, before: Moment): Partial<Moment> {
  switch (event?.kind) {
    case 'fault':
      return { faults: before.faults.with(event.fault) }
    case 'repair':
      return { faults: before.faults.without(event.fault) }
    case 'announcers':
      return { announcers: { ...before.announcers, [event.address]: event.nodes } }
    case 'connects':
      return { connects: { ...before.connects, [event.address]: event.succeeds } }
    case 'paths':
      return { paths: { ...before.paths, [event.address]: event.paths } }
    case 'endpoints':
      return { endpoints: { ...before.endpoints, [event.service]: event.nodes } }
    case 'assigned':
      return { assigned: { ...before.assigned, [event.service]: event.addresses } }
    case 'deleted':
      return { assigned: { ...before.assigned, [event.service]: [] } }
    default:
      return {}
  }
}

/** For each moment: whether the condition holds from `beforeMs` earlier to `afterMs` later. */
export function throughout(
  moments: readonly Moment[],
  [beforeMs, afterMs]: readonly [number, number],
  condition: (moment: Moment, index: number) => boolean,
): boolean[] {
  const exceptions = moments.filter((moment, i) => i === 0 || !condition(moment, i)).map(({ clockMs }) => clockMs)
  let next = 0
  return moments.map(({ clockMs }) => {
    while (next < exceptions.length && exceptions[next]! < clockMs - beforeMs) next++
    return next === exceptions.length || exceptions[next]! > clockMs + afterMs
  })
}
