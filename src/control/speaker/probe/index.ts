export { pingFromAddress } from './address-ping.ts'
export { ANY_ENDPOINT, unknownEndpoints } from './allowed.ts'
export { type CaptureOptions, Captures } from './capture.ts'
export { pathsBy, tryAsClient } from './client-packet.ts'
export { type Reaction, tryConnection } from './connection.ts'
export { DNS_PORT } from './dns.ts'
export { ProbeLimit } from './limit.ts'
export type { ProbeOptions, ProbeSubject } from './options.ts'
export { reachOf } from './reach.ts'
export { sendSeries } from './series.ts'
export {
  nodeFacts,
  probeService,
  requestsOf,
  whoAnswers,
} from './service-probe.ts'
export { type TraceOptions, Traces } from './trace.ts'
