/** Applies the cluster's configuration as long as it is valid. */

import type { ConfigSnapshot, ConfigurationStateResource, ParseOptions } from '../../../api/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import { type Config, formatProblem, type Problem, sameConfig } from '../../../core/config/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import { formatTimestamp } from '../../../core/kubernetes/timestamp.ts'
import type { Clock, Informer, KubeApi, Logger, Metrics, Random, Task } from '../../../ports/index.ts'
import type { ConfigRefusal, ConfigStatus } from '../../../speaker-api/index.ts'
import { WorkQueue } from '../queue.ts'
import type { SyncResult } from '../sync.ts'
import { dumpOf } from './dump.ts'
import { KnownNodes } from './known-nodes.ts'
import { type ClientMetrics, clientMetrics, type OutcomeTimes, outcomeTimes } from './metrics.ts'
import { parseValidParts, type ValidParts } from './parts.ts'
import { type ConfigSources, changeMatters, snapshotOf, sourcesOf } from './sources.ts'
import { StateReporter } from './state.ts'
import { differences, type Generations, generationsOf, refusalOf } from './status.ts'

export interface ConfigLoaderOptions {
  readonly kube: KubeApi
  readonly clock: Clock
  /** For jitter in the delays after failures. */
  readonly random?: Random
  readonly log: Logger
  readonly metrics: Metrics
  /** The MetalLB namespace. */
  readonly namespace: string
  /** The node of a speaker. Absent in the controller. */
  readonly node?: string
  /** This process's Pod, which owns the ConfigurationState. Absent outside a cluster. */
  readonly pod?: { readonly name: string; readonly uid: string }
  readonly sources: ConfigSources
  /** The rules of the BGP mode, and whether Secrets are passed on. */
  readonly parse?: Omit<ParseOptions, 'node'>
  readonly states: Informer<ConfigurationStateResource>
  /** Annotations of the ConfigurationState. Call `annotationsChanged` when they change. */
  readonly annotations?: () => Readonly<Record<string, string | undefined>>
  /** Applies the new configuration, or keeps the old one. A rejection counts as `error`. */
  readonly apply: (config: Config) => SyncResult | Promise<SyncResult>
  /** Why `apply` has last answered with an error, if that is known. */
  readonly whyNotApplied?: () => string | undefined
}

/** How many errors of one configuration are logged. The others are only counted. */
const LOGGED_PROBLEMS = 20

const PARSE_FAILED = 'failed to parse the configuration'

/** The queue keys: load the configuration, write the ConfigurationState. */
const CONFIG = 'config'
const STATE = 'state'

export class ConfigLoader implements Task {
  readonly name: string
  readonly #options: ConfigLoaderOptions
  readonly #log: Logger
  readonly #metrics: ClientMetrics
  readonly #times: OutcomeTimes
  readonly #queue: WorkQueue
  readonly #state: StateReporter
  readonly #nodes: KnownNodes | undefined
  readonly #subscriptions = new Subscriptions()
  /** The last configuration passed to `apply`. Undefined after a temporary failure. */
  #last: { config: Config; applied: boolean } | undefined
  #reporting = true
  /** The newest result of parsing. A speaker uses parts even of a configuration that it answers with `error`. */
  #parsed: ValidParts | undefined
  /** The stored configuration was valid as a whole at some time since the start. */
  #wasValid = false
  #attempted = false
  #trigger = ''
  /** The configuration in force, the objects that it comes from, and since when it is in force. */
  #inForce: { readonly config: Config; readonly generations: Generations; readonly sinceMs: number } | undefined
  #failure: Pick<ConfigStatus, 'refused' | 'refusal'> | undefined
  #daemonRefusal: ConfigRefusal | undefined

