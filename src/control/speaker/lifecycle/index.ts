export { type Conduct, STARTING } from './conduct.ts'
export { DURATIONS } from './durations.ts'
export { yieldsTo } from './isolation.ts'
export { Lifecycle, type LifecycleOptions } from './lifecycle.ts'
