/**
 * Finds the nodes that are back, and whose kubelet has not yet set the marked Pods ready. The Pods are read from the
 * API server, because another replica or an earlier process may have marked them.
 */
import { type EndpointSliceResource, type NodeResource, parseNode } from '../../../api/index.ts'
import type { Informer, KubeApi } from '../../../ports/index.ts'
import { type PodOnNode, podOf } from './endpoints.ts'
import { isMarked, readPod } from './not-ready.ts'

interface MarkedNodesOptions {
  readonly kube: KubeApi
  readonly slices: Informer<EndpointSliceResource>
  readonly nodes: Informer<NodeResource>
}

const MAX_CONCURRENT_READS = 32

export class MarkedNodes {
  readonly #options: MarkedNodesOptions
  /** UIDs of Pods that are not ready for another reason. They are read only once in an outage. */
  readonly #unmarked = new Set<string>()

  constructor(options: MarkedNodesOptions) {
    this.#options = options
  }

  /** Leaves out the nodes that are still reported. @throws KubeError */
  async find(reported: ReadonlyMap<string, unknown>): Promise<Set<string>> {
    const marked = new Set<string>()
    const read = async (target: PodOnNode) => {
      const pod = await readPod(target, this.#options.kube)
      if (pod !== undefined && isMarked(pod)) marked.add(target.node)
      else this.#unmarked.add(target.pod.uid)
    }
    let unread = this.#notReadyPods().filter(({ pod, node }) => !reported.has(node) && !this.#unmarked.has(pod.uid))
    while (unread.length > 0) {
      await Promise.all(unread.splice(0, MAX_CONCURRENT_READS).map(read))
      unread = unread.filter(({ node }) => !marked.has(node))
    }
    return marked
  }

  /** Call it when an outage has ended. */
  forget(): void {
    this.#unmarked.clear()
  }

  /** If a Node is not ready, its Pods would not be ready without our mark either. */
  #notReadyPods(): PodOnNode[] {
    const { slices, nodes } = this.#options
    const byUid = new Map<string, PodOnNode>()
    for (const slice of slices.list())
      for (const endpoint of slice.endpoints ?? []) {
        if (endpoint.conditions?.ready !== false || endpoint.conditions.terminating) continue
        const target = podOf(slice, endpoint)
        const node = target && nodes.get({ name: target.node })
        if (target && node && parseNode(node).ready) byUid.set(target.pod.uid, target)
      }
    return [...byUid.values()]
  }
}
