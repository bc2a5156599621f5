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
export type { NodeRow } from './nodes.ts'
export { type ConsoleSources, openConsole } from './open.ts'
export { type PathStep, pathOf, type ServicePath } from './path.ts'
export type { NodeDecision } from './path-names.ts'
export { type Kept, type PoolRow, Quarantine, type QuarantinedRow, type Span } from './pools.ts'
export type { RouterRow, RouterSessions, SessionRow } from './routers.ts'
export type { ServiceRow } from './services.ts'
export { type Entry, type Happening, happeningsBetween } from './timeline.ts'
