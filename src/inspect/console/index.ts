export type {
  AddressUse,
  FailoverRow,
  NodeRow,
  Note,
  Part,
  PoolRow,
  ProblemRow,
  RouterRow,
  ServiceRow,
  SessionRow,
  Span,
} from '../status/index.ts'
export type { ChangeFile } from './change-preview.ts'
export { type Changes, changesBetween } from './changes.ts'
export { Feed, type Send } from './feed.ts'
export { GracePeriod } from './grace-period.ts'
export {
  type Model,
  modelOf,
  type Observed,
  type Rows,
} from './model.ts'
export { type ConsoleSources, openConsole } from './open.ts'
export { type PathStep, pathOf, type ServicePath } from './path.ts'
export type { NodeDecision } from './path-names.ts'
export { Quarantine } from './quarantine.ts'
export { type Entry, happeningsBetween, Timeline } from './timeline.ts'
