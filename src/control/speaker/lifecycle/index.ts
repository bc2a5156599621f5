export { type Conduct, STARTING } from './conduct.ts'
export { Lifecycle, type LifecycleOptions } from './lifecycle.ts'
export { PauseDetector } from './pauses.ts'
