import type { DirectEvidence } from '../../ports/index.ts'
import { mayBeCutShort } from './packet.ts'
import type { Peer } from './peer.ts'

/** What heartbeats say about each node. Nodes that never sent one are absent, because their silence means nothing. */
export function evidenceOf(peers: ReadonlyMap<string, Peer>, self: string): Map<string, DirectEvidence> {
  // Confirmations of suspects count too: after this node was blocked, every peer is a suspect.
  const heard = [...peers.values()].filter(({ state }) => state === 'alive' || state === 'suspect')
  const present = new Map(heard.map(({ node, presentMs }) => [node, presentMs]))
  present.set(self, Number.NEGATIVE_INFINITY)
  const unheard = new Map<string, string[]>()
  const confirmedBy = new Map<string, string[]>()
  for (const peer of heard) {
    const nodes = unheardBy(peer, present)
    if (nodes.length > 0) unheard.set(peer.node, nodes)
    else for (const node of peer.missing) confirmedBy.getOrInsert(node, []).push(peer.node)
  }
  for (const peer of peers.values())
    if (peer.state === 'left')
      for (const node of missingWhenItLeft(peer, peers)) confirmedBy.getOrInsert(node, []).push(peer.node)
  const evidence = new Map<string, DirectEvidence>()
  for (const [node, { state, joining, held, heardMs, interfaces, report, isOverdue, missing }] of peers) {
    const missesThisNode = missing.includes(self)
    const mayNotReceive = unheard.has(node) && (missesThisNode || mayBeCutShort(missing))
    evidence.set(node, {
      state,
      joining,
      heardMs,
      interfaces,
      ...(report && { report }),
      ...(held && { held }),
      ...(isOverdue && { isOverdue }),
      ...(missesThisNode && { missesThisNode }),
      ...(mayNotReceive && { mayNotReceive }),
      doesNotHear: unheard.get(node) ?? [],
      confirmedBy: confirmedBy.get(node) ?? [],
    })
  }
  return evidence
}

/** Nodes that were missing for a speaker when it stopped, unless they were heard since. */
function missingWhenItLeft({ missing, heardMs }: Peer, peers: ReadonlyMap<string, Peer>): readonly string[] {
  return missing.filter(node => (peers.get(node)?.heardMs ?? heardMs) < heardMs)
}

/** A node that returns, for example after a partition, is heard by every peer after this many intervals. */
const RETURN_INTERVALS = 2

/**
 * A peer that misses two nodes that this node hears has a problem of its own. Its reports do not count as
 * confirmations.
 */
function unheardBy(peer: Peer, present: ReadonlyMap<string, number>): string[] {
  const wrong = peer.missing.filter(node => shouldHear(peer, present.get(node)))
  return wrong.length >= Math.min(2, present.size - 1) ? wrong : []
}

/** Whether the peer has had the time to hear a node that is present since `presentMs`. */
function shouldHear({ heardMs, intervalMs }: Peer, presentMs = Number.POSITIVE_INFINITY): boolean {
  return presentMs <= heardMs - RETURN_INTERVALS * intervalMs
}

/** The evidence also changes when a peer merely goes on missing a node that has returned. */
export function changesUnheard(before: Peer, after: Peer, peers: ReadonlyMap<string, Peer>): boolean {
  return after.missing.some(node => {
    const presentMs = peers.get(node)?.presentMs
    return shouldHear(before, presentMs) !== shouldHear(after, presentMs)
  })
}

/** The assumed number of speakers while no heartbeats arrive. */
const UNKNOWN_SPEAKERS = 8

/** What takeovers need to know about the other speakers. */
export function speakersBy(evidence: () => ReadonlyMap<string, DirectEvidence>): {
  hears(node: string): boolean
  count(): number
} {
  const countAlive = () => [...evidence().values()].filter(({ state }) => state === 'alive').length
  return {
    hears: node => evidence().get(node)?.state === 'alive',
    count: () => (evidence().size === 0 ? UNKNOWN_SPEAKERS : 1 + countAlive()),
  }
}
