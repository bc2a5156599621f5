/** Which node answers for an address. Every speaker computes the same result. */
import { memoized } from '../collections/memoized.ts'
import { type Address, formatAddress } from '../ip/index.ts'
import type { Hash } from './hash.ts'

export interface Election {
  readonly candidates: ReadonlySet<string>
  /** Hashed in its canonical text. */
  readonly address: Address
  /** Preference of each node; 0 if it is missing. */
  readonly scores: ReadonlyMap<string, number>
  /** Comes first among the candidates with its score. */
  readonly recordedOwner?: string | undefined
}

interface Candidate {
  readonly node: string
  readonly score: number
  readonly isRecorded: boolean
  readonly digest: Uint8Array
}

/**
 * The candidates in order: highest score first, then the recorded owner, then the lowest SHA-256 of `node#address`, as
 * unsigned bytes. The first is the owner. If it fails the next takes over, and other addresses stay where they are.
 */
export function electionOrder(election: Election, hash: Hash): string[] {
  return [...election.candidates]
    .map(ranking(election, hash))
    .sort(compareCandidates)
    .map(({ node }) => node)
}

/**
 * Up to two candidates that come before the node in that order: none if it is the owner, one if it is the owner's
 * successor. Among many nodes it hashes only a few.
 */
export function betterCandidates(node: string, election: Election, hash: Hash): string[] {
  const candidateOf = ranking(election, hash)
  const own = candidateOf(node)
  const all = listOf(election.candidates)
  // Each address begins elsewhere. Otherwise most results would name the same nodes, and be outdated with them.
  const start = own.digest.at(-1)! * 256 + own.digest.at(-2)!
  const better: string[] = []
  for (let step = 0; step < all.length && better.length < 2; step++) {
    const other = all[(start + step) % all.length]!
    if (other !== node && compareCandidates(candidateOf(other), own) < 0) better.push(other)
  }
  return better
}

const listOf = memoized((nodes: ReadonlySet<string>): string[] => [...nodes])

/** The first of nodes that have the same score. */
export function winnerOf(nodes: Iterable<string>, address: Address, hash: Hash): string | undefined {
  const candidateOf = ranking({ address, scores: new Map() }, hash)
  let best: Candidate | undefined
  for (const node of nodes) {
    const candidate = candidateOf(node)
    if (best === undefined || compareCandidates(candidate, best) < 0) best = candidate
  }
  return best?.node
}

function ranking(
  { address, scores, recordedOwner }: Omit<Election, 'candidates'>,
  hash: Hash,
): (node: string) => Candidate {
  const suffix = `#${formatAddress(address)}`
  return node => ({
    node,
    score: scores.get(node) ?? 0,
    isRecorded: node === recordedOwner,
    digest: hash(node + suffix),
  })
}

function compareCandidates(a: Candidate, b: Candidate): number {
  return b.score - a.score || Number(b.isRecorded) - Number(a.isRecorded) || compareBytes(a.digest, b.digest)
}

function compareBytes(a: Uint8Array, b: Uint8Array): number {
  for (let index = 0; index < a.length; index++) {
    const difference = a[index]! - b[index]!
    if (difference !== 0) return difference
  }
  return 0
}

/** The recorded owner, if it is a candidate and none is preferred to it. */
export function keptOwner(election: Election): string | undefined {
  const { recordedOwner } = election
  return recordedOwner !== undefined && bestScored(election).has(recordedOwner) ? recordedOwner : undefined
}

/** Those with the highest score. */
export function preferredCandidates(election: Election): readonly string[] {
  return listOf(bestScored(election))
}

export function bestScored({ candidates, scores }: Election): ReadonlySet<string> {
  return scores.size === 0 ? candidates : bestBy(scores)(candidates)
}

const bestBy = memoized((scores: Election['scores']) =>
  memoized((candidates: ReadonlySet<string>) => {
    const scoreOf = (node: string) => scores.get(node) ?? 0
    const best = Math.max(...[...candidates].map(scoreOf))
    return new Set([...candidates].filter(node => scoreOf(node) === best))
  }),
)
