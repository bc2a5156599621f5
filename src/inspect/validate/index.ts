export { type CheckOptions, check, checkCluster, type PlacedProblem, requireObjects, type Verdict } from './check.ts'
export { configJson } from './config-json.ts'
export { type Difference, difference } from './diff.ts'
export { externalIPsInPools } from './services.ts'
