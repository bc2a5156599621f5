export type { Hash } from './hash.ts'
export { betterCandidates, type Election, electionOrder, keptOwner, preferredCandidates, winnerOf } from './order.ts'
export { placeBalanced, placementLimits } from './placement.ts'
export { Winners } from './winners.ts'
