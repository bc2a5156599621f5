export { applyChange, checkUnchanged, deliverImages } from './carry-out.ts'
export { GotWorse } from './closing-check.ts'
export { CannotHeal } from './stuck-pods.ts'
