import type { PodResource } from '../../api/index.ts'
import { controllersNotDeleted } from '../diagnose/index.ts'
import { whyIdle } from '../explain/index.ts'
import type { Cluster } from '../source/index.ts'

/** A Pod that is being deleted stays ready for some seconds, and does not count. */
export function readyControllers(cluster: Cluster): PodResource[] {
  return controllersNotDeleted(cluster).filter(pod => whyIdle(pod) === undefined)
}

/** The node of the ready controllers, if there are several and they share it. */
export function commonNodeOfControllers(cluster: Cluster): string | undefined {
  const nodes = readyControllers(cluster).map(({ spec }) => spec?.nodeName)
  return nodes.length > 1 && new Set(nodes).size === 1 ? nodes[0] : undefined
}
