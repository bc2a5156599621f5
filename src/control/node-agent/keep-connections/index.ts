export { KeepConnections } from './controller.ts'
export { withoutRules } from './without-rules.ts'
