/** Keeps one FRRConfiguration as desired, with few writes. */
import { type FRRConfigurationResource, frrConfigurations } from '../../../api/index.ts'
import type { ObjectRef, OwnerReference } from '../../../core/kubernetes/object.ts'
import { type Clock, type Informer, type KubeApi, KubeError, type Logger, type Task } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'
import { WorkQueue } from '../../shared/queue.ts'
import { canonical } from './same.ts'
import type { FrrSpec } from './spec.ts'

/**
 * After a write, further changes are gathered for so long. frr-k8s waits 3 s from the first change until it configures
 * FRR, so this delays nothing.
 */
const GATHER_MS = 1000
/** Short, so that the write follows soon after an outage of the API server, however long it was. */
const MAX_BACKOFF_MS = 5000
/** Dropped fields are written again after this time, because frr-k8s may have been upgraded. */
const REWRITE_MS = 300_000

const WRITE_FAILED = 'failed to write the FRRConfiguration'
const KEY = 'configuration'

export interface Desired {
  readonly spec: FrrSpec
  /** Kubernetes deletes the object together with it. */
  readonly owner?: OwnerReference
}

export interface WriterOptions {
  readonly ref: Required<ObjectRef>
  readonly kube: KubeApi
  /** Has at least the object `ref`. */
  readonly configurations: Informer<FRRConfigurationResource>
  readonly clock: Clock
  readonly log: Logger
  /** Undefined while the desired object is not known. Then nothing is written or deleted. */
  readonly desired: () => Desired | undefined
  /** Called without an error when the object is as desired, and with one when it could not be written. */
  readonly onResult: (error?: KubeError) => void
  /** Called when the API server begins to drop a field, because the CRD lacks it. */
  readonly onDropped: (fields: readonly string[]) => void
}

export class ConfigurationWriter implements Task {
  readonly name = 'FRRConfiguration'
  readonly #options: WriterOptions
  readonly #queue: WorkQueue
  readonly #rewrite: Alarm
  #writtenAt = Number.NEGATIVE_INFINITY
  /**
   * Our last write, as sent and as the API server answered: an older frr-k8s drops fields, a newer one adds defaults.
   */
  #last: { readonly sent: string; readonly kept: string } | undefined
  /** The answer to our last write, until the cache has it. */
  #ahead: FRRConfigurationResource | undefined
  #dropped: readonly string[] = []
  #events = 0
  #unsubscribe = () => {}

  constructor(options: WriterOptions) {
    this.#options = options
    const { clock, log } = options
    const backoffMs = (failures: number) => Math.min(MAX_BACKOFF_MS, 100 * 2 ** failures)
    this.#queue = new WorkQueue({ name: this.name, clock, log, backoffMs, handle: () => this.#sync() })
    this.#rewrite = new Alarm(clock, () => {
      this.#last = undefined
      this.#queue.add(KEY)
    })
  }

  /** The fields that the API server dropped from the last write. */
  get dropped(): readonly string[] {
    return this.#dropped
  }

  start(): void {
    const { configurations, ref } = this.#options
    this.#unsubscribe = configurations.subscribe(({ object: { metadata } }) => {
      if (metadata.name !== ref.name || metadata.namespace !== ref.namespace) return
      this.#events++
      this.#ahead = undefined
      this.#queue.add(KEY)
    })
    void configurations.whenSynced().then(() => this.#queue.start())
  }

  async stop(): Promise<void> {
    this.#unsubscribe()
    await this.#queue.stop()
    this.#rewrite.set(undefined)
  }

  /** To be called when the desired object has changed. `urgent` writes without gathering further changes. */
  changed(urgent: boolean): void {
    const waitMs = urgent ? 0 : this.#writtenAt + GATHER_MS - this.#options.clock.monotonic()
    if (waitMs > 0) this.#queue.addAfter(KEY, waitMs)
    else this.#queue.add(KEY)
  }

  async #sync(): Promise<'done' | 'retry'> {
    const desired = this.#options.desired()
    if (desired === undefined) return 'done'
    const { log, onResult, ref } = this.#options
    try {
      await this.#write(desired)
      log.recovered({ op: 'frr-k8s', msg: WRITE_FAILED })
      onResult()
      return 'done'
    } catch (error) {
      if (!(error instanceof KubeError)) throw error
      if (error.code === 'CONFLICT' || error.code === 'ALREADY_EXISTS') return 'retry' // the cache is behind
      log.error({ op: 'frr-k8s', configuration: `${ref.namespace}/${ref.name}`, error, msg: WRITE_FAILED })
      onResult(error)
      return 'retry'
    }
  }

  async #write({ spec, owner }: Desired): Promise<void> {
    const { kube, ref, configurations, clock, log } = this.#options
    const current = this.#ahead ?? configurations.get(ref)
    const sent = canonical(spec)
    const events = this.#events
    if (current !== undefined && this.#isSame(current, sent) && isOwned(current, owner)) return
    const event = 'sent new config to the controller'
    log.debug(() => ({ component: 'frrk8s', event, config: withoutPasswords(spec) }))
    const ownerReferences = owner && [owner]
    const metadata = { ...(current?.metadata ?? ref), ...(ownerReferences && { ownerReferences }) }
    const answer = await (current === undefined
      ? kube.create(frrConfigurations, { metadata, spec })
      : kube.replace(frrConfigurations, { ...current, metadata, spec }))
    this.#writtenAt = clock.monotonic()
    const isChanged = answer.metadata.resourceVersion !== current?.metadata.resourceVersion
    if (isChanged && this.#events === events) this.#ahead = answer
    this.#last = { sent, kept: canonical(answer.spec) }
    this.#noteDropped(missingFields(spec, answer.spec))
    log.info({ op: 'frr-k8s', event: 'configurationWritten', msg: 'wrote the FRRConfiguration of this node' })
  }

  /** Only fields that the API server dropped are a problem. Those that it added are defaults. */
  #noteDropped(fields: readonly string[]): void {
    const { clock, log, onDropped } = this.#options
    const isKnown = fields.every(field => this.#dropped.includes(field))
    this.#dropped = fields
    this.#rewrite.set(fields.length > 0 ? clock.monotonic() + REWRITE_MS : undefined)
    if (isKnown) return
    const msg = 'the installed CRD of FRRConfiguration lacks fields that are written: frr-k8s may be too old'
    log.warn({ op: 'frr-k8s', fields, msg })
    onDropped(fields)
  }

  #isSame({ spec }: FRRConfigurationResource, sent: string): boolean {
    const is = canonical(spec)
    return is === sent || (this.#last?.sent === sent && this.#last.kept === is)
  }
}

function isOwned({ metadata: { ownerReferences = [] } }: FRRConfigurationResource, owner?: OwnerReference): boolean {
  return owner === undefined || ownerReferences.some(({ uid }) => uid === owner.uid)
}

/** As JSON, for the log. */
function withoutPasswords(spec: FrrSpec): string {
  return JSON.stringify(spec, (name, value: unknown) => (name === 'password' ? '<retracted>' : value))
}

/** Names of fields that are in the first value, at whatever depth, and not in the second. */
function missingFields(sent: unknown, kept: unknown): string[] {
  const missing = new Set<string>()
  const compare = (a: unknown, b: unknown) => {
    if (a === null || typeof a !== 'object') return
    const other = (b ?? {}) as Record<string, unknown>
    for (const [name, value] of Object.entries(a)) {
      if (value === undefined) continue // not sent
      if (other[name] === undefined) missing.add(name)
      else compare(value, other[name])
    }
  }
  compare(sent, kept)
  return [...missing].sort()
}
