/** Removes the FRRConfiguration that a speaker in frr-k8s mode left behind. Otherwise frr-k8s would keep announcing its routes. */
import { frrConfigurations } from '../../../api/index.ts'
import { type Clock, type KubeApi, KubeError, type Logger, type Task, type Timer } from '../../../ports/index.ts'
import { configurationName } from './sessions.ts'

export interface FormerOptions {
  readonly node: string
  /** Where frr-k8s reads its configurations. */
  readonly frrNamespace: string
  readonly kube: KubeApi
  readonly clock: Clock
  readonly log: Logger
}

const RETRY_MS = 5000

export class FormerConfiguration implements Task {
  readonly name = 'former FRRConfiguration'
  readonly #options: FormerOptions
  #timer: Timer | undefined
  #stopped = false

  constructor(options: FormerOptions) {
    this.#options = options
  }

  start(): void {
    void this.#remove()
  }

  stop(): void {
    this.#stopped = true
    this.#timer?.cancel()
  }

  ready(): true {
    return true
  }

  async #remove(): Promise<void> {
    const { node, frrNamespace: namespace, kube, clock, log } = this.#options
    const name = configurationName(node)
    try {
      await kube.delete(frrConfigurations, { name, namespace })
      log.info({
        op: 'frr-k8s',
        configuration: `${namespace}/${name}`,
        msg: 'removed the FRRConfiguration of frr-k8s mode',
      })
    } catch (error) {
      if (!(error instanceof KubeError)) throw error
      // NOT_FOUND: there is none, or no frr-k8s. FORBIDDEN: the manifests for native mode do not grant this right.
      if (this.#stopped || error.code === 'NOT_FOUND' || error.code === 'FORBIDDEN') return
      this.#timer = clock.after(RETRY_MS, () => void this.#remove())
    }
  }
}
