export * from './cluster-use.ts'
export * from './used-ranges.ts'
