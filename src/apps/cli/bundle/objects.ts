/** Which objects of the cluster a bug report has. */

import { frrConfigurations, frrNodeStates } from '../../../api/frr-configuration.ts'
import * as api from '../../../api/index.ts'
import type { KubeObject, ResourceType } from '../../../core/object.ts'
import { type KubeApi, KubeError } from '../../../ports/index.ts'

const workload = (kind: string): ResourceType => ({
  ...{ group: 'apps', version: 'v1', kind, plural: `${kind.toLowerCase()}s`, namespaced: true },
})
const daemonSets = workload('DaemonSet')

/** Of the namespace of MetalLB. */
const INSTALLED: readonly ResourceType[] = [
  ...[api.ipAddressPools, api.l2Advertisements, api.bgpAdvertisements, api.bgpPeers, api.bfdProfiles, api.communities],
  ...[api.configurationStates, api.serviceL2Statuses, api.serviceBGPStatuses, api.bgpSessionStates],
  ...[frrConfigurations, frrNodeStates],
  ...[api.pods, api.secrets, api.configMaps, api.leases, api.events, workload('Deployment'), daemonSets],
]
/** Of the whole cluster. EndpointSlices and events are those of the Service's namespace where the user may not read all. */
const CLUSTER: readonly ResourceType[] = [
  ...[api.nodes, api.namespaces, api.services, api.endpointSlices, api.validatingWebhookConfigurations],
]

export interface Gathered {
  /** By plural name. */
  readonly objects: ReadonlyMap<string, readonly KubeObject[]>
  readonly unread: readonly string[]
}

export async function gatherObjects(
  kube: Pick<KubeApi, 'list'>,
  namespace: string,
  own: string | undefined,
): Promise<Gathered> {
  const objects = new Map<string, KubeObject[]>()
  const unread: string[] = []
  const add = async (type: ResourceType, within?: string): Promise<boolean> => {
    try {
      const found = await kube.list(type, within === undefined ? {} : { namespace: within })
      const named = found.map(one => ({ apiVersion: versionOf(type), kind: type.kind, ...one }))
      if (named.length > 0) objects.set(type.plural, [...(objects.get(type.plural) ?? []), ...named])
      return true
    } catch (error) {
      if (!(error instanceof KubeError) || error.code === 'NETWORK') throw error
      if (error.code !== 'NOT_FOUND') unread.push(within === undefined ? type.plural : `${type.plural} in ${within}`)
      return false
    }
  }
  const near = async (type: ResourceType) => {
    const isRead = await add(type)
    if (!isRead && type.namespaced && own !== undefined) await add(type, own)
  }
  await Promise.all([
    ...INSTALLED.map(type => add(type, type.namespaced ? namespace : undefined)),
    ...CLUSTER.map(near),
    ...(own === undefined || own === namespace ? [] : [add(api.events, own)]),
    ...(namespace === 'kube-system' ? [] : [add(daemonSets, 'kube-system')]),
  ])
  return { objects, unread: unread.sort() }
}

function versionOf({ group, version }: ResourceType): string {
  return group === '' ? version : `${group}/${version}`
}
