/** Reports the usage of each pool in its status and in metrics. */
import { ipAddressPools } from '../../../api/index.ts'
import { PoolStatusController } from '../../../control/controller/pool-status/index.ts'
import type { ControllerContext, ControllerFeature } from './feature.ts'

export function poolStatus(context: ControllerContext): ControllerFeature {
  const { kube, informers, allocation, namespace, metrics, clock, log } = context
  const pools = informers.of(ipAddressPools, { namespace })
  const status = new PoolStatusController({ pools, api: kube, namespace, usage: allocation, metrics, clock, log })
  return { tasks: { afterConfig: [status] } }
}
