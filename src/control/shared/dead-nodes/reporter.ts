/** The speaker's part: reports unreachable nodes while the controller asks for it. */
import {
  type ConfigurationStateResource,
  configurationStates,
  FAST_ENDPOINT_REMOVAL_ANNOTATION,
  UNREACHABLE_NODES_ANNOTATION,
} from '../../../api/index.ts'
import type { Informer, KubeApi, Task } from '../../../ports/index.ts'
import { stateOf } from '../config/index.ts'
import { WorkQueue } from '../queue.ts'
import { NodeWatch, type NodeWatchOptions } from './node-watch.ts'
import { formatReport } from './report.ts'

export interface NodeReporterOptions extends NodeWatchOptions {
  readonly kube: KubeApi
  readonly ownState: Informer<ConfigurationStateResource>
  /** Has no other object. */
  readonly controllerState: Informer<ConfigurationStateResource>
  readonly namespace: string
}

export class NodeReporter implements Task {
  readonly name = 'unreachable nodes'
  readonly #options: NodeReporterOptions
  readonly #queue: WorkQueue
  /** Absent while the option is off. */
  #watch: NodeWatch | undefined
  #subscriptions: (() => void)[] = []

  constructor(options: NodeReporterOptions) {
    const { clock, log } = options
    this.#options = options
    this.#queue = new WorkQueue({ name: this.name, clock, log, handle: () => this.#write() })
  }

  start(): void {
    const { ownState, controllerState } = this.#options
    this.#queue.start()
    this.#subscriptions = [
      ownState.subscribe(() => this.#queue.add(this.name)),
      controllerState.subscribe(({ kind, object: { metadata } }) => {
        // The object is deleted with the controllers' Pods, which says nothing about the option.
        if (kind !== 'deleted') this.#setEnabled(metadata.annotations?.[FAST_ENDPOINT_REMOVAL_ANNOTATION] === 'true')
      }),
    ]
  }

  async stop(): Promise<void> {
    for (const unsubscribe of this.#subscriptions.splice(0)) unsubscribe()
    this.#watch?.stop()
    await this.#queue.stop()
  }

  ready(): true {
    return true
  }

  #setEnabled(enabled: boolean): void {
    if (enabled === (this.#watch !== undefined)) return
    this.#watch?.stop()
    this.#watch = enabled ? new NodeWatch(this.#options, () => this.#queue.add(this.name)) : undefined
    this.#queue.add(this.name)
  }

  /** Also removes a report of the previous process, and one whose write arrived after its time limit. */
  async #write(): Promise<'done'> {
    const { kube, ownState, namespace, node } = this.#options
    const own = stateOf(namespace, node)
    const state = ownState.get(own)
    const text = this.#watch && formatReport(this.#watch.report)
    if (state === undefined || state.metadata.annotations?.[UNREACHABLE_NODES_ANNOTATION] === text) return 'done'
    const metadata = { annotations: { [UNREACHABLE_NODES_ANNOTATION]: text ?? null } }
    await kube.patch(configurationStates, own, { type: 'merge', body: { metadata } })
    return 'done'
  }
}
