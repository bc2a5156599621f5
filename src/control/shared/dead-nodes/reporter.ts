/** The speaker's part: reports unreachable nodes while the controller asks for it. */
import {
  type ConfigurationStateResource,
  configurationStates,
  FAST_ENDPOINT_REMOVAL_ANNOTATION,
  REPORT_REQUEST_ANNOTATION,
  removalDelayMsOf,
  UNREACHABLE_NODES_ANNOTATION,
} from '../../../api/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import type { Informer, KubeApi, Task, Timer } from '../../../ports/index.ts'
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

/**
 * If etcd's leader was on the dead node, a write before the election gets no answer. A new report is written at just
 * that time, so it is sent again after these delays. The election ends 1 to 2 s after the node's death.
 */
const RESEND_AFTER_MS = [500, 1300]

export class NodeReporter implements Task {
  readonly name = 'unreachable nodes'
  readonly #options: NodeReporterOptions
  readonly #queue: WorkQueue
  /** Absent while the option is off. */
  #watch: NodeWatch | undefined
  /** The nodes that the report had at the last attempt to write it. */
  #previousNodes: readonly string[] = []
  readonly #subscriptions = new Subscriptions()

  constructor(options: NodeReporterOptions) {
    const { clock, log } = options
    this.#options = options
    this.#queue = new WorkQueue({ name: this.name, clock, log, handle: () => this.#write() })
  }

  start(): void {
    const { ownState, controllerState } = this.#options
    this.#queue.start()
    this.#subscriptions.add(
      ownState.subscribe(() => this.#queue.add(this.name)),
      controllerState.subscribe(({ kind, object }) => {
        // The object is deleted with the controllers' Pods, which says nothing about the option.
        if (kind === 'deleted') return
        this.#setEnabled(object.metadata.annotations?.[FAST_ENDPOINT_REMOVAL_ANNOTATION] === 'true')
        if (this.#watch === undefined) return
        this.#watch.delayMs = removalDelayMsOf(object)
        this.#watch.answer(object.metadata.annotations?.[REPORT_REQUEST_ANNOTATION] ?? '')
      }),
    )
  }

  async stop(): Promise<void> {
    this.#subscriptions.end()
    this.#watch?.stop()
    await this.#queue.stop()
  }

  #setEnabled(enabled: boolean): void {
    if (enabled === (this.#watch !== undefined)) return
    this.#watch?.stop()
    this.#watch = enabled ? new NodeWatch(this.#options, () => this.#queue.add(this.name)) : undefined
    this.#queue.add(this.name)
  }

  /** Also removes a report of the previous process, and one whose write arrived after its time limit. */
  async #write(): Promise<'done'> {
    const { kube, ownState, namespace, node, clock } = this.#options
    const own = stateOf(namespace, node)
    const state = ownState.get(own)
    const text = this.#text()
    const nodes = [...(this.#watch?.report.keys() ?? [])]
    // Renewals and retries are sent once, so that all speakers together do not add to a server's overload.
    const isNew = nodes.some(name => !this.#previousNodes.includes(name))
    this.#previousNodes = nodes
    if (state === undefined || state.metadata.annotations?.[UNREACHABLE_NODES_ANNOTATION] === text) return 'done'
    const metadata = { annotations: { [UNREACHABLE_NODES_ANNOTATION]: text ?? null } }
    let resends: Timer[] = []
    await new Promise((resolve, reject) => {
      const send = () => {
        if (this.#text() !== text) return
        kube.patch(configurationStates, own, { type: 'merge', body: { metadata } }).then(resolve, reject)
      }
      send()
      if (isNew) resends = RESEND_AFTER_MS.map(ms => clock.after(ms, send))
    }).finally(() => {
      for (const timer of resends) timer.cancel()
    })
    return 'done'
  }

  #text(): string | undefined {
    return this.#watch && formatReport(this.#watch.report)
  }
}
