/** Follows the prefixes of links while this controller leads and a pool needs it. Until then no code is loaded. */
import { Informers } from '../../../adapters/kube/index.ts'
import { pods } from '../../../api/index.ts'
import type { PrefixFollower } from '../../../control/controller/link-prefix/index.ts'
import type { Pool } from '../../../core/config/index.ts'
import { poolSources } from '../parts.ts'
import type { ControllerContext, ControllerFeature } from './feature.ts'

export function linkPrefixes(context: ControllerContext): ControllerFeature {
  const { kube, writer, informers, states, leads, namespace, recorder, metrics, clock, random, log } = context
  const { pools } = poolSources({ informers, namespace })
  let inForce: readonly Pool[] = []
  let isActive = false
  let running: { follower: PrefixFollower; further: Informers } | undefined
  let updating = Promise.resolve()

  async function start() {
    const { onlyReadiness, PrefixFollower } = await import('../../../control/controller/link-prefix/index.ts')
    const further = new Informers({ client: kube, clock, random, log })
    const follower = new PrefixFollower({
      kube: writer,
      namespace,
      pools,
      states,
      pods: further.of(pods, { namespace, project: onlyReadiness }),
      leads,
      cleared: () => void updateSoon(),
      recorder,
      metrics,
      clock: kube.connection.serverClock,
      log,
    })
    follower.start()
    further.start()
    return { follower, further }
  }

  async function update(): Promise<void> {
    // A pool that has lost the annotation still has to lose its status.
    const isNeeded =
      inForce.some(({ linkPrefix }) => linkPrefix) || pools.list().some(({ status }) => status?.linkPrefix)
    if (isActive && isNeeded) {
      running ??= await start()
      running.follower.setPools(inForce)
    } else {
      await Promise.all([running?.follower.stop(), running?.further.stop()])
      running = undefined
    }
  }

  function updateSoon(): Promise<void> {
    updating = updating.then(update)
    return updating
  }

  return {
    setPools(next) {
      inForce = next
      void updateSoon()
    },
    setActive(active) {
      isActive = active
      return updateSoon()
    },
  }
}
