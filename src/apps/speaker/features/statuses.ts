/** Writes ServiceL2Statuses, ServiceBGPStatuses and BGPSessionStates, and warns of routes that are not sent. */
import { sha256 } from '../../../adapters/system/hash.ts'
import { serviceBGPStatuses, serviceL2Statuses } from '../../../api/index.ts'
import { SessionStateWriter, warnOfUnsentRoutes } from '../../../control/speaker/bgp/index.ts'
import {
  bgpStatus,
  layer2Status,
  ServiceStatusController,
  statusSelector,
} from '../../../control/speaker/service-status/index.ts'
import { keepOf } from '../caches.ts'
import type { SpeakerContext, SpeakerFeature } from './feature.ts'

export function statuses(context: SpeakerContext): SpeakerFeature {
  const { node, namespace, pod, loaded, kube, informers, caches, clock, random, log } = context
  const { bgp, sessions } = context.bgpSide
  warnOfUnsentRoutes({ node, bgp, serviceCache: caches.services, recorder: context.recorder })
  const options = {
    node,
    namespace,
    owner: { apiVersion: 'v1', kind: 'Pod', name: pod.name, uid: pod.uid },
    loaded,
    kube,
    hash: sha256,
    clock,
    random,
    log,
  }
  const onPeersChange = (listener: () => void) => bgp.onPeersChange(listener)
  // Announcements do not need the status objects, which may be as many as the Services.
  const after = Promise.all([caches.services.whenSynced(), caches.endpointSlices.whenSynced()])
  const labelSelector = statusSelector(node, sha256)
  const writers = [
    new ServiceStatusController(layer2Status(context.layer2Side.layer2), {
      ...options,
      statuses: informers.of(serviceL2Statuses, { labelSelector, project: keepOf.status, after }),
    }),
    new ServiceStatusController(bgpStatus(bgp), {
      ...options,
      statuses: informers.of(serviceBGPStatuses, {
        namespace,
        labelSelector,
        project: keepOf.status,
        after,
        dispensable: true,
      }),
    }),
    ...(sessions ? [new SessionStateWriter({ ...options, sessions, onPeersChange })] : []),
  ]
  return { tasks: { afterConfig: writers } }
}
