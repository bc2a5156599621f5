/** Starts the speaker's DHCP clients when the first pool needs them. Until then their code is not loaded. */
import { Informers } from '../../adapters/kube/index.ts'
import { openDhcpLinks } from '../../adapters/linux/index.ts'
import { DHCP_INTERFACE_ANNOTATION, dhcpLeases, ipAddressPools, nodes } from '../../api/index.ts'
import type { DhcpClients, DhcpClientsOptions } from '../../control/speaker/dhcp/index.ts'
import type { Pool } from '../../core/config/index.ts'
import type { Address } from '../../core/ip/index.ts'
import type { ArpProbes, Interfaces, Task } from '../../ports/index.ts'
import type { Platform } from '../daemon.ts'
import { keepOf } from './caches.ts'
import type { SpeakerFlags } from './flags.ts'

/** Services of other pools do not wait longer than this for leases that cannot be read. */
const WAIT_MS = 5000
const WRITE_MS = 5000

type Parts = Pick<DhcpClientsOptions, 'membership' | 'onLeasedChange'> & {
  readonly interfaces: Interfaces & ArpProbes
}

export interface SpeakerDhcp extends Task {
  setPools(pools: readonly Pool[]): void
  /** Resolves when the leases are read, or none are needed. */
  whenKnown(): Promise<void>
  isLeased(address: Address): boolean
}

export function composeDhcp(platform: Platform<SpeakerFlags>, parts: Parts): SpeakerDhcp {
  const { flags, kube, informers, namespace, clock, random, log, metrics } = platform
  const pools = informers.of(ipAddressPools, { namespace })
  // Readiness does not wait for these, because the CRD may be missing.
  const further = new Informers({ client: kube, clock, random, log })
  let inForce: readonly Pool[] = []
  let clients: DhcpClients | undefined
  let loading: Promise<void> | undefined
  let unsubscribe = () => {}

  const leases = () => further.of(dhcpLeases, { namespace })

  async function load(): Promise<void> {
    const { DhcpClients } = await import('../../control/speaker/dhcp/index.ts')
    clients = new DhcpClients({
      ...parts,
      pools: () => inForce,
      node: flags['node-name'],
      namespace,
      kube: kube.within(WRITE_MS),
      leases: leases(),
      nodes: informers.of(nodes, { project: keepOf.node }),
      probes: parts.interfaces,
      openLinks: openDhcpLinks,
      clock,
      random,
      log,
      metrics,
    })
    clients.start()
    further.start()
    void leases().whenSynced().then(parts.onLeasedChange)
  }

  return {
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
    ready: () => true,
    setPools(next) {
      inForce = next
    },
    async whenKnown() {
      await pools.whenSynced()
      if (loading === undefined) return
      await new Promise<void>(resolve => {
        const timer = clock.after(WAIT_MS, resolve)
        void leases()
          .whenSynced()
          .then(resolve)
          .then(() => timer.cancel())
      })
    },
    isLeased: address => clients?.isLeased(address) === true,
  }
}
