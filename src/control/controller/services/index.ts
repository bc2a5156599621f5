export { ServiceController } from './controller.ts'
export type { UsageSource } from './options.ts'
