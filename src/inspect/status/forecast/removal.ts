/** Asks the controller's own decision which Pods fast endpoint removal would mark if their node died. */
import type { ServiceResource } from '../../../api/index.ts'
import { type Announcer, decidePods } from '../../../control/shared/dead-nodes/index.ts'
import { memoized, memoizedByName } from '../../../core/collections/memoized.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import { installedClass } from '../../source/index.ts'
import type { Observed } from '../observed.ts'
import type { ServiceFacts } from './facts.ts'
import { readyEndpointsOf, slicesByService } from './pods.ts'

const VERDICT = { code: 'nodeUnreachable', message: 'the node is dead' } as const

interface Services {
  readonly observed: Observed
  readonly resources: ReadonlyMap<string, ServiceResource>
  about(key: string): ServiceFacts | undefined
}

/** By their UIDs. Any Service of a Pod can keep it from being marked. */
export const removedPods = memoizedByName((node, services: Services): ReadonlySet<string> => {
  const { endpointSlices, pods } = services.observed.cluster
  const keys = servicesByNode(services).get(node) ?? []
  const isLocal = (key: string) => services.resources.get(key)?.spec?.externalTrafficPolicy === 'Local'
  const decisions = decidePods({
    verdicts: new Map([[node, VERDICT]]),
    slices: keys.flatMap(key => slicesByService(endpointSlices).get(key)!),
    serviceOf: ref => services.resources.get(objectKey(ref)),
    announcers: new Map(keys.filter(isLocal).map(key => [key, announcersOf(key, services)])),
    lbClass: installedClass(pods),
  })
  return new Set(decisions.filter(({ remove }) => remove).map(({ pod }) => pod.uid))
})

/** Services of any type. With these, each node's decision need not go through the slices of the whole cluster. */
const servicesByNode = memoized(({ observed: { cluster } }: Services) => {
  const keys = new Map<string | undefined, string[]>()
  for (const key of slicesByService(cluster.endpointSlices).keys())
    for (const node of readyEndpointsOf(key, cluster.endpointSlices).keys()) {
      if (!keys.has(node)) keys.set(node, [])
      keys.get(node)!.push(key)
    }
  return keys
})

/** The decision needs these only for policy Local. A standby counts, because it announces by then. */
function announcersOf(key: string, services: Services): Announcer[] {
  const service = services.about(key)
  if (service === undefined) return []
  const nodes = [...service.endpoints.keys()].filter(node => node !== undefined)
  return (['layer2', 'bgp'] as const).flatMap(protocol =>
    nodes.filter(node => service[protocol].has(node)).map(node => ({ node, protocol })),
  )
}
