export { ServiceAddresses } from './addresses.ts'
export { ReturnPathController, type ReturnPathOptions } from './controller.ts'
export { RuleRemoval } from './removal.ts'
export { NodeProblems, type ReportOptions } from './report.ts'
