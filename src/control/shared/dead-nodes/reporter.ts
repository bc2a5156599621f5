/** The speaker's part: reports unreachable nodes while the controller asks for it. */
import {
  type ConfigurationStateResource,
  configurationStates,
  FAST_ENDPOINT_REMOVAL_ANNOTATION,
  UNREACHABLE_NODES_ANNOTATION,
} from '../../../api/index.ts'
import { objectKey } from '../../../core/object.ts'
import type { Informer, KubeApi, Task } from '../../../ports/index.ts'
import { stateOf } from '../config/index.ts'
import { WorkQueue } from '../queue.ts'
import { NodeWatch, type NodeWatchOptions } from './node-watch.ts'
import { formatReport } from './report.ts'

export interface NodeReporterOptions extends NodeWatchOptions {
  readonly kube: KubeApi
  readonly states: Informer<ConfigurationStateResource>
  readonly namespace: string
}

export class NodeReporter implements Task {
  readonly name = 'unreachable nodes'
  readonly #options: NodeReporterOptions
  readonly #queue: WorkQueue
  /** Absent while the option is off. */
  #watch: NodeWatch | undefined
  #unsubscribe = () => {}

  constructor(options: NodeReporterOptions) {
    const { clock, log } = options
    this.#options = options
    this.#queue = new WorkQueue({ name: this.name, clock, log, handle: () => this.#write() })
  }

  start(): void {
    const { states, namespace, node } = this.#options
    const [own, controller] = [objectKey(stateOf(namespace, node)), objectKey(stateOf(namespace))]
    this.#queue.start()
    this.#unsubscribe = states.subscribe(({ kind, object: { metadata } }) => {
      const key = objectKey(metadata)
      if (key === own) this.#queue.add(this.name)
      // The object is deleted with the controllers' Pods, which says nothing about the option.
      if (key === controller && kind !== 'deleted')
        this.#setEnabled(metadata.annotations?.[FAST_ENDPOINT_REMOVAL_ANNOTATION] === 'true')
    })
  }

  async stop(): Promise<void> {
    this.#unsubscribe()
    await Promise.all([this.#watch?.stop(), this.#queue.stop()])
  }

  ready(): true {
    return true
  }

  #setEnabled(enabled: boolean): void {
    if (enabled === (this.#watch !== undefined)) return
    void this.#watch?.stop()
    this.#watch = enabled ? new NodeWatch(this.#options, () => this.#queue.add(this.name)) : undefined
    this.#queue.add(this.name)
  }

  /** Also removes a report of the previous process, and one whose write arrived after its time limit. */
  async #write(): Promise<'done'> {
    const { kube, states, namespace, node } = this.#options
    const own = stateOf(namespace, node)
    const state = states.get(own)
    const text = this.#watch && formatReport(this.#watch.report)
    if (state === undefined || state.metadata.annotations?.[UNREACHABLE_NODES_ANNOTATION] === text) return 'done'
    const metadata = { annotations: { [UNREACHABLE_NODES_ANNOTATION]: text ?? null } }
    await kube.patch(configurationStates, own, { type: 'merge', body: { metadata } })
    return 'done'
  }
}
