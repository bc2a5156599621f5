export { type Destination, decodeDhcpFrame, encodeDhcpFrame } from './frame.ts'
export { isFromServer, type Message, type MessageType } from './message.ts'
export { type Context, type Effect, type Event, IDLE, type State } from './state.ts'
export { step } from './step.ts'
