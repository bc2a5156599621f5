/** Warnings that need a valid configuration, and objects beside it: Services, Nodes and FRRConfigurations. */
import { type BgpMode, frrConfigurations, lintFamilies, lintFrrConfigurations } from '../../api/index.ts'
import { clusterUseProblems } from '../../core/allocator/index.ts'
import type { Config, Problem } from '../../core/config/index.ts'
import type { KubeObject } from '../../core/object.ts'
import { addressesInUse, clusterOf, installedClass } from '../source/index.ts'
import { serviceProblems } from './services.ts'

export interface AdviceOptions {
  readonly mode?: BgpMode
  /** The namespace of MetalLB, and of objects without a namespace. */
  readonly namespace: string
  /** The class of the Services that MetalLB handles. Absent: as in its Pods, if they are among the objects. */
  readonly lbClass?: string
}

/** `objects` are well-formed. */
export function adviceOn(config: Config, objects: readonly KubeObject[], options: AdviceOptions): Problem[] {
  const cluster = clusterOf(objects, options.namespace)
  const { mode, lbClass = installedClass(cluster.pods) } = options
  const ofKind = (kind: string) => objects.filter(object => object.kind === kind)
  const used = addressesInUse(cluster, lbClass)
  const frr = mode === 'frr-k8s' ? ofKind(frrConfigurations.kind) : []
  const labelled = ofKind('Node').map(({ metadata: { name, labels = {} } }) => ({ name, labels }))
  return [
    ...clusterUseProblems(config.pools, used),
    ...lintFamilies(config),
    ...serviceProblems(cluster, config, used, lbClass),
    ...lintFrrConfigurations(frr, config.bgp?.peers ?? [], labelled),
  ]
}

/** Says how far FRRConfigurations were checked, if there are any. */
export function frrNotes(objects: readonly KubeObject[], mode: BgpMode | undefined): string[] {
  if (!objects.some(({ kind }) => kind === frrConfigurations.kind)) return []
  return mode === 'frr-k8s'
    ? ['FRRConfigurations are only compared with the BGPPeers, and not in their passwords']
    : ['FRRConfigurations are not checked: --bgp-mode frr-k8s compares them with the BGPPeers']
}
