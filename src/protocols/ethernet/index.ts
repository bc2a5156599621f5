export * from './announced-address.ts'
export * from './eligibility.ts'
export * from './frame.ts'
export * from './neighbor-protocol.ts'
