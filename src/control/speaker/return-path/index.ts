export { ReturnPathController, type ReturnPathOptions } from './controller.ts'
export { RuleRemoval } from './removal.ts'
