export * from './conflict-report.ts'
export * from './host-report.ts'
export * from './prober.ts'
