/** Reports the usage of each pool in its status and in metrics. */
import { PoolStatusController } from '../../../control/controller/pool-status/index.ts'
import { poolSources } from '../parts.ts'
import type { ControllerContext, ControllerFeature } from './feature.ts'

export function poolStatus(context: ControllerContext): ControllerFeature {
  const { kube, informers, allocation, namespace, metrics, clock, log } = context
  const { pools } = poolSources({ informers, namespace })
  const status = new PoolStatusController({ pools, api: kube, namespace, usage: allocation, metrics, clock, log })
  return { tasks: { afterConfig: [status] } }
}
