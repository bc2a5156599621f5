export { LeaseController } from './controller.ts'
