import type { ServiceController } from '../../../control/controller/services/index.ts'
import type { ClusterUse } from '../../../control/shared/cluster-use/index.ts'
import type { Feature } from '../../feature.ts'
import type { ControllerParts } from '../parts.ts'

/** What a feature is built from. */
export interface ControllerContext extends ControllerParts {
  readonly allocation: ServiceController
  readonly clusterUse: ClusterUse
  /** Whether this replica holds the lease now. Must not be called before the tasks start. */
  readonly leads: () => boolean
}

export interface ControllerFeature extends Feature<'beforeAllocation' | 'afterConfig'> {
  /** No address is assigned before it resolves. Readiness does not wait for it. */
  readonly prepared?: Promise<void>
  /** This replica starts or stops leading. After a stop, resolves when the feature writes nothing any more. */
  setActive?(active: boolean): Promise<void> | void
}
