/** Warnings that need a valid configuration, and objects beside it: Services, Nodes and FRRConfigurations. */
import { type BgpMode, frrConfigurations, lintFamilies, lintFrrConfigurations } from '../../api/index.ts'
import { hostRanges, usedRanges } from '../../control/shared/cluster-use/index.ts'
import { clusterUseProblems } from '../../core/allocator/index.ts'
import type { Config, Problem } from '../../core/config/index.ts'
import type { KubeObject } from '../../core/object.ts'
import { serviceProblems } from './services.ts'

/** `objects` are well-formed. */
export function adviceOn(config: Config, objects: readonly KubeObject[], mode: BgpMode | undefined): Problem[] {
  const ofKind = (kind: string) => objects.filter(object => object.kind === kind)
  const [nodes, services] = [ofKind('Node'), ofKind('Service')]
  const used = usedRanges({
    nodes,
    services,
    serviceCidrs: ofKind('ServiceCIDR'),
    hosts: hostRanges(ofKind('ConfigurationState')),
  })
  const frr = mode === 'frr-k8s' ? ofKind(frrConfigurations.kind) : []
  const labelled = nodes.map(({ metadata: { name, labels = {} } }) => ({ name, labels }))
  return [
    ...clusterUseProblems(config.pools, used),
    ...lintFamilies(config),
    ...serviceProblems(services, config, used),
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
