/**
 * Leader election with a coordination.k8s.io/v1 Lease. It does not depend on the clocks of other machines: a holder
 * counts as alive for its lease duration after WE last saw its record change. The holder gives up `renewDeadlineMs`
 * after it SENT its last accepted renewal, and others start `durationMs` after they saw it. So the old leader has
 * stopped before a new one starts, whatever happens to clocks and network.
 */
import { type LeaseResource, leases } from '../../api/index.ts'
import type { ObjectRef } from '../../core/kubernetes/object.ts'
import {
  type Clock,
  type KubeApi,
  KubeError,
  type Logger,
  MissingPermission,
  type Random,
  type Task,
  type Timer,
} from '../../ports/index.ts'
import { pause } from './retry.ts'

export interface LeaderElectionOptions {
  /** Returns an API whose calls have a time limit. */
  readonly api: { within(callMs: number): KubeApi }
  readonly clock: Clock
  readonly random: Random
  readonly log: Logger
  readonly lease: ObjectRef
  /** Identifies the process, e.g. by Pod name. A process that restarts with the same identity continues at once. */
  readonly identity: string
  readonly onStarted: () => void
  /** Called when this process no longer leads. On a clean stop, the Lease is released after this has resolved. */
  readonly onStopped: () => void | Promise<void>
  /** Defaults 15 s, 10 s and 2 s. */
  readonly durationMs?: number
  readonly renewDeadlineMs?: number
  readonly retryMs?: number
}

type Spec = NonNullable<LeaseResource['spec']>

/** A fraction of the renewal deadline. If a call has no answer, there is time for two more on other connections. */
const CALL_SHARE = 0.3

export class LeaderElection implements Task {
  readonly name = 'leader election'
  readonly #options: Required<LeaderElectionOptions>
  readonly #api: KubeApi
  readonly #permission: MissingPermission
  readonly #stopping = new AbortController()
  #running: Promise<void> | undefined
  /** The last known record, and the monotonic time at which we saw it change. */
  #seen: { text: string; atMs: number } | undefined
  /** The Lease as our last request left it, if that was an accepted write. */
  #written: LeaseResource | undefined
  #leading = false
  #deadlineMs = 0
  #deadline: Timer | undefined
  /** Upstream's manifests do not allow Leases. Then this process leads without one, as upstream's controller does. */
  #unguarded = false

