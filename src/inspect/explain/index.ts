export { allocatorOf, complaintOf, controllerTrouble, otherClass } from './allocation.ts'
export { announcedFrom } from './announcers.ts'
export { clusterFamilies, withClusterIPs } from './assumed-families.ts'
export { lintCluster, namespaceAssumptions, withAssumedFields } from './assumed-fields.ts'
export { gatewayAssumptions } from './assumptions.ts'
export {
  clusterStateOf,
  type Explained,
  type ExplainOptions,
  type Explanation,
  explainService,
  type StaleProcess,
  staleProcesses,
  unqueriedStates,
} from './explain.ts'
export { membersOf, runningUnready, whyDown } from './members.ts'
export { nodeAgentsOf } from './node-agents.ts'
export { needsLayer2In, ONLY_ROUTED, unreachedInSubnet } from './only-routed.ts'
export { awaitedKeyIn, pullErrorOf } from './pod-start.ts'
export { whyIdle } from './processes.ts'
export {
  hasRouter,
  type WithSource,
  withViews,
} from './speakers.ts'
