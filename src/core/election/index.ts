/** Which node answers for an address. Every speaker computes the same result. */
import { type Address, formatAddress } from '../ip/index.ts'
import type { Hash } from './hash.ts'

export { placeBalanced, placementLimits } from './placement.ts'
export type { Hash }

export interface Election {
  readonly candidates: ReadonlySet<string>
  /** Hashed in its canonical text. */
  readonly address: Address
  /** Preference of each node; 0 if it is missing. */
  readonly scores: ReadonlyMap<string, number>
}

interface Candidate {
  readonly node: string
  readonly score: number
  readonly digest: Uint8Array
}

/**
 * The candidates in order: highest score first, then the lowest SHA-256 of `node#address`, as unsigned bytes. The first
 * is the owner. If it fails the next takes over, and other addresses stay where they are.
 */
export function electionOrder(election: Election, hash: Hash): string[] {
  return [...election.candidates]
    .map(node => candidateOf(node, election, hash))
    .sort(compareCandidates)
    .map(({ node }) => node)
}

/**
 * Up to two candidates that come before the node in that order: none if it is the owner, one if it is the owner's
 * successor. Each speaker asks this for every address after every membership event. Among many nodes it hashes only a
 * few.
 */
export function betterCandidates(node: string, election: Election, hash: Hash): string[] {
  const own = candidateOf(node, election, hash)
  const better: string[] = []
  for (const other of election.candidates) {
    if (other !== node && compareCandidates(candidateOf(other, election, hash), own) < 0) better.push(other)
    if (better.length === 2) break
  }
  return better
}

function candidateOf(node: string, { address, scores }: Election, hash: Hash): Candidate {
  return { node, score: scores.get(node) ?? 0, digest: hash(`${node}#${formatAddress(address)}`) }
}

function compareCandidates(a: Candidate, b: Candidate): number {
  return b.score - a.score || compareBytes(a.digest, b.digest)
}

function compareBytes(a: Uint8Array, b: Uint8Array): number {
  for (let index = 0; index < a.length; index++) {
    const difference = a[index]! - b[index]!
    if (difference !== 0) return difference
  }
  return 0
}

/** Those with the highest score. */
export function preferredCandidates({ candidates, scores }: Election): string[] {
  const scoreOf = (node: string) => scores.get(node) ?? 0
  const best = Math.max(...[...candidates].map(scoreOf))
  return [...candidates].filter(node => scoreOf(node) === best)
}
