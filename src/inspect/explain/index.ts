export { controllerTrouble } from './allocation.ts'
export { announcedFrom, isHidden } from './announcers.ts'
export { withAssumedFields } from './assumed-fields.ts'
export { addressesInUse, type Cluster, clusterOf, locate, objectsOf } from './cluster.ts'
export {
  clusterStateOf,
  type Explained,
  type ExplainOptions,
  type Explanation,
  explainService,
  type StaleProcess,
} from './explain.ts'
export { type Members, membersOf } from './members.ts'
export { lbClassOf, podsOf, speakerNodes, whyIdle } from './processes.ts'
export {
  type Answers,
  hasRouter,
  NOT_ASKED,
  type Silent,
  type WithSource,
  withViews,
} from './speakers.ts'
