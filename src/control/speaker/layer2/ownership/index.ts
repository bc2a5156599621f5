export { Ownership, type OwnershipOptions } from './driver.ts'
export type { Entry } from './entries.ts'
export { roleOf } from './role.ts'
export type { PreviousOwners, State } from './state.ts'
