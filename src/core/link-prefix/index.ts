export * from './addresses.ts'
export * from './choice.ts'
export * from './findings.ts'
export * from './model.ts'
