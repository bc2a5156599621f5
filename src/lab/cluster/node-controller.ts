/** Plays the node controller: reports nodes that do not reach the API server, and their Pods, as not ready. */
import { nodes, pods } from '../../api/kubernetes/index.ts'
import type { KubeApi } from '../../ports/index.ts'
import type { NodePlan } from '../network/topology.ts'
import type { Kubelet } from './kubelet.ts'
import { daemonStatus, NAMESPACE, nodeStatus, speakerPod } from './objects.ts'

export interface NodeControllerOptions {
  readonly kube: KubeApi
  readonly kubelet: Kubelet
  /** Time until an unreachable node is not ready. A real cluster waits 40 to 50 s. */
  readonly graceMs: number
  readonly log: (line: string) => void
}

export class NodeController {
  readonly #options: NodeControllerOptions
  readonly #timers = new Map<string, NodeJS.Timeout>()

  constructor(options: NodeControllerOptions) {
    this.#options = options
  }

  /** Starts the grace period after which the node and its Pods become not ready. */
  nodeUnreachable(node: NodePlan): void {
    if (this.#timers.has(node.name)) return
    const { graceMs, log } = this.#options
    const timer = setTimeout(() => {
      this.report(node, false).catch(error => log(`node controller: ${node.name}: ${error.message}`))
    }, graceMs)
    this.#timers.set(node.name, timer)
  }

  async nodeReachable(node: NodePlan): Promise<void> {
    const timer = this.#timers.get(node.name)
    if (timer === undefined) return
    clearTimeout(timer)
    this.#timers.delete(node.name)
    await this.report(node, true)
  }

  stop(): void {
    for (const timer of this.#timers.values()) clearTimeout(timer)
  }

  /** Writes the status of the node and of its Pods. */
  async report(node: NodePlan, ready: boolean): Promise<void> {
    const { kube, kubelet } = this.#options
    const speaker = { namespace: NAMESPACE, name: speakerPod(node.name) }
    await kube.patch(nodes, { name: node.name }, { type: 'merge', body: nodeStatus(node, ready) }, 'status')
    const body = daemonStatus('speaker', node.address, ready)
    await kube.patch(pods, speaker, { type: 'merge', body }, 'status')
    await kubelet.setReady(node, ready)
  }
}
