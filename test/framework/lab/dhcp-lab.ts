/** Services whose addresses come from a DHCP server on the router, in a lab or on real Kubernetes. */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { type DHCPLeaseResource, dhcpLeases, events, services } from '../../../src/api/index.ts'
import { type Host, type Lab, startLab, waitFor } from '../../../src/lab/index.ts'
import { KEA } from '../programs.ts'
import { DhcpServer, lan, type ServerKind, type ServerSettings } from '../routers/dhcp-server.ts'
import { whyNotInstalled } from '../skip.ts'
import { ALL_BY_LAYER_2, podYaml, poolYaml, serviceYaml } from '../workloads/index.ts'
import { whyNoLab } from './harness.ts'

export function whyNoDhcpLab(): string | undefined {
  return whyNoLab() ?? whyNotInstalled('dnsmasq', KEA)
}

export function dhcpPoolYaml([first, last]: ServerSettings['range'], annotations = ''): string {
  const metadata = `annotations: { metallb.io/dhcp-interface: eth0, ${annotations} }`
  return poolYaml('lan', `${lan(first)}-${lan(last)}`, '', metadata) + ALL_BY_LAYER_2
}

interface Cluster extends Pick<Lab, 'kube' | 'router'> {
  apply(yaml: string): Promise<unknown>
}

/** All Services select the Pods of the app `web`. */
export class DhcpScene {
  readonly server: DhcpServer
  readonly #cluster: Cluster
  readonly #servers: DhcpServer[] = []

  constructor(cluster: Cluster, kind: ServerKind) {
    this.#cluster = cluster
    this.server = this.addServer(kind, cluster.router)
  }

  addServer(kind: ServerKind, host: Host): DhcpServer {
    const server = new DhcpServer(kind, host)
    this.#servers.push(server)
    return server
  }

  async close(): Promise<void> {
    await Promise.all(this.#servers.map(server => server.stop()))
  }

  create(...names: string[]): Promise<unknown> {
    return this.#cluster.apply(names.map(name => serviceYaml(name, 'web')).join(''))
  }

  async remove(...names: string[]): Promise<void> {
    for (const name of names) await this.#cluster.kube.delete(services, { namespace: 'default', name })
  }

  /** By name, for the Services that have an address. */
  async addresses(): Promise<Record<string, string>> {
    const all = await this.#cluster.kube.list(services, { namespace: 'default' })
    return Object.fromEntries(
      all.flatMap(({ metadata, status }) => status?.loadBalancer?.ingress?.map(({ ip }) => [metadata.name, ip!]) ?? []),
    )
  }

  /** Waits until exactly so many Services have an address. */
  served(count: number, timeoutMs?: number): Promise<Record<string, string>> {
    return waitFor(
      async () => {
        await sleep(count) // listing hundreds of Services all the time would slow the lab down
        const addresses = await this.addresses()
        return Object.keys(addresses).length === count && addresses
      },
      `${count} Services with an address`,
      timeoutMs,
    )
  }

  leases(): Promise<DHCPLeaseResource[]> {
    return this.#cluster.kube.list(dhcpLeases, { namespace: 'metallb-system' })
  }

  async status(service: string): Promise<NonNullable<DHCPLeaseResource['status']>> {
    return (await this.leases()).find(({ spec }) => spec?.service === `default/${service}`)?.status ?? {}
  }

  /** The messages of the Service's events with this reason. */
  async events(service: string, reason: string): Promise<string[]> {
    const all = await this.#cluster.kube.list(events, { namespace: 'default' })
    const own = all.filter(one => one.involvedObject.name === service && one.reason === reason)
    return own.map(({ message = '' }) => message)
  }

  /** Waits until the servers have a lease for each Service with an address, under its identifier, and no other. */
  async agree(servers: readonly DhcpServer[] = [this.server]): Promise<void> {
    const both = async () => [
      servers.flatMap(server => server.leases().map(({ address, clientId }) => `${clientId} ${address}`)).sort(),
      Object.entries(await this.addresses())
        .map(([name, address]) => `metallb/default/${name} ${address}`)
        .sort(),
    ]
    const isSame = ([granted, used]: string[][]) => granted!.join() === used!.join()
    await waitFor(async () => isSame(await both()), 'the leases and the Services to agree').catch(async () => {
      const [granted, used] = await both()
      assert.deepEqual(granted, used)
    })
  }
}

/** It has one Pod, which runs on node1. */
export class DhcpLab extends DhcpScene {
  readonly lab: Lab

  static async start(
    name: string,
    kind: ServerKind,
    nodes = 3,
    speakerEnv: Record<string, string> = {},
  ): Promise<DhcpLab> {
    const scene = new DhcpLab(await startLab({ name, nodes, speakerEnv }), kind)
    await scene.lab.apply(podYaml('web', 'web', 'node1'))
    return scene
  }

  private constructor(lab: Lab, kind: ServerKind) {
    super(lab, kind)
    this.lab = lab
  }

  override async close(): Promise<void> {
    await super.close()
    await this.lab.close()
  }
}
