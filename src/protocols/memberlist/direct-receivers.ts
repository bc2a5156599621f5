/** This node may be the only path between two others, and gossip misses a node now and then. */
import type { Member } from './member.ts'
import type { Message } from './message/index.ts'

/** All nodes miss one that returns from a failure, and each would send its news to all others. */
const MAX_RECEIVERS = 8

/**
 * The members that get a message about another node directly, in addition to the gossip. `misses` says whether the
 * first node does not hear the second.
 */
export function directReceivers(
  message: Message,
  members: readonly Member[],
  misses: (name: string, other: string) => boolean,
): Member[] {
  if (message.kind === 'alive') return members.filter(({ name }) => misses(name, message.node)).slice(0, MAX_RECEIVERS)
  // A suspect that does not learn of the suspicion cannot refute it, and is declared dead.
  if (message.kind === 'suspect' && members.some(({ name }) => misses(message.node, name)))
    return members.filter(({ name }) => name === message.node)
  return []
}
