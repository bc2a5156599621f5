export { OldPrefixTimer } from './old-prefix-timer.ts'
export * from './protocol.ts'
export * from './speaker.ts'
