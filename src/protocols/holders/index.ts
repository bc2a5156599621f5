export { MAX_HOPS } from './chain.ts'
export { HolderLink } from './link.ts'
export {
  decodeMessage,
  ECHO_ADDRESS_OFFSET,
  headerOf,
  MAGIC,
  type MessageType,
} from './message.ts'
export { TICK_MS } from './peer.ts'
