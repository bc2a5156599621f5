/**
 * Uses the answers of running speakers. Their decisions take precedence over calculated ones, and their view helps with
 * the others.
 */

import type { BgpNodeExplanation, ClusterState } from '../../core/announcement/index.ts'
import type { Reason } from '../../core/reasons/reason.ts'
import type { ServiceView, SpeakerVerdict } from '../../speaker-api/index.ts'
import type { Answers } from '../source/index.ts'

/** Adds the speakers' view of each other. If views differ, that of the speaker that sees most others is used. */
export function withViews(state: ClusterState, views: readonly Pick<ServiceView, 'node' | 'speaker'>[]): ClusterState {
  const seen = (view: Pick<ServiceView, 'speaker'>) => view.speaker.members?.length ?? 0
  const deciding = views.filter(({ speaker }) => speaker.waiting === undefined)
  const [best] = [...deciding].sort((a, b) => seen(b) - seen(a))
  if (best === undefined) return state
  const { members, held, interfaces, reports = {}, options } = best.speaker
  const minorities = deciding.flatMap(({ node, speaker: { minority } }) =>
    minority ? [[node, minority] as const] : [],
  )
  return {
    ...state,
    options,
    members: members && new Set(members),
    held: new Set(held),
    interfaces: new Map(Object.entries(interfaces).map(([node, names]) => [node, new Set(names)])),
    reports: new Map(Object.entries(reports)),
    minorities: new Map(minorities),
  }
}

/** `speaker`: the node's speaker says so. `computed`: calculated from known facts. */
export type WithSource<R> = R & { readonly by: 'speaker' | 'computed' }

interface Row {
  readonly node: string
}

/**
 * Uses the row of each speaker that answered. The others are calculated, and marked as such if any speaker answered.
 */
export function withVerdicts<R extends Row>(
  rows: readonly R[],
  views: readonly ServiceView[],
  verdictOf: (verdict: SpeakerVerdict) => R,
): WithSource<R>[] {
  const answered = new Map(views.flatMap(({ node, verdict }) => (verdict ? [[node, verdictOf(verdict)] as const] : [])))
  const nodes = [...new Set([...rows.map(({ node }) => node), ...answered.keys()])].sort()
  return nodes.map(node => {
    const own = answered.get(node)
    return own ? { ...own, by: 'speaker' } : { ...rows.find(row => row.node === node)!, by: 'computed' }
  })
}

/** Adds a note to nodes that announce by calculation only, because their speaker did not answer. */
export function withUnansweredNotes<
  R extends WithSource<Row & { readonly announces: boolean; readonly reasons: readonly Reason[] }>,
>(rows: readonly R[], { silent }: Answers): R[] {
  const unheard = new Set(silent.map(({ node }) => node))
  const doubt: Reason = { code: 'speakerSilent', message: 'computed by metallbctl, because its speaker did not answer' }
  return rows.map(row =>
    row.announces && row.by === 'computed' && unheard.has(row.node)
      ? { ...row, reasons: [...row.reasons, doubt] }
      : row,
  )
}

/** Whether a router gets the Service's prefixes from the node, as its speaker or else the configuration says. */
export function hasRouter(
  { node, announces, prefixes, peers }: BgpNodeExplanation,
  views: readonly ServiceView[],
): boolean {
  const view = views.find(view => view.node === node)
  if (!announces || view === undefined) return announces && peers.length > 0
  return view.sessions.some(
    ({ state, notSent }) => ['established', 'unknown'].includes(state) && notSent.length < prefixes.length,
  )
}
