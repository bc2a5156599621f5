/** Removes the rules when the process stops, unless another one will take them over. */
import { daemonSets, type NodeResource, namespaces, type PodTemplate, pods } from '../../api/index.ts'
import { anySelectorMatches, type Labels, selectorMatches } from '../../core/kubernetes/labels.ts'
import {
  type Clock,
  type Informer,
  isTransient,
  type KubeApi,
  type Logger,
  type ReturnPathKernel,
  type Task,
} from '../../ports/index.ts'

export interface RemovalOptions {
  readonly node: string
  /** The Pod of this process. */
  readonly pod: { readonly namespace: string; readonly name: string }
  readonly nodes: Informer<NodeResource>
  readonly kernel: Pick<ReturnPathKernel, 'remove'>
  readonly kube: Pick<KubeApi, 'get'>
  readonly clock: Clock
  readonly log: Logger
}

/** Well within the Pod's grace period. */
const ANSWER_MS = 10_000

export class RuleRemoval implements Task {
  readonly name = 'removal of the rules'
  readonly #options: RemovalOptions

  constructor(options: RemovalOptions) {
    this.#options = options
  }

  start(): void {}

  async stop(): Promise<void> {
    const { kernel, log } = this.#options
    const keeps = await this.#expectsSuccessor()
    if (!keeps) kernel.remove()
    log.info({ op: 'shutdown', msg: keeps ? 'the rules stay for the next Pod' : 'removed the rules' })
  }

  /**
   * True also without an answer, because unused rules do less harm than missing ones. A refusal is an answer: the
   * account and its permissions are deleted together with the DaemonSet.
   */
  #expectsSuccessor(): Promise<boolean> {
    return new Promise(resolve => {
      const timer = this.#options.clock.after(ANSWER_MS, () => resolve(true))
      void this.#isStillWanted()
        .catch(isTransient)
        .then(resolve)
        .finally(() => timer.cancel())
    })
  }

  async #isStillWanted(): Promise<boolean> {
    const { kube, pod, node, nodes } = this.#options
    const { namespace } = pod
    const { metadata } = await kube.get(pods, pod)
    const owner = metadata.ownerReferences?.find(({ kind }) => kind === daemonSets.kind)
    if (owner === undefined) return false
    const daemonSet = await kube.get(daemonSets, { namespace, name: owner.name })
    // A namespace that is being deleted loses its Pods before its DaemonSets.
    const around = [daemonSet, await kube.get(namespaces, { name: namespace })]
    if (around.some(object => object.metadata.deletionTimestamp !== undefined)) return false
    const labels = nodes.get({ name: node })?.metadata.labels
    return labels === undefined || selects(daemonSet.spec.template, labels)
  }
}

function selects({ spec: { nodeSelector, affinity } }: PodTemplate, labels: Labels): boolean {
  const terms = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [{}]
  return selectorMatches({ matchLabels: nodeSelector }, labels) && anySelectorMatches(terms, labels)
}
