/** The controller's part: marks the Pods of dead nodes as not ready, so that Kubernetes removes their endpoints. */
import {
  type ConfigurationStateResource,
  type EndpointSliceResource,
  isPodReady,
  type NodeResource,
  type PodResource,
  pods,
  type ServiceBGPStatusResource,
  type ServiceL2StatusResource,
  type ServiceResource,
} from '../../../api/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import {
  type Clock,
  CONTROLLER_METRICS,
  type Counter,
  type EventRecorder,
  eventTarget,
  type Informer,
  type KubeApi,
  KubeError,
  type Logger,
  type Metrics,
  type Random,
  type Task,
} from '../../../ports/index.ts'
import { isSpeakerState } from '../config/index.ts'
import { WorkQueue } from '../queue.ts'
import { announcersByService } from './announcers.ts'
import { type BackendCaches, backendKeys } from './backends.ts'
import { deletionRiskOf } from './deletion.ts'
import { decidePods, keepInstead, type PodDecision } from './endpoints.ts'
import { Freshness } from './freshness.ts'
import { MarkedNodes } from './marked-nodes.ts'
import { markNotReady, readPod } from './not-ready.ts'
import { reportOf } from './report.ts'
import { SliceWriter } from './slice-writer.ts'
import { judgeNodes, type RemovalVerdict } from './verdicts.ts'

export interface EndpointRemoverOptions {
  readonly kube: KubeApi
  readonly states: Informer<ConfigurationStateResource>
  readonly services: Informer<ServiceResource>
  readonly slices: Informer<EndpointSliceResource>
  readonly nodes: Informer<NodeResource>
  readonly layer2Statuses: Informer<ServiceL2StatusResource>
  readonly bgpStatuses: Informer<ServiceBGPStatusResource>
  /** With these, the back ends of routes are covered too, and the EndpointSlices of marked Pods are written. */
  readonly backends?: BackendCaches
  readonly namespace: string
  readonly lbClass: string
  readonly recorder: EventRecorder
  readonly metrics: Metrics
  readonly clock: Clock
  readonly random: Random
  readonly log: Logger
}

/** What has been done about a node since most speakers report it. */
interface Outage {
  /**
   * UIDs of Pods that were not ready at some time, or that Kubernetes could delete. If one is ready again, its kubelet
   * lives, and is not overruled.
   */
  readonly settled: Set<string>
  /** UIDs of Pods with an event that says why they stay. */
  readonly kept: Set<string>
}

interface Marking {
  /** Absent if the Pod is gone, or stays ready. */
  readonly notReady?: PodResource | undefined
}

/** Pods are written in batches of this size. Each batch is decided anew, so that a withdrawn report stops the rest. */
const BATCH = 32
const RETRY_MS = 200
const OP = 'fastEndpointRemoval'

/**
 * Runs in every replica, because the leader may be on the dead node, and its Lease lasts much longer than this may
 * take. If two replicas write the same Pod, the resource version lets only one succeed.
 */
export class EndpointRemover implements Task {
  readonly name = 'fast endpoint removal'
  readonly #options: EndpointRemoverOptions
  readonly #queue: WorkQueue
  readonly #sliceWriter: SliceWriter | undefined
  readonly #markedNodes: MarkedNodes
  readonly #freshness: Freshness
  readonly #decisions: Counter
  readonly #outages = new Map<string, Outage>()
  /** The verdict that was logged last, by node. */
  readonly #logged = new Map<string, RemovalVerdict['code']>()
  readonly #subscriptions = new Subscriptions()

  constructor(options: EndpointRemoverOptions) {
    const { clock, log, metrics } = options
    this.#options = options
    const backoffMs = (failures: number) => Math.min(failures, 5) * RETRY_MS
    this.#queue = new WorkQueue({ name: this.name, clock, log, backoffMs, handle: () => this.#reconcile() })
    const isReported = (node: string) => this.#outages.has(node)
    this.#sliceWriter = options.backends && new SliceWriter({ ...options, isReported, backoffMs })
    this.#markedNodes = new MarkedNodes(options)
    this.#freshness = new Freshness(options)
    this.#decisions = metrics.counter(CONTROLLER_METRICS.deadNodePods)
  }

