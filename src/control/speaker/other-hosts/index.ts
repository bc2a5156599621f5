export * from './host-report.ts'
