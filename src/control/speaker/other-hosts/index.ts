export * from './conflict-report.ts'
export * from './host-report.ts'
export * from './pool-addresses.ts'
export * from './prober.ts'
