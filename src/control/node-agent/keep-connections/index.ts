export { KeepConnections } from './controller.ts'
