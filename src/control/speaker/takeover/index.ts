/** The main thread's part of a takeover at a planned stop: see protocols/takeover/README.md. */
export { endsOf, gracefulStops } from './graceful-stops.ts'
export { HungNodes } from './hung-nodes.ts'
export { Takeovers } from './takeovers.ts'
