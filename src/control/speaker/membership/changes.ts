/** What listeners have to be told after the view has changed. */
import type { MemberEvent, Reannouncers } from '../../../ports/index.ts'
import { hasRequest, hasReunion } from './announce-again.ts'
import { sameMinority } from './majority.ts'
import { changedKeys, onlyIn } from './unchanged.ts'
import type { Known, View } from './view.ts'

/** A view, and what it was computed from. */
export interface Snapshot {
  readonly known: Known
  readonly before: View
  readonly view: View
  /** This node has published a new report since the view before. */
  readonly hasNewOwnReport: boolean
}

export interface Changes {
  /** The latest event of each node. */
  readonly events: readonly MemberEvent[]
  /** Who has to send gratuitous packets again. */
  readonly reannouncers: ReadonlySet<Reannouncers>
  readonly hasMinorityChanged: boolean
}

/** A node that has changed and changed back has an event too, because a decision may rest on the view in between. */
export function changesIn(snapshots: readonly Snapshot[]): Changes {
  return {
    events: eventsIn(snapshots),
    reannouncers: new Set(snapshots.flatMap(snapshot => reannouncersAfter(snapshot) ?? [])),
    hasMinorityChanged: snapshots.some(({ before, view }) => !sameMinority(before.minority, view.minority)),
  }
}

function eventsIn(snapshots: readonly Snapshot[]): MemberEvent[] {
  const events = new Map<string, MemberEvent>()
  for (const { known, before, view, hasNewOwnReport } of snapshots) {
    const addOwnEvent = () => events.set(known.self, updateOf(known.self))
    if (hasNewOwnReport) addOwnEvent()
    for (const event of eventsOfOthers(before, view, known.self)) events.set(event.node, event)
    const { reach, isAnotherStable, hasUnconfirmedLoss } = view.peers
    if (reach !== before.peers.reach || isAnotherStable !== before.peers.isAnotherStable) addOwnEvent()
    // Only the lifecycle needs this change. It reads its facts after any event, so one event is enough.
    if (hasUnconfirmedLoss !== before.peers.hasUnconfirmedLoss && events.size === 0) addOwnEvent()
  }
  return [...events.values()]
}

function reannouncersAfter({ known, before, view }: Snapshot): Reannouncers | undefined {
  // A speaker that is starting meets all others for the first time, and has announced nothing.
  if (known.own.joining) return undefined
  if (hasReunion(before, view)) return 'all speakers'
  return hasRequest(before, view, known.self) ? 'this speaker' : undefined
}

/** The changes of other nodes that may affect elections, with one event for each node. */
function eventsOfOthers(before: View, after: View, self: string): MemberEvent[] {
  const eventOf = (kind: MemberEvent['kind']) => (node: string) => {
    const { address = '' } = after.listed.get(node) ?? before.listed.get(node) ?? {}
    return { kind, node, address }
  }
  const joined = onlyIn(after.members, before.members)
  const left = onlyIn(before.members, after.members)
  const updated = new Set([
    ...changedKeys(before.interfaces, after.interfaces),
    ...changedKeys(before.reports, after.reports),
    ...onlyIn(before.held, after.held),
    ...onlyIn(after.held, before.held),
    ...changedKeys(before.absentSpeakers, after.absentSpeakers),
    ...changedKeys(before.silences, after.silences),
  ])
  for (const node of [...joined, ...left, self]) updated.delete(node)
  return [
    ...joined.map(eventOf('NodeJoin')),
    ...left.map(eventOf('NodeLeave')),
    ...[...updated].map(eventOf('NodeUpdate')),
  ]
}

/** The event for a change of this speaker's own node. */
export function updateOf(self: string): MemberEvent {
  return { kind: 'NodeUpdate', node: self, address: '' }
}
