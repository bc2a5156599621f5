export { ReturnPathController, type ReturnPathOptions } from './controller.ts'
