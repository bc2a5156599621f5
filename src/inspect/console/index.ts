export type {
  AddressUse,
  NodeRow,
  Note,
  Part,
  PoolRow,
  ProblemRow,
  RouterRow,
  RouterSessions,
  ServiceRow,
  SessionRow,
  Span,
} from '../status/index.ts'
export { type Changes, changesBetween } from './changes.ts'
export { Feed, type Send } from './feed.ts'
export { GracePeriod } from './grace-period.ts'
export {
  type ClusterRow,
  type Model,
  modelOf,
  type Observed,
  type Rows,
} from './model.ts'
export { type ConsoleSources, openConsole } from './open.ts'
export { type PathStep, pathOf, type ServicePath } from './path.ts'
export type { NodeDecision } from './path-names.ts'
export { Quarantine, type QuarantinedRow } from './quarantine.ts'
export { type Entry, type Happening, happeningsBetween } from './timeline.ts'
