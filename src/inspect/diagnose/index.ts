export { adviceAgainst, culpritOf } from './causes/advice.ts'
export { differingKeys } from './causes/memberlist-keys.ts'
export { routerName } from './causes/sessions.ts'
export { aboutConfig, aboutNode, aboutPeer } from './collect/ask-topics.ts'
export { cluesAboutPods } from './collect/clues.ts'
export { connectAsClient } from './collect/connect-as-client.ts'
export { askAbout, gatherAbout, type ProbeOptions } from './collect/gather.ts'
export type { Probes } from './collect/probers.ts'
export { waitForClient } from './collect/wait-for-client.ts'
export { watchService } from './collect/watch-service.ts'
export {
  checkInstallation,
  type Diagnosis,
  diagnoseConfig,
  diagnoseNode,
  diagnosePeer,
  diagnoseService,
} from './diagnose.ts'
export type { Evidence } from './evidence.ts'
export type { ConfigSubject, Gathered, NodeSubject, PeerSubject } from './facts.ts'
export { type Candidate, type Check, PHASES, type Phase, type Status, worstOf } from './finding.ts'
export { unhealthyProxies } from './problems/announcement/eligibility.ts'
export { CONFIGURATION_KINDS, VALIDATE } from './problems/configuration/configuration.ts'
export { PROBLEMS } from './problems/table.ts'
export { LONGEST_HEADLINE, type Verdict } from './verdict/rank.ts'
export { type Change, changesBetween, type Observation, observe, summaryOfChanges } from './watch.ts'