  constructor(options: ConfigLoaderOptions) {
    const { clock, metrics, log } = options
    this.#options = options
    this.name = options.node === undefined ? 'PoolReconciler' : 'ConfigReconciler'
    this.#log = log.with({ controller: this.name })
    this.#metrics = clientMetrics(metrics)
    this.#times = outcomeTimes(metrics)
    this.#metrics.configLoaded.set(0)
    this.#metrics.configStale.set(0)
    this.#state = new StateReporter({ ...options, log: this.#log })
    this.#nodes = options.sources.nodes && new KnownNodes(options.sources.nodes)
    const handle = (key: string) => (key === CONFIG ? this.#reconcile() : this.#report())
    this.#queue = new WorkQueue({ name: this.name, clock, random: options.random, log: this.#log, handle })
  }

  /** Waits until every cache is complete, because half a configuration would remove addresses. */
  start(): void {
    const { sources, states, node } = this.#options
    this.#subscriptions.add(this.#nodes?.follow())
    for (const [source, informer] of sourcesOf(sources)) {
      const end = informer.subscribe(change => {
        if (changeMatters(sources, source, change, node)) this.#enqueue(objectKey(change.object.metadata))
      })
      this.#subscriptions.add(end)
    }
    this.#subscriptions.add(
      states.subscribe(({ object }) => {
        if (objectKey(object.metadata) === objectKey(this.#state.object)) this.#queue.add(STATE)
      }),
    )
    this.#enqueue('start')
    void states.whenSynced().then(() => this.#queue.add(STATE))
    void Promise.all(sourcesOf(sources).map(([, informer]) => informer.whenSynced())).then(() => this.#queue.start())
  }

  async stop(): Promise<void> {
    this.#subscriptions.end()
    await this.#queue.stop()
  }

  /**
   * A speaker that has never had a valid configuration may lack what its predecessor served. It stays unready, so that
   * a rollout leaves the other speakers running. The controller must be ready, or its webhook would refuse the repair.
   */
  ready(): true | string {
    if (this.#attempted) {
      if (this.#wasValid || this.#options.node === undefined) return true
      return `no valid configuration since the start: ${this.#failure?.refused?.split('\n', 1)[0]}`
    }
    const missing = sourcesOf(this.#options.sources).filter(([, informer]) => !informer.synced)
    if (missing.length === 0) return 'the configuration has not been loaded yet'
    return `waiting for the first list of ${missing.map(([source]) => source).join(', ')}`
  }

  /**
   * Controllers share one ConfigurationState, and only the leader writes it. Two releases may word a problem
   * differently and would overwrite each other forever.
   */
  setReporting(reporting: boolean): void {
    this.#reporting = reporting
    if (reporting) this.#queue.add(STATE)
  }

  /** Sets why the routing daemon refuses the configuration in force. Undefined if it accepts it. */
  setRefusal(why: ConfigRefusal | undefined): void {
    this.#daemonRefusal = why
    this.#enqueue('routing daemon')
  }

  annotationsChanged(): void {
    this.#queue.add(STATE)
  }

  /** Says which configuration is in force, and why the newest is not. */
  status(): ConfigStatus {
    const { sources, namespace } = this.#options
    if (this.#inForce === undefined) return { differs: [], ...this.#failure }
    const { generations, sinceMs } = this.#inForce
    const since = formatTimestamp(sinceMs)
    if (this.#failure === undefined) return { since, differs: [] }
    return {
      since,
      ...this.#failure,
      differs: differences(generations, generationsOf(snapshotOf(sources, namespace))),
    }
  }

  /**
   * Whether the pools in force are known to lack changes: their watch is interrupted, or its news is not applied yet.
   * Namespaces count only if a pool selects them by their labels.
   */
  get arePoolsBehind(): boolean {
    const { pools, namespaces } = this.#options.sources
    if (pools.isBehind || this.#queue.isWaiting(CONFIG)) return true
    if (!namespaces.isBehind) return false
    return pools.list().some(({ spec }) => spec?.serviceAllocation?.namespaceSelectors?.length)
  }

  /** Of the objects in force. Undefined if there is no configuration. */
  generations(): Generations | undefined {
    return this.#inForce?.generations
  }

  #enqueue(trigger: string): void {
    this.#trigger = trigger
    this.#queue.add(CONFIG)
  }

  async #report(): Promise<'done' | 'retry'> {
    return this.#reporting && this.#options.states.synced ? await this.#state.reconcile() : 'done'
  }

  async #reconcile(): Promise<'done' | 'retry'> {
    const trigger = this.#trigger
    // A speaker loads again for each Node and Namespace. Its log shows these lines where announcements change.
    const level = this.#options.node === undefined ? 'info' : 'debug'
    this.#log[level]({ 'start reconcile': trigger })
    this.#metrics.updates.inc()
    const outcome = await this.#load()
    this.#attempted = true
    if (this.#options.states.synced) this.#queue.add(STATE)
    this.#log[level]({ 'end reconcile': trigger })
    return outcome
  }

  async #load(): Promise<'done' | 'retry'> {
    const { node, parse } = this.#options
    const snapshot = this.#snapshot()
    this.#log.debug(() => ({ [node === undefined ? 'metallb CRs' : 'metallb CRs and Secrets']: dumpOf(snapshot) }))
    if (node !== undefined && !snapshot.nodes?.some(({ metadata }) => metadata.name === node))
      return this.#missing(node)
    const options = { ...parse, ...(node === undefined ? {} : { node }) }
    const parsed = parseValidParts(snapshot, options, this.#parsed)
    this.#logProblems(parsed.problems)
    if (!('config' in parsed)) {
      this.#refuse(parsed.problems)
      return 'done' // any change of a watched object starts the next attempt
    }
    this.#parsed = parsed
    this.#wasValid ||= parsed.problems.length === 0
    this.#log.debug(() => ({ 'rendered config': dumpOf(parsed.config) }))
    if (this.#last === undefined || !sameConfig(this.#last.config, parsed.config)) {
      for (const warning of parsed.warnings) this.#logProblem(warning)
      return this.#apply(parsed, snapshot)
    }
    this.#log.debug({ event: 'configuration did not change, ignoring' })
    // A configuration that was not applied stays stale until something changes.
    if (this.#last.applied) this.#settle(parsed)
    else this.#fail()
    return 'done'
  }

  /** The objects in the caches, including deleted Nodes whose speakers may still run. */
  #snapshot(): ConfigSnapshot {
    const { sources, namespace } = this.#options
    const snapshot = snapshotOf(sources, namespace)
    return this.#nodes === undefined ? snapshot : { ...snapshot, nodes: this.#nodes.list() }
  }

  /**
   * The Node object is missing, so it is unknown which peers and advertisements are for this node. Its creation starts
   * the next attempt.
   */
  #missing(node: string): 'done' {
    const message = `failed to get node for ${node}`
    this.#log.error({ message, error: `node "${node}" not found` })
    this.#refuseFor(message)
    this.#state.report({ kind: 'nodeMissing', message })
    return 'done'
  }

  /** The configuration is invalid, as a whole or in a part. */
  #refuse(problems: readonly Problem[]): void {
    const errors = errorsOf(problems)
    const why = errors.map(formatProblem).join('\n')
    this.#metrics.configStale.set(1)
    this.#refuseFor(why, errors[0] && refusalOf(errors[0]))
    this.#state.report({ kind: 'invalid', message: `configuration error: ${why}` })
  }

  async #apply(parsed: ValidParts, snapshot: ConfigSnapshot): Promise<'done' | 'retry'> {
    const { config } = parsed
    const result = await this.#attempt(config)
    switch (result) {
      case 'success':
        this.#last = { config, applied: true }
        this.#settle(parsed)
        this.#log.recovered({ event: 'reload failed, retry' })
        this.#log.recovered({ event: 'reload failed, no retry' })
        if (this.#options.node !== undefined) this.#log.info({ event: 'force service reload' })
        this.#log.info({ event: 'config reloaded', ...(parsed.kept.length > 0 && { unchanged: parsed.kept }) })
        return 'done'
      case 'error':
      case 'error, no retry': {
        const retry = result === 'error'
        this.#last = retry ? undefined : { config, applied: false }
        this.#metrics.updateErrors.inc()
        this.#fail()
        const event = retry ? 'reload failed, retry' : 'reload failed, no retry'
        this.#log.error({ event, error: this.#failure?.refused, 'metallb CRs and Secrets': dumpOf(snapshot) })
        return retry ? 'retry' : 'done'
      }
    }
  }

  async #attempt(config: Config): Promise<SyncResult> {
    try {
      return await this.#options.apply(config)
    } catch (error) {
      this.#log.error({ error, msg: 'applying the configuration failed' })
      return 'error'
    }
  }

  /** If the objects changed but mean the same, the configuration in force keeps its age. */
  #settle({ config, objects, problems }: ValidParts): void {
    const before = this.#inForce
    const isSame = before !== undefined && sameConfig(before.config, config)
    const sinceMs = isSame ? before.sinceMs : this.#options.clock.now()
    this.#inForce = { config, generations: generationsOf(objects), sinceMs }
    if (problems.length > 0) this.#refuse(problems)
    else this.#succeed()
  }

  #succeed(): void {
    const { node, sources } = this.#options
    this.#metrics.configLoaded.set(1)
    this.#metrics.configStale.set(0)
    // A node without an object keeps its last labels.
    if (node !== undefined && sources.nodes?.get({ name: node }) === undefined) {
      this.#missing(node)
      return
    }
    if (this.#daemonRefusal !== undefined) {
      this.#metrics.configStale.set(1)
      this.#refuseFor(this.#daemonRefusal.message, this.#daemonRefusal)
      this.#state.report({ kind: 'invalid', message: `configuration error: ${this.#daemonRefusal.message}` })
      return
    }
    this.#failure = undefined
    this.#times.success.set(this.#seconds())
    this.#state.report({ kind: 'valid' })
  }

  #fail(): void {
    this.#metrics.configStale.set(1)
    const message = 'configuration error: general handler sync state error'
    this.#refuseFor(this.#options.whyNotApplied?.() ?? 'it could not be applied: the log says why')
    this.#state.report({ kind: 'invalid', message })
  }

  #refuseFor(refused: string, refusal?: ConfigRefusal): void {
    this.#failure = refusal === undefined ? { refused } : { refused, refusal }
    this.#times.error.set(this.#seconds())
  }

  #seconds(): number {
    return Math.floor(this.#options.clock.now() / 1000)
  }

  #logProblems(problems: readonly Problem[]): void {
    const errors = errorsOf(problems)
    if (errors.length === 0) this.#log.recovered({ msg: PARSE_FAILED }, 'the configuration is valid again')
    for (const problem of errors.slice(0, LOGGED_PROBLEMS)) this.#logProblem(problem)
    if (errors.length > LOGGED_PROBLEMS)
      this.#log.error({ msg: PARSE_FAILED, error: `${errors.length} problems in total` })
  }

  #logProblem({ kind, namespace, name, path, message, hint, severity }: Problem): void {
    const where = { kind, name, ...(namespace ? { namespace } : {}), ...(path ? { field: path } : {}) }
    const fields = { ...where, ...(hint ? { hint } : {}), error: message }
    if (severity === 'error') this.#log.error({ ...fields, msg: PARSE_FAILED })
    else this.#log.warn({ ...fields, msg: 'configuration warning' })
  }
}

function errorsOf(problems: readonly Problem[]): Problem[] {
  return problems.filter(({ severity }) => severity === 'error')
}
