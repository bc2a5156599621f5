/** Manages DHCP leases while this controller leads and a pool has needed them. Until then their code is not loaded. */
import { Informers } from '../../../adapters/kube/index.ts'
import { sha256 } from '../../../adapters/system/hash.ts'
import { dhcpLeases, services } from '../../../api/index.ts'
import type { ControllerContext, ControllerFeature } from './feature.ts'

export function dhcp(context: ControllerContext): ControllerFeature {
  let isNeeded = false
  let isActive = false
  /** Resolves with the function that stops it. */
  let running: Promise<() => Promise<unknown>> | undefined

  /** A new leader lists the leases anew: an older cache may lag behind the leader before it. */
  async function run() {
    const { kube, writer, informers, allocation, namespace, recorder, metrics, clock, random, log } = context
    const { LeaseController } = await import('../../../control/controller/dhcp/index.ts')
    const further = new Informers({ client: kube, clock, random, log })
    const controller = new LeaseController({
      allocation,
      leases: further.of(dhcpLeases, { namespace }),
      services: informers.of(services, { whole: true }),
      kube: writer,
      namespace,
      hash: sha256,
      recorder,
      metrics,
      clock,
      log,
    })
    controller.start()
    further.start()
    return () => Promise.all([controller.stop(), further.stop()])
  }

  return {
    setPools(pools) {
      isNeeded ||= pools.some(({ dhcp }) => dhcp !== undefined)
      if (isNeeded && isActive) running ??= run()
    },
    async setActive(active) {
      isActive = active
      if (active && isNeeded) running ??= run()
      if (active) return
      const ending = running
      running = undefined
      await (await ending)?.()
    },
  }
}
