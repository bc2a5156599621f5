/**
 * Keeps new connections away from the Pods of the nodes that this node's speaker finds dead.
 *
 * This needs neither a majority nor the API server, and there are no rules while all nodes live. Open TCP connections
 * are not touched, so none breaks if a living node is taken for dead. A UDP flow that gets another Pod never returns,
 * so an answered one waits until a pause of the node is ruled out. Cluster IPs, nodePorts and SCTP are not covered.
 */
import type { EndpointSliceResource } from '../../../api/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import { LastingProblems } from '../../../core/reasons/lasting-problems.ts'
import type { Reason } from '../../../core/reasons/reason.ts'
import {
  AVOID_DEAD_NODES_METRICS,
  type AvoidanceKernel,
  type Datagram,
  type DatagramSocket,
  type Detour,
  type Informer,
  type Task,
  type Watches,
} from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'
import { decodeNotice, type Failure, NOTICE } from '../../shared/node-verdict/index.ts'
import type { FeatureOptions } from '../feature.ts'
import { type DataPlaneProblem, dataPlaneProblem, kernelProblem } from '../problems.ts'
import { RuleWriter } from '../rule-writer.ts'
import { type DetourPlan, planDetours } from './detours.ts'
import { FormerEndpoints } from './former-endpoints.ts'
import { ZONE_LABEL } from './topology.ts'

export interface AvoidDeadNodesOptions extends FeatureOptions {
  readonly kernel: AvoidanceKernel
  readonly socket: DatagramSocket
  readonly port: number
  readonly watches: Pick<Watches, 'testConnection'>
  readonly slices: Informer<EndpointSliceResource>
}

type Problem = DataPlaneProblem | Reason<'kernelError' | 'noSpeaker'>

const op = 'avoidDeadNodes'
/** A verdict that the speaker does not repeat is outdated after this time. */
const VERDICT_MS = 10 * NOTICE.intervalMs
/** A speaker that is replaced is back sooner. */
const NO_SPEAKER_MS = 6 * NOTICE.idleIntervalMs
/** Watches that fell behind this long before a node died did not fail with it, and kube-proxy's may work. */
const STALE_MS = 30_000

export class AvoidDeadNodes implements Task {
  readonly name = 'avoiding dead nodes'
  readonly #options: AvoidDeadNodesOptions
  readonly #writer: RuleWriter
  readonly #expiry: Alarm
  readonly #former: FormerEndpoints
  readonly #warnings = new LastingProblems()
  #dead: ReadonlyMap<string, Failure> = new Map()
  /** Flows are still bound to the Pods of a node that has just died. */
  #hasBoundFlows = false
  #noticeMs: number
  #currentMs: number
  #diedMs = 0
  readonly #subscriptions = new Subscriptions()

  constructor(options: AvoidDeadNodesOptions) {
    const { clock } = options
    this.#options = options
    this.#writer = new RuleWriter(clock, () => this.#write())
    this.#expiry = new Alarm(clock, () => this.#setDead(new Map()))
    this.#former = new FormerEndpoints(clock, () => this.#writer.writeSoon())
    this.#noticeMs = clock.monotonic()
    this.#currentMs = clock.monotonic()
  }

