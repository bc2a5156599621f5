/** Starts the speaker's DHCP clients when the first pool needs them. Until then their code is not loaded. */
import { Informers, type KubeClient } from '../../../adapters/kube/index.ts'
import { openDhcpLinks } from '../../../adapters/linux/index.ts'
import { DHCP_INTERFACE_ANNOTATION, dhcpLeases, ipAddressPools } from '../../../api/index.ts'
import type { DhcpClients } from '../../../control/speaker/dhcp/index.ts'
import type { Pool } from '../../../core/config/index.ts'
import type { Task } from '../../../ports/index.ts'
import type { SpeakerContext, SpeakerFeature } from './feature.ts'

/** Services of other pools do not wait longer than this for leases that cannot be read. */
const WAIT_MS = 5000
const WRITE_MS = 5000

export function dhcp(context: SpeakerContext & { readonly kube: KubeClient }): SpeakerFeature {
  const { node, kube, informers, responder, reprocessAll, namespace, clock, random, log, metrics } = context
  const pools = informers.of(ipAddressPools, { namespace })
  // Readiness does not wait for these, because the CRD may be missing.
  const further = new Informers({ client: kube, clock, random, log })
  let inForce: readonly Pool[] = []
  let clients: DhcpClients | undefined
  let loading: Promise<void> | undefined
  let unsubscribe = () => {}

  const leases = () => further.of(dhcpLeases, { namespace })

  async function load(): Promise<void> {
    const { DhcpClients } = await import('../../../control/speaker/dhcp/index.ts')
    clients = new DhcpClients({
      interfaces: responder,
      membership: context.membership,
      onLeasedChange: reprocessAll,
      pools: () => inForce,
      node,
      namespace,
      kube: kube.within(WRITE_MS),
      leases: leases(),
      nodes: context.caches.nodes,
      probes: responder,
      openLinks: openDhcpLinks,
      clock,
      serverClock: kube.connection.serverClock,
      random,
      log,
      metrics,
    })
    clients.start()
    further.start()
    void leases().whenSynced().then(reprocessAll)
  }

  const task: Task = {
    name: 'DHCP',
    start() {
      unsubscribe = pools.subscribe(({ object }) => {
        if (object.metadata.annotations?.[DHCP_INTERFACE_ANNOTATION] !== undefined) loading ??= load()
      })
    },
    async stop() {
      unsubscribe()
      await loading
      await Promise.all([further.stop(), clients?.stop()])
    },
  }

  /** Resolves when the leases are read, or none are needed. */
  async function whenKnown(): Promise<void> {
    await pools.whenSynced()
    if (loading === undefined) return
    await new Promise<void>(resolve => {
      const timer = clock.after(WAIT_MS, resolve)
      void leases()
        .whenSynced()
        .then(resolve)
        .then(() => timer.cancel())
    })
  }

  return {
    tasks: { beforeAnnouncing: [task] },
    inputs: { leases: { whenKnown, isLeased: address => clients?.isLeased(address) === true } },
    setPools(next) {
      inForce = next
    },
  }
}
