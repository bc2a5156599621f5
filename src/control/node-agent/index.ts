export type { FeatureOptions } from './feature.ts'
export { type FeatureName, kernelProblem, NodeProblems } from './problems.ts'
export { RuleRemoval } from './removal.ts'
