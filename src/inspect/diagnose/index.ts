export { adviceAgainst, culpritOf } from './advice.ts'
export { aboutConfig, aboutNode, aboutPeer } from './ask-topics.ts'
export { type Candidate, type Check, PHASES, type Phase, type Status, worstOf } from './check.ts'
export { cluesAboutPods } from './clues.ts'
export { CONFIGURATION_KINDS, VALIDATE } from './configuration.ts'
export { connectAsClient } from './connect-as-client.ts'
export {
  checkInstallation,
  type Diagnosis,
  diagnoseConfig,
  diagnoseNode,
  diagnosePeer,
  diagnoseService,
} from './diagnose.ts'
export { unhealthyProxies } from './eligibility.ts'
export type { ConfigSubject, Gathered, NodeSubject, PeerSubject } from './facts.ts'
export { askAbout, gatherAbout, type ProbeOptions } from './gather.ts'
export type { Clues } from './known.ts'
export { differingKeys } from './memberlist-keys.ts'
export type { Probes } from './probers.ts'
export { routerName } from './sessions.ts'
export { PROBLEMS } from './table.ts'
export { LONGEST_HEADLINE, type Verdict } from './verdict.ts'
export { waitForClient } from './wait-for-client.ts'
export { type Change, changesBetween, type Observation, observe, summaryOfChanges } from './watch.ts'
export { watchService } from './watch-service.ts'
