/** Plays the DaemonSet of `keepConnections`. No DaemonSet object exists, so a process that stops removes its rules. */
import type { KubeClient } from '../../adapters/kube/index.ts'
import { Host } from '../network/machine.ts'
import type { NodePlan } from '../network/topology.ts'
import { ROOT } from '../programs.ts'
import { Applier, readManifest } from './apply.ts'
import type { Daemons } from './daemons.ts'
import { returnPathObject } from './objects.ts'
import { createPod } from './populate.ts'

const FLAGS = ['--return-path=false', '--keep-connections-port=7948', '--health-probe-port=17474']

/** Whether a speaker's log says that its node agent keeps connections now. */
export function saysConnectionsAreKept(log: string): boolean {
  return log.match(/"keepsConnections":\w+/g)?.at(-1) === '"keepsConnections":true'
}

export class ReturnPathPods {
  readonly #kube: KubeClient
  readonly #daemons: Daemons
  readonly #nodes: readonly NodePlan[]
  #isInstalled = false

  constructor(kube: KubeClient, daemons: Daemons, nodes: readonly NodePlan[]) {
    this.#kube = kube
    this.#daemons = daemons
    this.#nodes = nodes
  }

  /** Resolves when all are ready. */
  async start(flags: readonly string[] = []): Promise<void> {
    await new Applier(this.#kube).apply(readManifest(`${ROOT}deploy/return-path/rbac.yaml`))
    for (const node of this.#nodes)
      await createPod(this.#kube, returnPathObject(node, FLAGS), 'return-path', node.address)
    this.#isInstalled = true
    await Promise.all(this.#nodes.map(({ name }) => this.startOn(name, flags)))
  }

  /** After the process has ended. Does nothing before `start`. */
  async startOn(node: string, flags: readonly string[] = []): Promise<void> {
    if (this.#isInstalled) await this.#daemons.startReturnPath(this.#planOf(node), [...FLAGS, ...flags])
  }

  /** Where the node passes clients' packets, as `nft` lists it. */
  async firstHops(node: string, family: 'ip' | 'ip6' = 'ip'): Promise<string> {
    const list = ['nft', 'list', 'map', family, 'metallb-keep-connections', 'first_hop_by_name']
    return (await new Host(this.#planOf(node)).exec(list)).stdout
  }

  #planOf(node: string): NodePlan {
    return this.#nodes.find(({ name }) => name === node)!
  }
}
