export * from './first-reports.ts'
export * from './reported-addresses.ts'