  start(): void {
    const { states, slices, layer2Statuses, bgpStatuses } = this.#options
    const review = () => this.#queue.add(this.name)
    const reviewInOutage = () => {
      if (this.#outages.size > 0) review()
    }
    this.#subscriptions.add(
      states.subscribe(({ object }) => this.#freshness.follow(object)),
      states.subscribe(review),
      slices.subscribe(reviewInOutage),
      layer2Statuses.subscribe(reviewInOutage),
      bgpStatuses.subscribe(reviewInOutage),
    )
    this.#queue.start()
  }

  async stop(): Promise<void> {
    this.#subscriptions.end()
    await Promise.all([this.#queue.stop(), this.#sliceWriter?.stop()])
  }

  async #reconcile(): Promise<'done' | 'retry'> {
    await null // a list notifies once for each object, and all of them must be in the cache
    const reported = agreed(this.#judge(0))
    this.#followOutages(reported)
    const stillMarked = reported.size === 0 ? 0 : (await this.#markedNodes.find(reported)).size
    const decisions = this.#decide(this.#judge(stillMarked))
    for (const decision of decisions.filter(({ remove }) => !remove)) this.#keep(decision)
    const due = decisions.filter(({ remove }) => remove)
    const result = due.length === 0 ? 'done' : await this.#removeBatch(due)
    if (decisions.some(({ reason }) => reason.code === 'staleReports')) await this.#freshness.request()
    return result
  }

  async #removeBatch(due: readonly PodDecision[]): Promise<'done' | 'retry'> {
    const slicesBefore = this.#options.slices.list()
    const markings = await Promise.all(this.#batchOf(due).map(decision => this.#remove(decision)))
    const notReady = markings.flatMap(marking => marking?.notReady ?? [])
    this.#sliceWriter?.add(notReady, slicesBefore)
    const goesOn = due.length > BATCH && markings.some(Boolean)
    if (goesOn) this.#queue.add(this.name)
    return goesOn || markings.every(Boolean) ? 'done' : 'retry'
  }

  /** It begins at a random Pod, so that replicas share the work instead of competing for the same Pods. */
  #batchOf(due: readonly PodDecision[]): readonly PodDecision[] {
    if (due.length <= BATCH) return due
    const start = Math.floor(this.#options.random.next() * due.length)
    return [...due, ...due].slice(start, start + BATCH)
  }

  #judge(stillMarked: number): Map<string, RemovalVerdict> {
    const { states, namespace } = this.#options
    const speakers = states.list().filter(state => state.metadata.namespace === namespace && isSpeakerState(state))
    return judgeNodes(speakers.map(reportOf), finding => this.#freshness.isFresh(finding), stillMarked)
  }

  /** Without the Pods that are settled already. */
  #decide(all: ReadonlyMap<string, RemovalVerdict>): PodDecision[] {
    const { services, slices, nodes, layer2Statuses, bgpStatuses, backends, lbClass } = this.#options
    this.#logVerdicts(all)
    const verdicts = agreed(all)
    this.#followOutages(verdicts)
    if (verdicts.size === 0 || ![services, slices, nodes].every(({ synced }) => synced)) return []
    const decisions = decidePods({
      verdicts,
      slices: slices.list(),
      serviceOf: ref => services.get(ref),
      announcers: announcersByService(layer2Statuses.list(), bgpStatuses.list()),
      lbClass,
      backends: backends && backendKeys(backends),
    })
    return decisions.filter(({ pod, node }) => !this.#outages.get(node)?.settled.has(pod.uid))
  }

  #followOutages(verdicts: ReadonlyMap<string, RemovalVerdict>): void {
    for (const node of this.#outages.keys()) {
      if (verdicts.has(node)) continue
      this.#outages.delete(node)
      this.#markedNodes.forget()
    }
    for (const node of verdicts.keys())
      if (!this.#outages.has(node)) this.#outages.set(node, { settled: new Set(), kept: new Set() })
  }

  #logVerdicts(verdicts: ReadonlyMap<string, RemovalVerdict>): void {
    for (const node of this.#logged.keys()) if (!verdicts.has(node)) this.#logged.delete(node)
    for (const [node, { code, message }] of verdicts) {
      const before = this.#logged.get(node)
      const awaitsConfirmation = code === 'staleReports' && before === 'nodeUnreachable'
      if (code === before || awaitsConfirmation) continue
      this.#logged.set(node, code)
      this.#options.log.info({ op: OP, node, reason: code, msg: message })
    }
  }

  #keep(decision: PodDecision): void {
    const { pod, node, reason } = decision
    const { kept } = this.#outages.get(node)!
    // Stale reports are no news about a Pod: a controller that was cut off reads those of an outage that is over.
    if (kept.has(pod.uid) || reason.code === 'staleReports') return
    kept.add(pod.uid)
    this.#options.recorder.event(eventTarget(pods, pod), 'Warning', 'EndpointKept', reason.message)
    this.#record('kept', decision)
  }

  /** Undefined if it has to be tried again. */
  async #remove(decision: PodDecision): Promise<Marking | undefined> {
    const { log } = this.#options
    const { pod, node } = decision
    try {
      const marking = await this.#markIfSafe(decision)
      this.#outages.get(node)?.settled.add(pod.uid)
      return marking
    } catch (error) {
      const isRace = error instanceof KubeError && error.code === 'CONFLICT'
      if (!isRace) log.error({ op: OP, pod: objectKey(pod), node, error, msg: 'failed to mark the Pod as not ready' })
      return undefined
    }
  }

  /** @throws KubeError */
  async #markIfSafe(decision: PodDecision): Promise<Marking> {
    const { kube, nodes, recorder, clock } = this.#options
    const { message } = decision.reason
    const pod = await readPod(decision, kube)
    if (pod === undefined || !isPodReady(pod)) return { notReady: pod }
    const risk = await deletionRiskOf(pod, nodes, kube)
    if (risk !== undefined) {
      this.#keep(keepInstead(decision, risk))
      return {}
    }
    const notReady = await markNotReady(pod, message, kube, clock)
    if (notReady === undefined) return {}
    recorder.event(eventTarget(pods, decision.pod), 'Warning', 'EndpointRemoved', `marked as not ready: ${message}`)
    this.#record('removed', decision)
    return { notReady }
  }

  #record(action: 'removed' | 'kept', { pod, node, reason }: PodDecision): void {
    this.#decisions.inc({ action, reason: reason.code })
    this.#options.log.warn({ op: OP, pod: objectKey(pod), node, action, reason: reason.code, msg: reason.message })
  }
}

/** The report of a speaker that has died since may stay for long. It must not make two outages look like one. */
function agreed(verdicts: ReadonlyMap<string, RemovalVerdict>): Map<string, RemovalVerdict> {
  return new Map([...verdicts].filter(([, { code }]) => code !== 'tooFewReports'))
}
