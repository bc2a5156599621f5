/**
 * Publishes the certificate of one controller, so that `metallbctl bundle` can read its metrics. All controllers have
 * one ConfigurationState, which only the leader writes otherwise. Each adds an annotation of its own, and its Pod as an
 * owner.
 */
import { type ConfigurationStateResource, configurationStates, POD_CERTIFICATE_PREFIX } from '../../../api/index.ts'
import { KubeError, type Task } from '../../../ports/index.ts'
import { WorkQueue } from '../queue.ts'
import type { StateOptions } from './state.ts'

type Options = Required<Pick<StateOptions, 'kube' | 'states' | 'clock' | 'log' | 'namespace' | 'pod'>>

const STATE = 'controller'

export class CertificateNote implements Task {
  readonly name = 'certificate note'
  readonly #options: Options
  readonly #queue: WorkQueue
  #fingerprint: string | undefined
  #unsubscribe = () => {}

  constructor(options: Options) {
    const { clock, log } = options
    this.#options = options
    this.#queue = new WorkQueue({ name: this.name, clock, log, handle: () => this.#write() })
  }

  start(): void {
    this.#queue.start()
    this.#unsubscribe = this.#options.states.subscribe(({ object }) => {
      if (object.metadata.name === STATE) this.#queue.add(STATE)
    })
  }

  async stop(): Promise<void> {
    this.#unsubscribe()
    await this.#queue.stop()
  }

  publish(fingerprint: string): void {
    this.#fingerprint = fingerprint
    this.#queue.add(STATE)
  }

  async #write(): Promise<'done' | 'retry'> {
    const { kube, states, namespace, pod } = this.#options
    const ref = { namespace, name: STATE }
    const state = states.get(ref)
    if (state === undefined || this.#fingerprint === undefined) return 'done'
    const own = POD_CERTIFICATE_PREFIX + pod.uid
    const { annotations = {}, ownerReferences = [], resourceVersion } = state.metadata
    const others = ownerReferences.filter(({ uid }) => uid !== pod.uid)
    const isOwner = others.length < ownerReferences.length
    if (isOwner && annotations[own] === this.#fingerprint) return 'done'
    const metadata = {
      resourceVersion, // the list of owners is written as a whole, so a conflicting write must fail
      ownerReferences: [...others, { apiVersion: 'v1', kind: 'Pod', name: pod.name, uid: pod.uid }],
      annotations: { ...outdated(state), [own]: this.#fingerprint },
    }
    try {
      await kube.patch(configurationStates, ref, { type: 'merge', body: { metadata } })
      return 'done'
    } catch (error) {
      if (error instanceof KubeError && (error.code === 'CONFLICT' || error.code === 'NOT_FOUND')) return 'retry'
      throw error
    }
  }
}

/**
 * Kubernetes removes Pods that are gone from the owners. Their annotations become null, which deletes them in a merge
 * patch.
 */
function outdated({ metadata }: ConfigurationStateResource): Record<string, null> {
  const current = (metadata.ownerReferences ?? []).map(({ uid }) => POD_CERTIFICATE_PREFIX + uid)
  const names = Object.keys(metadata.annotations ?? {}).filter(name => name.startsWith(POD_CERTIFICATE_PREFIX))
  return Object.fromEntries(names.filter(name => !current.includes(name)).map(name => [name, null]))
}
