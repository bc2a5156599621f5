/** Reads what the decision needs from the cluster, for the Job and for `metallbctl install`. */
import {
  type EndpointSliceResource,
  endpointSlices,
  type NodeResource,
  namespaces,
  nodes,
  type ParseOptions,
  parseService,
  type ServiceResource,
  services,
} from '../../api/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import type { KubeApi } from '../../ports/index.ts'
import { KINDS } from './change.ts'
import type { Request } from './decide.ts'
import type { FindLosses } from './loss.ts'

export interface ClusterObjects {
  readonly configuration: readonly KubeObject[]
  readonly nodes: readonly NodeResource[]
  readonly namespaces: readonly KubeObject[]
  readonly services: readonly ServiceResource[]
  readonly endpointSlices: readonly EndpointSliceResource[]
  /** Those of upstream's 0.13. The Job does not read them, because the chart has refused them before it runs. */
  readonly addressPools?: readonly KubeObject[]
}

export interface Settings {
  readonly namespace: string
  readonly parse: ParseOptions
  readonly consent: string
  lossFinder(cluster: ClusterObjects): FindLosses
}

export type Entries = Pick<Request, 'wanted' | 'former'>

export async function readRequest(kube: Pick<KubeApi, 'list'>, settings: Settings, entries: Entries): Promise<Request> {
  return requestOf(await readObjects(kube, settings.namespace), settings, entries)
}

export async function readObjects(kube: Pick<KubeApi, 'list'>, namespace: string): Promise<ClusterObjects> {
  const [lists, allNodes, allNamespaces, allServices, slices] = await Promise.all([
    Promise.all(KINDS.map(type => kube.list(type, { namespace }))),
    kube.list(nodes),
    kube.list(namespaces),
    kube.list(services),
    kube.list(endpointSlices),
  ])
  return {
    configuration: lists.flat(),
    nodes: allNodes,
    namespaces: allNamespaces,
    services: allServices,
    endpointSlices: slices,
  }
}

export function requestOf(
  cluster: ClusterObjects,
  { parse, consent, lossFinder }: Settings,
  entries: Entries,
): Request {
  return {
    ...entries,
    stored: cluster.configuration,
    nodes: cluster.nodes,
    namespaces: cluster.namespaces,
    services: cluster.services.map(service => parseService(service)),
    parse,
    consent,
    findLosses: lossFinder(cluster),
  }
}
