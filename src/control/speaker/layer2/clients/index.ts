/**
 * Keeps clients with a node that still has their connections, by holding back gratuitous packets (`--quiet-takeover`).
 * This is the main thread's part: see protocols/quiet-takeover/README.md.
 */
export { HangReturn } from './hang-return.ts'
export { QuietTakeovers } from './quiet-takeovers.ts'
