/** The main thread's part of a takeover at a planned stop: see protocols/takeover/README.md. */
export { absences, endsOf } from './absences.ts'
export { HungNodes } from './hung-nodes.ts'
export { Takeovers } from './takeovers.ts'
