export { ANY_ENDPOINT, unknownEndpoints } from './allowed.ts'
export { tryAsClient } from './client-packet.ts'
export { ProbeLimit } from './limit.ts'
export {
  nodeFacts,
  type ProbeOptions,
  type ProbeSubject,
  probeService,
  requestsOf,
  whoAnswers,
} from './service-probe.ts'
