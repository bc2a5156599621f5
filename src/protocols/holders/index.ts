export { MAX_HOPS } from './chain.ts'
export { ANSWER_TICKS, EVIDENCE_MS, HolderLink, PERIOD_MS } from './link.ts'
export {
  decodeMessage,
  ECHO_ADDRESS_OFFSET,
  foreignProbeLength,
  headerOf,
  MAGIC,
  type MessageType,
} from './message.ts'
export { TICK_MS } from './peer.ts'
