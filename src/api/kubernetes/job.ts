/** batch/v1 Job: the fields that this project reads or writes. */
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'

export interface JobResource extends KubeObject {
  spec?: { activeDeadlineSeconds?: number; ttlSecondsAfterFinished?: number }
  /** Numbers of Pods. */
  status?: { succeeded?: number; failed?: number }
}

export const jobs: ResourceType<JobResource> = {
  group: 'batch',
  version: 'v1',
  kind: 'Job',
  plural: 'jobs',
  namespaced: true,
}
