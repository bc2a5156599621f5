export { decodeDhcpFrame, encodeDhcpFrame } from './frame.ts'
export type { Message } from './message.ts'
export { type Context, type Effect, type Event, IDLE, type State } from './state.ts'
export { step } from './step.ts'
