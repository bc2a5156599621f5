import { isGone, type Peer } from './peer.ts'
import { type Ring, ringOf } from './ring.ts'

/**
 * Lists that are made from all peers after a change, so that a heartbeat in the ring costs the same in a cluster of any
 * size.
 */
export interface PeerIndex {
  readonly ring: Ring
  readonly successorAddress: string | undefined
  /** The boot number at each address that was discovered or is that of a peer; 0 if it is not known. */
  readonly boots: ReadonlyMap<string, bigint>
  /** Nodes whose address another one has used since. The machine has got a new name, or was replaced. */
  readonly replaced: ReadonlySet<string>
  /** Addresses without a live peer. */
  readonly silent: readonly string[]
  /** Nodes whose heartbeats are missing, the most recent first. */
  readonly missing: readonly string[]
}

export function indexPeers(self: string, peers: readonly Peer[], discovered: ReadonlySet<string>): PeerIndex {
  const live = peers.filter(peer => !isGone(peer))
  const ring = ringOf(self, namesOf(live))
  const boots = new Map<string, bigint>()
  for (const address of discovered) boots.set(address, 0n)
  const latest = latestByAddress(peers)
  for (const { address, boot } of latest.values()) boots.set(address, boot)
  const heard = new Set(live.map(({ address }) => address))
  const missing = peers.filter(({ isMissing, state }) => isMissing && state !== 'left')
  return {
    ring,
    successorAddress: live.find(({ node }) => node === ring.successor)?.address,
    boots,
    replaced: new Set(namesOf(peers.filter(peer => latest.get(peer.address) !== peer))),
    silent: [...boots.keys()].filter(address => !heard.has(address)),
    missing: namesOf(missing.sort((a, b) => b.heardMs - a.heardMs)),
  }
}

function latestByAddress(peers: readonly Peer[]): Map<string, Peer> {
  const latest = new Map<string, Peer>()
  for (const peer of peers)
    if (peer.presentMs >= (latest.get(peer.address)?.presentMs ?? -Infinity)) latest.set(peer.address, peer)
  return latest
}

export function changesIndex(before: Peer | undefined, after: Peer): boolean {
  if (before?.address !== after.address || before.boot !== after.boot) return true
  return before.isMissing !== after.isMissing || isGone(before) !== isGone(after)
}

const namesOf = (peers: readonly Peer[]): string[] => peers.map(({ node }) => node)
