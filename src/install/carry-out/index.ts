export { applyChange, checkUnchanged } from './carry-out.ts'
export { GotWorse } from './closing-check.ts'
export { deliverImages } from './deliver.ts'
export { CannotHeal } from './stuck-pods.ts'
