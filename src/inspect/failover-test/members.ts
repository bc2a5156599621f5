/**
 * Whether the speakers see each other. The moves do not show that: with one endpoint there is one candidate, so each
 * speaker decides rightly by itself.
 */
import { membersOf } from '../explain/index.ts'
import type { Facts } from '../maintenance/index.ts'

/** Whether a speaker misses one whose Pod is ready. Without memberlist none does, and the forecast names the cost. */
export function areSpeakersSplit({ cluster, speakers }: Facts): boolean {
  const running = [...(membersOf(cluster).nodes ?? [])]
  const deciding = speakers.filter(({ speaker }) => speaker.waiting === undefined)
  return deciding.some(({ speaker: { members } }) => members && running.some(node => !members.includes(node)))
}

/** Undefined if a speaker has said whom it sees. */
export function whyMembersUnknown({ speakers, silent }: Facts): string | undefined {
  return speakers.length > 0 ? undefined : silent[0]?.error
}
