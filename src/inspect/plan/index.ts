export {
  byNode,
  hasAdvertisement,
  MAX_LISTED_NODES,
  type PlannedAnnouncement,
  planAnnouncements,
  type ServiceAnnouncements,
} from './announcements.ts'
export { ignoredEndpoints } from './assumed-endpoints.ts'
export { planAssumptions } from './assumptions.ts'
export { withChange } from './change.ts'
export { comparePlans, type PlannedChange } from './compare.ts'
export { hasAddressOfMetallb } from './losses.ts'
export { type Plan, type PlannedService, planCluster } from './plan.ts'
export { predict } from './predict.ts'
export { previewChange, previewSteps, type ShownPreview } from './preview-change.ts'
export { runAtOnce, runInSlices } from './steps.ts'
