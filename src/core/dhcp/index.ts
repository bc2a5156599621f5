export { type LeaseChange, leaseChanges } from './changes.ts'

export * from './lease.ts'
export { offerObjection, type Surroundings, suggestedAddress } from './offers.ts'
export { isSameRenewal, withRenewalAt } from './own-time.ts'
export { standbyDelayMs, takeoverDelayMs } from './turns.ts'