  start(): void {
    const { services, slices, socket } = this.#options
    const changed = () => {
      if (this.#dead.size > 0) this.#writer.writeSoon()
    }
    this.#subscriptions.add(
      slices.subscribe(change => this.#former.follow(change, node => this.#dead.has(node))),
      services.subscribe(changed),
      slices.subscribe(changed),
    )
    void Promise.all([services.whenSynced(), slices.whenSynced()]).then(() => this.#writer.writeSoon())
    socket.receive(datagram => this.#receive(datagram))
  }

  async stop(): Promise<void> {
    this.#subscriptions.end()
    this.#former.stop()
    this.#writer.stop()
    await this.#options.socket.close()
    this.#expiry.set(undefined)
  }

  ready(): true | string {
    const { services, slices } = this.#options
    return (services.synced && slices.synced) || 'the endpoints are not known yet'
  }

  #receive({ data, from, port }: Datagram): void {
    const { clock, kernel } = this.#options
    const dead = from === NOTICE.speakerAddress && port === this.#options.port ? decodeNotice(data) : undefined
    if (dead === undefined) return
    this.#noticeMs = clock.monotonic()
    this.#expiry.set(dead.size > 0 ? this.#noticeMs + VERDICT_MS : undefined)
    this.#setDead(dead)
    kernel.renewLease()
  }

  #setDead(dead: ReadonlyMap<string, Failure>): void {
    const { log, clock, watches, verdictChanges } = this.#options
    const died = [...dead].filter(([node]) => !this.#dead.has(node))
    const returned = [...this.#dead.keys()].filter(node => !dead.has(node))
    const isPauseRuledOut = [...dead].some(([node, now]) => !now.mayBePaused && this.#dead.get(node)?.mayBePaused)
    if (died.length + returned.length === 0 && !isPauseRuledOut) return
    if (this.#dead.size === 0) this.#diedMs = clock.monotonic()
    this.#dead = dead
    this.#hasBoundFlows ||= died.length > 0 || isPauseRuledOut
    this.#writer.writeNow()
    verdictChanges.notify()
    if (died.length > 0) watches.testConnection?.()
    if (this.#whyOff() !== undefined) return
    for (const [node, { code: reason }] of died)
      log.warn({ op, node, reason, msg: "new connections avoid the node's Pods" })
    for (const node of returned) log.info({ op, node, msg: "kube-proxy decides about the node's Pods again" })
  }

  #write(): void {
    const { kernel, services, slices, metrics, problems, clock } = this.#options
    if (this.ready() !== true) return
    if (!services.isBehind && !slices.isBehind) this.#currentMs = clock.monotonic()
    const off = this.#whyOff()
    const avoided = off === undefined ? this.#dead.size : 0
    metrics.gauge(AVOID_DEAD_NODES_METRICS.nodes).set(avoided)
    try {
      const detours = avoided === 0 ? [] : this.#detours()
      kernel.install(detours)
      if (this.#hasBoundFlows && detours.length > 0) this.#releaseFlows(detours)
      problems.update(off === undefined ? [] : [off])
    } catch (error) {
      problems.update([kernelProblem(error)])
    }
  }

  #detours(): readonly Detour[] {
    const { node, log } = this.#options
    const { detours, warnings } = this.#plan([...this.#dead.keys()])
    for (const msg of this.#warnings.update(node, warnings)) log.warn({ op, reason: 'overBudget', msg })
    return detours
  }

  #plan(deadNodes: readonly string[]): DetourPlan {
    const { services, slices, nodes, node, lbClass } = this.#options
    return planDetours({
      services: services.list(),
      slices: [...slices.list(), ...this.#former.slices],
      deadNodes: new Set(deadNodes),
      location: { node, zone: nodes.get({ name: node })?.metadata.labels?.[ZONE_LABEL] },
      lbClass,
      isStale: this.#diedMs - this.#currentMs > STALE_MS,
    })
  }

  #releaseFlows(detours: readonly Detour[]): void {
    const { kernel, log } = this.#options
    this.#hasBoundFlows = false
    const gone = [...this.#dead].filter(([, { mayBePaused }]) => !mayBePaused).map(([node]) => node)
    const ofGone = gone.length === this.#dead.size ? detours : this.#plan(gone).detours
    kernel
      .releaseFlows(detours, ofGone)
      .catch(error => log.warn({ op, error, msg: 'UDP flows stay with the dead Pods' }))
  }

  #whyOff(): Problem | undefined {
    const { dataPlane, clock, port } = this.#options
    const loss = 'dead nodes are not avoided'
    const problem = dataPlaneProblem(dataPlane.current(), loss)
    if (problem !== undefined || clock.monotonic() - this.#noticeMs < NO_SPEAKER_MS) return problem
    const cause = `no speaker with memberlist and --avoid-dead-nodes-port=${port} runs on the node`
    return { code: 'noSpeaker', message: `${loss}: ${cause}` }
  }
}
