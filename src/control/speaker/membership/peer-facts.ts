/** Sums up the other speakers for the lifecycle of this one. */
import type { PeerFacts } from '../../../ports/index.ts'
import type { HealthSources } from './member-health.ts'
import { isMissed, type MemberStatus } from './member-status.ts'

/** A speaker that knows of no other one. */
export const ALONE: PeerFacts = {
  reach: 'most',
  hasFoundAll: true,
  hasUnconfirmedLoss: false,
  reached: 0,
  missed: 0,
  isUnheard: false,
  refutedMs: -Infinity,
  isPair: false,
  isAnotherActive: false,
  isAnotherStarting: false,
  isAnotherStable: false,
  areAllReturning: false,
  doMostHaveApi: false,
  usableInterfaces: [],
}

interface Judged {
  readonly statuses: ReadonlyMap<string, MemberStatus>
  readonly members: ReadonlySet<string>
  /** By heartbeats or by memberlist, whether or not another node confirms it. */
  readonly dead: ReadonlySet<string>
  /** More speakers have a Pod than memberlist lists. */
  readonly lacksDiscovered: boolean
  /** A speaker that is gone was a member a short time ago. */
  readonly hasLostAny: boolean
}

export function peerFactsOf(
  { self, own, listed, direct, refutedMs = -Infinity }: HealthSources & Partial<Pick<PeerFacts, 'refutedMs'>>,
  { statuses, members, dead, lacksDiscovered, hasLostAny }: Judged,
): PeerFacts {
  const missed = new Set([...dead].filter(node => statuses.get(node) !== 'contradicted'))
  const unlisted = [...direct].filter(([node, { joining }]) => !joining && !listed.has(node))
  // After a partition, heartbeats arrive before memberlist lists the nodes again. Until then they count as missed.
  for (const [node, { state }] of unlisted) if (state === 'alive') missed.add(node)
  const reached = [...members].filter(node => node !== self && !missed.has(node))
  // Upstream's speakers have no report, and would not say that they are isolated.
  const withApi = reached.map(node => listed.get(node)!).filter(({ report, isolated }) => report && !isolated)
  // A speaker that knows no other one has nobody who could confirm that the others are gone.
  const hasLostAll = statuses.size === 1 && (lacksDiscovered || hasLostAny)
  // Only heartbeats confirm a loss. They may never have arrived, or a filter may have stopped them.
  const isFiltered = reached.length > 0 && reached.every(node => statuses.get(node) === 'contradicted')
  const lacksHeartbeats = direct.size === 0 || isFiltered
  const missesAny = lacksDiscovered || missed.size > 0 || reached.some(node => listed.get(node)!.suspect)
  const hasLostSomeWithoutHeartbeats = statuses.size !== 1 && lacksHeartbeats && missesAny
  return {
    reach: reachOf(reached.length, missed.size),
    // After a network fault, a speaker finds the others one by one. So a missing node counts as really gone only when
    // another speaker misses it too and memberlist has dropped it. The other speaker's word alone is not enough,
    // because that one may still be searching too.
    hasFoundAll:
      ![...statuses.values()].some(isMissed) &&
      unlisted.every(([, { state, confirmedBy }]) => state === 'left' || (state === 'dead' && confirmedBy.length > 0)),
    hasUnconfirmedLoss: hasLostAll || hasLostSomeWithoutHeartbeats,
    reached: reached.length,
    missed: missed.size,
    isUnheard: reached.length > 0 && reached.every(node => direct.get(node)?.missesThisNode),
    refutedMs,
    isPair: reached.length === 1,
    isAnotherActive: members.size > 1,
    isAnotherStarting: [...statuses.values()].includes('joining'),
    isAnotherStable: reached.some(node => listed.get(node)!.stable),
    areAllReturning: reached.length > 0 && reached.every(node => listed.get(node)!.returning),
    doMostHaveApi: 2 * withApi.length > reached.length,
    usableInterfaces: own.interfaces ?? [],
  }
}

function reachOf(others: number, missed: number): PeerFacts['reach'] {
  if (missed <= others) return 'most'
  return others === 0 ? 'none' : 'few'
}
