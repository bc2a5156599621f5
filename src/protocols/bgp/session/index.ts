export { type Direction, type MessageCounts, totalMessages } from './machine.ts'
export { Session, type SessionOptions, type SessionStatus } from './session.ts'
export type { StopReason } from './stop-reason.ts'
