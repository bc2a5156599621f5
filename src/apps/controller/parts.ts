/** The parts that the controller has in every mode. */
import { Informers } from '../../adapters/kube/index.ts'
import {
  BGP_MODES,
  type ConfigurationStateResource,
  communities,
  configurationStates,
  ipAddressPools,
  type NodeResource,
  namespaces,
  nodes,
  type ParseOptions,
} from '../../api/index.ts'
import { onlyAddresses } from '../../control/shared/cluster-use/index.ts'
import type { Informer, KubeApi } from '../../ports/index.ts'
import type { Platform } from '../daemon.ts'
import { StateAnnotations } from '../feature.ts'
import type { ControllerFlags } from './flags.ts'

/**
 * Another controller takes over five seconds after this one stopped leading, at the earliest. Writes must end before
 * that.
 */
const WRITE_MS = 4_000

export interface ControllerParts extends Platform<ControllerFlags> {
  /**
   * Caches that readiness does not wait for. Old BGPPeers are converted by the webhook of a ready controller, so a
   * controller that waited for them would wait for itself. Listing Nodes may be forbidden.
   */
  readonly further: Informers
  /** For writes that only the leader may make. It limits the time of each request. */
  readonly writer: KubeApi
  /** Upstream has this kind since 0.15.3. Under an older release, the cache is never synced. */
  readonly states: Informer<ConfigurationStateResource>
  readonly parse: ParseOptions
  readonly annotations: StateAnnotations
}

export function composeParts(platform: Platform<ControllerFlags>): ControllerParts {
  const { flags, kube, informers, clock, random, log } = platform
  return {
    ...platform,
    further: new Informers({ client: kube, clock, random, log }),
    writer: kube.within(WRITE_MS),
    states: informers.of(configurationStates, { dispensable: true }),
    parse: parseOptions(flags, process.env.METALLB_BGP_TYPE),
    annotations: new StateAnnotations(),
  }
}

/** An unknown mode is ignored, and only the common rules apply. */
function parseOptions({ 'strict-native': strictNative }: ControllerFlags, mode = 'native'): ParseOptions {
  const known = BGP_MODES.find(name => name === mode)
  return { strictNative, ...(known ? { mode: known } : {}) }
}

/** The objects that allocation depends on. Outdated pools and namespaces would take addresses from Services. */
export function poolSources({ informers, namespace }: Pick<ControllerParts, 'informers' | 'namespace'>) {
  return {
    pools: informers.of(ipAddressPools, { namespace, relistsAfterInterruption: true }),
    communities: informers.of(communities, { namespace }),
    namespaces: informers.of(namespaces, { relistsAfterInterruption: true }),
  }
}

export function nodeCache({ further }: ControllerParts): Informer<NodeResource> {
  // Upstream's ClusterRole allows the controller to list Nodes, but not to watch them.
  return further.of(nodes, { project: onlyAddressesAndState, timing: { pollMs: 300_000 } })
}

function onlyAddressesAndState(node: NodeResource): NodeResource {
  const { metadata, spec, status } = onlyAddresses(node)
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready')
  return {
    metadata,
    spec: { ...spec, unschedulable: node.spec?.unschedulable },
    status: { ...status, conditions: ready && [{ type: ready.type, status: ready.status }] },
  }
}
