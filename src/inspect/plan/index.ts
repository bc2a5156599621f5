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
export { deletionOf, lackingIn, withChange } from './change.ts'
export { comparePlans, type PlannedChange } from './compare.ts'
export { hasAddressOfMetallb } from './losses.ts'
export { type PlannedService, planCluster } from './plan.ts'
export { poolChanges, poolLosses } from './pool-losses.ts'
export { type Preview, previewChange, previewSteps, type ShownPreview } from './preview-change.ts'
export { runAtOnce, runInSlices } from './steps.ts'
