export { PoolStatusController } from './controller.ts'
