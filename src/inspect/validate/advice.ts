/** Warnings that need a valid configuration, and objects beside it: Services, Nodes and FRRConfigurations. */
import {
  type BgpMode,
  frrConfigurations,
  lintFamilies,
  lintFrrConfigurations,
  lintRouteAttributes,
  parseService,
} from '../../api/index.ts'
import { clusterUseProblems } from '../../core/allocator/index.ts'
import { admit } from '../../core/announcement/index.ts'
import type { Config, Problem } from '../../core/config/index.ts'
import { type KubeObject, objectKey } from '../../core/kubernetes/object.ts'
import { withChange } from '../plan/index.ts'
import { addressesInUse, type Cluster, clusterOf, installedClass, locate } from '../source/index.ts'
import { serviceProblems } from './services.ts'

export interface AdviceOptions {
  readonly mode?: BgpMode
  /** The namespace of MetalLB, and of objects without a namespace. */
  readonly namespace: string
  /** The class of the Services that MetalLB handles. Absent: as in its Pods, if they are among the objects. */
  readonly lbClass?: string
  /** The files have a kustomization that changes objects, so they may be patches, or be meant for several clusters. */
  readonly needsKustomize?: boolean
  /** Kinds that could not be read and are not checked. */
  readonly unread?: readonly string[]
  /** The objects of the cluster to which the files are applied. */
  readonly stored?: readonly KubeObject[]
}

/** `objects` are well-formed. */
export function adviceOn(config: Config, objects: readonly KubeObject[], options: AdviceOptions): Problem[] {
  const cluster = withStoredAddresses(clusterOf(objects, options.namespace), config, options.stored ?? [])
  const { mode, lbClass = installedClass(cluster.pods) } = options
  const ofKind = (kind: string) => objects.filter(object => object.kind === kind)
  const used = addressesInUse(cluster, lbClass)
  const frr = mode === 'frr-k8s' ? ofKind(frrConfigurations.kind) : []
  const labelled = ofKind('Node').map(({ metadata: { name, labels = {} } }) => ({ name, labels }))
  const withoutNamespace = ofKind('Service').filter(({ metadata }) => metadata.namespace === undefined)
  const unknowns = {
    needsKustomize: options.needsKustomize,
    lacksKinds: options.unread?.some(kind => kind === 'BGPAdvertisement' || kind === 'BGPPeer'),
    withoutNamespace: new Set(withoutNamespace.map(object => objectKey(locate(object, options.namespace).metadata))),
  }
  return [
    ...clusterUseProblems(config.pools, used),
    ...lintFamilies(config),
    ...lintRouteAttributes(config, cluster.snapshot),
    ...serviceProblems(cluster, config, used, lbClass, unknowns),
    ...lintFrrConfigurations(frr, config.bgp?.peers ?? [], labelled),
  ]
}

/** A Service keeps its address when its file is applied again, so that address is not free for another. */
function withStoredAddresses(cluster: Cluster, config: Config, stored: readonly KubeObject[]): Cluster {
  const served = stored.filter(object => object.kind === 'Service' && 'pool' in admit(parseService(object), config))
  return served.length === 0 ? cluster : { ...cluster, services: withChange(served, cluster.services) }
}

/** Says how far FRRConfigurations were checked, if there are any. */
export function frrNotes(objects: readonly KubeObject[], mode: BgpMode | undefined): string[] {
  if (!objects.some(({ kind }) => kind === frrConfigurations.kind)) return []
  return mode === 'frr-k8s'
    ? ['FRRConfigurations are only compared with the BGPPeers, and not in their passwords']
    : ['FRRConfigurations are not checked: --bgp-mode frr-k8s compares them with the BGPPeers']
}
