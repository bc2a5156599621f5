/** Reports the node's gateways and addresses, and other hosts that answer for the address of a Service. */
import { readGateways } from '../../../adapters/linux/index.ts'
import { ADDRESS_CONFLICTS_ANNOTATION, HOST_ADDRESSES_ANNOTATION } from '../../../api/index.ts'
import { ConflictReport, HostReport, PoolAddresses, Prober } from '../../../control/speaker/other-hosts/index.ts'
import type { SpeakerContext, SpeakerFeature } from './feature.ts'

export function otherHosts(context: SpeakerContext): SpeakerFeature {
  const { node, responder, membership, excludes, annotations, recorder, metrics, clock, log } = context
  const { services } = context.caches
  const { layer2 } = context.layer2Side
  const hosts = new HostReport({
    interfaces: responder,
    excludes,
    readGateways,
    publish: text => annotations.set(HOST_ADDRESSES_ANNOTATION, text),
    clock,
    log,
  })
  const report = new ConflictReport({
    node,
    services,
    publish: text => annotations.set(ADDRESS_CONFLICTS_ANNOTATION, text),
    recorder,
    metrics,
    log,
  })
  const prober = new Prober({ services, layer2, responder, membership, excludes, report, clock })
  const inPools = new PoolAddresses({
    interfaces: responder,
    excludes,
    publish: addresses => membership.publishAddresses?.(addresses),
  })
  // The report must be part of the first write of the ConfigurationState, and the prober must see a new address before
  // it is announced.
  return { tasks: { beforeAnnouncing: [hosts, inPools, prober] }, setPools: pools => inPools.setPools(pools) }
}
