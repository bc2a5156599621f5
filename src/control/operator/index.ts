export { desiredObjects, type Flavours, type OperatorSettings } from './desired.ts'
export { appliedType } from './kinds.ts'
export { withModeChange } from './mode-change.ts'
export { Operator, type OperatorOptions } from './operator.ts'
