import type { KubeClient } from '../../../src/adapters/kube/index.ts'
import { services } from '../../../src/api/index.ts'
import { Applier, Host, type Output, ownerOf, type Plan, parseManifest, run } from '../../../src/lab/index.ts'
import type { Controls } from '../faults/controls.ts'
import type { Injector } from '../faults/injector.ts'
import { ipsOf, isAnsweredAlone } from '../lab/harness.ts'
import { until } from '../until.ts'

/** Flags in addition to those of the manifests. */
export interface Flags {
  readonly speakerFlags?: readonly string[]
  readonly controllerFlags?: readonly string[]
}

export interface Settings extends Flags {
  /** Additions to deploy/native. */
  readonly components?: readonly ('keep-connections' | 'fast-endpoint-removal')[]
}

/** The node of each address. */
export type Owners = ReadonlyMap<string, string>

/** MetalLB on some nodes, with a client and a router on the same switch: in the lab, or on real Kubernetes. */
export abstract class Testbed {
  readonly plan: Plan
  readonly kube: KubeClient
  readonly client: Host
  readonly router: Host
  readonly controls: Controls
  readonly faults: Injector
  readonly #kubeconfig: string

  constructor(controls: Controls, faults: Injector, kubeconfig: string) {
    this.plan = controls.plan
    this.kube = controls.kube
    this.client = new Host(controls.plan.client)
    this.router = new Host(controls.plan.router)
    this.controls = controls
    this.faults = faults
    this.#kubeconfig = kubeconfig
  }

  /** Waits for a condition, with the patience that this kind of testbed needs. */
  abstract waitFor<T>(condition: () => T | Promise<T>, what: string): Promise<Exclude<T, undefined | false>>
  /** Replaces the flags of speakers, controller or both, and waits until they run with them. */
  abstract setFlags(flags: Flags): Promise<void>
  /** Waits until each node has a ready speaker that no rollout is going to replace. */
  abstract rolledOut(): Promise<void>
  /** The lines that the node's speaker has logged. On Kubernetes, those of a deleted Pod are gone. */
  abstract speakerLog(node: string): string[]
  /** Copies the logs of all daemons into the folder. */
  abstract saveLogs(folder: string): void
  /** Removes a lab. A cluster stays for the next scenario, with all faults repaired. */
  abstract close(): Promise<void>

  node(name: string): Host {
    return new Host(this.plan.nodes.find(node => node.name === name)!)
  }

  /** Creates or patches objects. It waits for their webhook, which answers a moment after its Pod is ready. */
  async apply(objects: string | Parameters<Applier['apply']>[0]): Promise<void> {
    const parsed = typeof objects === 'string' ? parseManifest(objects, 'the manifest') : objects
    const unlessEarly = (error: Error) => (/failed calling webhook/.test(error.message) ? false : Promise.reject(error))
    await until(() => new Applier(this.kube).apply(parsed).then(() => true, unlessEarly), 'the webhook to answer')
  }

  /** Waits until the Service in the default namespace has its addresses. */
  addressesOf(name: string): Promise<string[]> {
    return this.waitFor(async () => {
      const addresses = ipsOf(await this.kube.get(services, { namespace: 'default', name }))
      return addresses.length > 0 && addresses
    }, `an address for the Service ${name}`)
  }

  /** The node that answers ARP or NDP for the address. The reply changes the neighbor table of the host that asks. */
  owner(address: string, from = this.client): Promise<string | undefined> {
    return ownerOf(address, from, this.plan.nodes)
  }

  /** Waits until exactly one node answers ARP for the address, and it is one of these. */
  async answersAlone(address: string, ...nodes: string[]): Promise<void> {
    const isAlone = () => isAnsweredAlone(this.router, address, ...nodes.map(name => this.node(name)))
    await this.waitFor(isAlone, `${nodes.join(' or ')} alone to answer for ${address}`)
  }

  /** Waits until each address is answered by its node alone. */
  async ownersAre(owners: Owners): Promise<void> {
    await Promise.all([...owners].map(([address, node]) => this.answersAlone(address, node)))
  }

  metallbctl(...args: string[]): Promise<Output> {
    const options = { env: { KUBECONFIG: this.#kubeconfig }, timeoutMs: 300_000 }
    return run([process.execPath, 'bin/metallbctl.js', ...args], options)
  }
}
