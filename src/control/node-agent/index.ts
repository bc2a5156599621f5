export type { FeatureOptions } from './feature.ts'
export { type FeatureName, NodeProblems } from './problems.ts'
export { RuleRemoval } from './removal.ts'