  constructor(options: LeaderElectionOptions) {
    this.#options = { durationMs: 15_000, renewDeadlineMs: 10_000, retryMs: 2_000, ...options }
    const { api, clock, lease, renewDeadlineMs } = this.#options
    this.#api = api.within(renewDeadlineMs * CALL_SHARE)
    this.#permission = new MissingPermission(this.#api, clock, {
      type: leases,
      verbs: ['get', 'create', 'update'],
      ...lease,
    })
  }

  /** To be checked right before acting. False if a suspended process continues after its time has run out. */
  get leading(): boolean {
    return this.#leading && this.#options.clock.monotonic() < this.#deadlineMs
  }

  start(): void {
    this.#running ??= this.#run()
  }

  async stop(): Promise<void> {
    this.#stopping.abort()
    await this.#running
    if (!this.#leading) return
    await this.#stopLeading('shutting down')
    if (!this.#unguarded) await this.#release()
  }

  async #run(): Promise<void> {
    const { clock, random, retryMs } = this.#options
    while (!this.#stopping.signal.aborted) {
      const sentMs = clock.monotonic()
      try {
        const ours = await this.#acquireOrRenew()
        this.#permission.granted()
        this.#options.log.recovered({ op: 'leaderElection' }, 'the lease can be read and written again')
        if (ours) this.#renewed(sentMs)
      } catch (error) {
        await this.#failed(error)
      }
      const waitedMs = clock.monotonic() - sentMs
      await pause(clock, retryMs * (1 + random.next() / 5) - waitedMs, this.#stopping.signal)
    }
  }

  async #failed(error: unknown): Promise<void> {
    if (this.#unguarded) return
    // Processes that find the Lease free at the same time all write it, and only one succeeds.
    const wasSlower = error instanceof KubeError && ['ALREADY_EXISTS', 'CONFLICT'].includes(error.code)
    if (wasSlower && !this.#leading) return
    if (await this.#permission.explains(error)) this.#leadUnguarded(error)
    else this.#options.log.warn({ op: 'leaderElection', error, msg: 'failed to acquire or renew the lease' })
  }

  /** True if we hold the Lease, false if another process does. Rejects if this is unknown. */
  async #acquireOrRenew(): Promise<boolean> {
    const { lease, identity } = this.#options
    if (await this.#renewUnread()) return true
    const current = await this.#get()
    if (current === undefined) {
      this.#written = await this.#api.create(leases, { metadata: { ...lease }, spec: this.#record({}) })
      return true
    }
    const spec = current.spec ?? {}
    if (spec.holderIdentity && spec.holderIdentity !== identity && this.#isAlive(spec)) {
      await this.#stopLeading(`the lease is held by ${spec.holderIdentity}`)
      return false
    }
    await this.#write(current)
    return true
  }

  /** Saves the read, as client-go does: the server refuses the write if the Lease has changed since our last one. */
  async #renewUnread(): Promise<boolean> {
    const written = this.#written
    if (written === undefined) return false
    this.#written = undefined
    try {
      await this.#write(written)
      return true
    } catch (error) {
      if (error instanceof KubeError && ['CONFLICT', 'NOT_FOUND'].includes(error.code)) return false
      throw error
    }
  }

  async #write(before: LeaseResource): Promise<void> {
    this.#written = await this.#api.replace(leases, { ...before, spec: this.#record(before.spec ?? {}) })
  }

  async #get(): Promise<LeaseResource | undefined> {
    try {
      return await this.#api.get(leases, this.#options.lease)
    } catch (error) {
      if (error instanceof KubeError && error.code === 'NOT_FOUND') return undefined
      throw error
    }
  }

  #isAlive(spec: Spec): boolean {
    const nowMs = this.#options.clock.monotonic()
    const text = JSON.stringify(spec)
    if (this.#seen?.text !== text) this.#seen = { text, atMs: nowMs }
    return nowMs < this.#seen.atMs + (spec.leaseDurationSeconds ?? this.#options.durationMs / 1000) * 1000
  }

  /** Our record after the given one. */
  #record(before: Spec): Spec {
    const { identity, clock, durationMs } = this.#options
    const now = microTime(clock.now())
    const same = before.holderIdentity === identity
    return {
      holderIdentity: identity,
      leaseDurationSeconds: Math.ceil(durationMs / 1000),
      acquireTime: same ? (before.acquireTime ?? now) : now,
      renewTime: now,
      leaseTransitions: (before.leaseTransitions ?? 0) + (same || before.holderIdentity === undefined ? 0 : 1),
    }
  }

  /** Counts from the time of the request, because the answer may have taken long. */
  #renewed(sentMs: number): void {
    const { clock, renewDeadlineMs, log, identity, onStarted } = this.#options
    const deadlineMs = sentMs + renewDeadlineMs
    const leftMs = deadlineMs - clock.monotonic()
    if (leftMs <= 0 || this.#stopping.signal.aborted) return
    this.#deadline?.cancel()
    this.#unguarded = false
    this.#deadlineMs = deadlineMs
    this.#deadline = clock.after(leftMs, () => void this.#stopLeading('the lease could not be renewed in time'))
    if (this.#leading) return
    this.#leading = true
    log.info({ op: 'leaderElection', identity, msg: 'became leader' })
    onStarted()
  }

  #leadUnguarded(error: unknown): void {
    const { log, identity, onStarted } = this.#options
    if (this.#stopping.signal.aborted) return
    this.#unguarded = true
    this.#deadline?.cancel()
    this.#deadlineMs = Number.POSITIVE_INFINITY
    const msg = 'no permission to use a lease: leading without one, make sure that no second controller runs'
    log.warn({ op: 'leaderElection', identity, error, fallback: true, msg })
    if (this.#leading) return
    this.#leading = true
    onStarted()
  }

  async #stopLeading(reason: string): Promise<void> {
    this.#deadline?.cancel()
    if (!this.#leading) return
    this.#leading = false
    this.#options.log.info({ op: 'leaderElection', identity: this.#options.identity, reason, msg: 'stopped leading' })
    try {
      await this.#options.onStopped()
    } catch (error) {
      this.#options.log.error({ op: 'leaderElection', error, msg: 'stopping failed' })
    }
  }

  /** An empty holder lets another process start at once. */
  async #release(): Promise<void> {
    const { identity, clock, log } = this.#options
    try {
      const current = await this.#get()
      if (current?.spec?.holderIdentity !== identity) return
      const spec = { ...current.spec, holderIdentity: '', leaseDurationSeconds: 1, renewTime: microTime(clock.now()) }
      await this.#api.replace(leases, { ...current, spec })
    } catch (error) {
      log.warn({ op: 'leaderElection', error, msg: 'failed to release the lease' })
    }
  }
}

/** meta/v1 MicroTime. */
function microTime(ms: number): string {
  return new Date(ms).toISOString().replace('Z', '000Z')
}
