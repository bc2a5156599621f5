/** Asks the controller's own decision which Pods fast endpoint removal would mark if their node died. */
import { type Announcer, decidePods } from '../../../control/shared/dead-nodes/index.ts'
import { memoized, memoizedByName } from '../../../core/collections/memoized.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import { installedClass } from '../../source/index.ts'
import type { Facts, ServiceFacts } from './facts.ts'
import { readyEndpointsOf, slicesByService } from './pods.ts'

const VERDICT = { code: 'nodeUnreachable', message: 'the node is dead' } as const

/** Whether all Pods that the Service has on the node would be marked. Any other Service of a Pod can prevent that. */
export function arePodsRemoved({ endpoints }: ServiceFacts, node: string, facts: Facts): boolean {
  const removed = removedPods(node, facts)
  return endpoints.get(node)!.every(({ targetRef }) => removed.has(targetRef?.uid ?? ''))
}

/** By their UIDs. */
const removedPods = memoizedByName((node, facts: Facts): ReadonlySet<string> => {
  const { endpointSlices, pods } = facts.observed.cluster
  const keys = servicesByNode(facts).get(node) ?? []
  const isLocal = (key: string) => facts.services.get(key)?.spec?.externalTrafficPolicy === 'Local'
  const decisions = decidePods({
    verdicts: new Map([[node, VERDICT]]),
    slices: keys.flatMap(key => slicesByService(endpointSlices).get(key)!),
    serviceOf: ref => facts.services.get(objectKey(ref)),
    announcers: new Map(keys.filter(isLocal).map(key => [key, announcersOf(key, facts)])),
    lbClass: installedClass(pods),
  })
  return new Set(decisions.filter(({ remove }) => remove).map(({ pod }) => pod.uid))
})

/** Services of any type. With these, each node's decision need not go through the slices of the whole cluster. */
const servicesByNode = memoized(({ observed: { cluster } }: Facts) => {
  const keys = new Map<string | undefined, string[]>()
  for (const key of slicesByService(cluster.endpointSlices).keys())
    for (const node of readyEndpointsOf(key, cluster.endpointSlices).keys()) {
      if (!keys.has(node)) keys.set(node, [])
      keys.get(node)!.push(key)
    }
  return keys
})

/** The decision needs these only for policy Local. A standby counts, because it announces by then. */
function announcersOf(key: string, facts: Facts): Announcer[] {
  const service = facts.about(key)
  if (service === undefined) return []
  const nodes = [...service.endpoints.keys()].filter(node => node !== undefined)
  return (['layer2', 'bgp'] as const).flatMap(protocol =>
    nodes.filter(node => service[protocol].has(node)).map(node => ({ node, protocol })),
  )
}
