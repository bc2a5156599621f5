export {
  type Answers,
  addressesInUse,
  type Cluster,
  clusterOf,
  lbClassOf,
  locate,
  NOT_ASKED,
  objectsOf,
  podsOf,
  type Silent,
  speakerNodes,
} from '../source/index.ts'
export { controllerTrouble } from './allocation.ts'
export { announcedFrom, isHidden } from './announcers.ts'
export { withAssumedFields } from './assumed-fields.ts'
export {
  clusterStateOf,
  type Explained,
  type ExplainOptions,
  type Explanation,
  explainService,
  type StaleProcess,
} from './explain.ts'
export { type Members, membersOf } from './members.ts'
export { whyIdle } from './processes.ts'
export {
  hasRouter,
  type WithSource,
  withViews,
} from './speakers.ts'
