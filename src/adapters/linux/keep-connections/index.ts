export { LinuxPassing } from './kernel.ts'
export { isPassed } from './ruleset.ts'
export { openLinkSocket } from './socket.ts'
