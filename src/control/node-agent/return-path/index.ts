export { ReturnPathController } from './controller.ts'
