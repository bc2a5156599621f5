/** Writes events about settings that are invalid or probably mistakes. */
import { bfdProfiles, bgpAdvertisements, bgpPeers, l2Advertisements, services } from '../../../api/index.ts'
import { Notices } from '../../../control/controller/notices/index.ts'
import { poolSources } from '../parts.ts'
import type { ControllerContext, ControllerFeature } from './feature.ts'

export function notices(context: ControllerContext): ControllerFeature {
  const { flags, informers, further, parse, clusterUse, recorder, namespace, clock } = context
  const task = new Notices({
    sources: {
      ...poolSources(context),
      l2Advertisements: further.of(l2Advertisements, { namespace }),
      bgpAdvertisements: further.of(bgpAdvertisements, { namespace }),
      peers: further.of(bgpPeers, { namespace }),
      bfdProfiles: further.of(bfdProfiles, { namespace }),
    },
    services: informers.of(services, { whole: true }),
    namespace,
    parse,
    lbClass: flags['lb-class'],
    clusterUse,
    recorder,
    clock,
  })
  return { tasks: { afterConfig: [task] }, setActive: active => task.setActive(active) }
}
