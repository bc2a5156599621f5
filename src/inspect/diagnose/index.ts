export { adviceAgainst, adviceOnUnsentFamily, CLASS_ADVICE, culpritOf } from './causes/advice.ts'
export { expectedOn, whyExcluded } from './causes/placement.ts'
export { controllersNotDeleted } from './causes/pod-trouble.ts'
export { CONFIGURATION_KINDS } from './causes/processes.ts'
export { missedNodes } from './causes/selectors.ts'
export { routerName, specOf } from './causes/sessions.ts'
export { connectAsClient } from './collect/connect-as-client.ts'
export { gatherAbout, type ProbeOptions, queryAbout } from './collect/gather.ts'
export type { Probes } from './collect/probers.ts'
export { aboutConfig, aboutNode, aboutPeer } from './collect/query-topics.ts'
export { evidenceAboutCluster } from './collect/read-evidence.ts'
export { waitForClient } from './collect/wait-for-client.ts'
export { watchService } from './collect/watch-service.ts'
export {
  checkCluster,
  type Diagnosis,
  diagnoseConfig,
  diagnoseNode,
  diagnosePeer,
  diagnoseService,
} from './diagnose.ts'
export type { Evidence } from './evidence.ts'
export { type ConfigSubject, type NodeSubject, namespaceOf, type ServiceFacts } from './facts.ts'
export { PHASES, type Phase, type Status, sentenceOf, worstOf } from './finding.ts'
export { unhealthyProxies } from './problems/announcement/eligibility.ts'
export { VALIDATE } from './problems/configuration/configuration.ts'
export { PROBLEMS, type ProblemCode } from './problems/table.ts'
export type { Check } from './verdict/rank.ts'
export { headlineOf, type Line, render } from './verdict/render.ts'
export { changesBetween, observe, summaryOfChanges } from './watch.ts'
