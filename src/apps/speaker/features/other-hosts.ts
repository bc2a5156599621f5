/** Reports the node's gateways and addresses, and other hosts that answer for the address of a Service. */
import { readGateways } from '../../../adapters/linux/index.ts'
import { HOST_ADDRESSES_ANNOTATION } from '../../../api/index.ts'
import { HostReport } from '../../../control/speaker/other-hosts/index.ts'
import type { SpeakerContext, SpeakerFeature } from './feature.ts'

export function otherHosts(context: SpeakerContext): SpeakerFeature {
  const { responder, excludes, annotations, clock, log } = context
  const hosts = new HostReport({
    interfaces: responder,
    excludes,
    readGateways,
    publish: text => annotations.set(HOST_ADDRESSES_ANNOTATION, text),
    clock,
    log,
  })
  return { tasks: { beforeAnnouncing: [hosts] } }
}
