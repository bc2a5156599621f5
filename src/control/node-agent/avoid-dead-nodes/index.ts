export { AvoidDeadNodes } from './controller.ts'
export { whyNotRedirected } from './detours.ts'
