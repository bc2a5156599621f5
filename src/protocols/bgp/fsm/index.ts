export * from './effect.ts'
export * from './event.ts'
export * from './state.ts'
export { step } from './step.ts'
