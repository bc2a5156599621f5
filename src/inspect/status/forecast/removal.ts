/** Asks the controller's own decision which Pods fast endpoint removal would mark if their node died. */
import { type Announcer, decidePods } from '../../../control/shared/dead-nodes/index.ts'
import { memoized, memoizedByName } from '../../../core/collections/memoized.ts'
import { groupBy } from '../../../core/collections/sets.ts'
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
  const keys = (servicesByNode(facts).get(node) ?? []).map(({ key }) => key)
  const decisions = decidePods({
    verdicts: new Map([[node, VERDICT]]),
    slices: keys.flatMap(key => slicesByService(endpointSlices).get(key)!),
    serviceOf: ref => facts.services.get(objectKey(ref)),
    announcers: new Map(keys.map(key => [key, localAnnouncers(key, facts)])),
    lbClass: installedClass(pods),
  })
  return new Set(decisions.filter(({ remove }) => remove).map(({ pod }) => pod.uid))
})

/** Services of any type. With these, each node's decision need not go through the slices of the whole cluster. */
const servicesByNode = memoized(({ observed: { cluster } }: Facts) => {
  const keys = [...slicesByService(cluster.endpointSlices).keys()]
  const uses = keys.flatMap(key => Array.from(readyEndpointsOf(key, cluster).keys(), node => ({ key, node })))
  return groupBy(uses, ({ node }) => node)
})

/** The decision needs these only for policy Local. A standby counts, because it announces by then. */
function localAnnouncers(key: string, facts: Facts): Announcer[] {
  const service = facts.services.get(key)?.spec?.externalTrafficPolicy === 'Local' ? facts.about(key) : undefined
  if (service === undefined) return []
  const nodes = [...service.endpoints.keys()].filter(node => node !== undefined)
  return (['layer2', 'bgp'] as const).flatMap(protocol =>
    nodes.filter(node => service[protocol].has(node)).map(node => ({ node, protocol })),
  )
}
