export { desiredObjects, type Flavours, type OperatorSettings } from './desired.ts'
export { appliedType } from './kinds.ts'
export { withModeChange } from './mode-change.ts'
export { Operator, type OperatorOptions } from './operator.ts'
export {
  CONTROLLER_CLASS,
  CPU_REQUESTS,
  hasDefaultResources,
  hasResources,
  POD_POLICIES,
  SMALL_CPU_REQUEST,
  SPEAKER_CLASS,
  withClassAndRequest,
  withPriority,
} from './priority.ts'
export { problemsOf } from './problems.ts'
export { FRR_K8S_SETTLE_SECONDS } from './upstream.ts'
