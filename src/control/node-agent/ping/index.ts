export { Ping } from './controller.ts'
