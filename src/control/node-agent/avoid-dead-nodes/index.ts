export { AvoidDeadNodes } from './controller.ts'
