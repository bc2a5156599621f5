export * from './controller.ts'
export { statusSelector } from './desired.ts'
export * from './kinds.ts'
