/**
 * Implements the port Informer with list and watch. It recovers from every failure, as the table in README.md shows.
 */
import type { KubeObject, ObjectRef, ResourceType } from '../../core/kubernetes/object.ts'
import { isOlder } from '../../core/kubernetes/resource-version.ts'
import { type Change, type Informer, isTransient, KubeError, MissingPermission } from '../../ports/index.ts'
import { unlessAborted } from './abort.ts'
import { Backlog } from './backlog.ts'
import { ObjectCache } from './cache.ts'
import { PAGE_SIZE } from './client.ts'
import {
  type InformerOptions,
  type ReflectorContext,
  type ReflectorTiming,
  reduce,
  TIMING,
} from './informer-options.ts'
import { pause } from './retry.ts'
import { Selection } from './selection.ts'
import { type WatchEvent, watch, watchPath } from './watch.ts'

/** A watch that ends sooner counts as a failure, so that the next one is delayed. */
const SHORT_WATCH_MS = 1_000
const HTTP_GONE = 410

export interface InformerStatus {
  readonly type: string
  readonly synced: boolean
  readonly objects: number
  readonly resourceVersion?: string
  /** When the API last answered. Undefined before the first time. */
  readonly silentMs?: number
  readonly error?: string
}

const FAILED = 'list or watch failed'

export class Reflector<T extends KubeObject> implements Informer<T> {
  readonly type: ResourceType<T>
  readonly #context: ReflectorContext
  readonly #options: InformerOptions<T>
  readonly #timing: ReflectorTiming
  readonly #cache: ObjectCache<T>
  readonly #selection: Selection
  readonly #stopping = new AbortController()
  /** Ends the current list, watch or delay. */
  #attempt = new AbortController()
  readonly #backlog: Backlog
  #running: Promise<void> | undefined
  /** The version from which the next watch continues. Undefined: start with a list. */
  #version: string | undefined
  #relistAt = 0
  #streamsLists: boolean
  /** The objects of a streamed list that is not complete yet. */
  #streamed: T[] | undefined
  /** The last watch ran for its whole time or until GOAWAY, so nobody has restored a backup meanwhile. */
  #hasEndedInOrder = false
  #answeredAt: number | undefined
  /** When the server accepted the current watch. */
  #openedAt = Number.POSITIVE_INFINITY
  #error: KubeError | undefined
  #synced = false
  /** Upstream's manifests allow speakers to list Pods but not to watch them. Then it only lists. */
  readonly #watchPermission: MissingPermission
  readonly #listPermission: MissingPermission
  #polling = false
  #isUnavailable = false
  #waiting: (() => void)[] = []

  constructor(context: ReflectorContext, type: ResourceType<T>, options: InformerOptions<T> = {}) {
    this.type = type
    this.#context = context
    this.#options = options
    this.#timing = { ...TIMING, ...options.timing }
    this.#cache = new ObjectCache(context.log)
    this.#selection = new Selection(options)
    this.#streamsLists = context.streamsLists ?? false
    this.#backlog = new Backlog(context.clock)
    const { namespace } = options
    this.#watchPermission = new MissingPermission(context.client, context.clock, { type, verbs: ['watch'], namespace })
    this.#listPermission = new MissingPermission(context.client, context.clock, { type, verbs: ['list'], namespace })
  }

  get synced(): boolean {
    return this.#synced
  }

  /** Whether the daemon has to wait for the first list. */
  get isAwaited(): boolean {
    return !this.#synced && !this.#isUnavailable
  }

  async whenSynced(): Promise<void> {
    if (!this.#synced) await new Promise<void>(resolve => this.#waiting.push(resolve))
  }

  get(ref: ObjectRef): T | undefined {
    return this.#cache.get(ref)
  }

  list(): T[] {
    return this.#cache.list()
  }

  subscribe(listener: (change: Change<T>) => void): () => void {
    return this.#cache.subscribe(listener)
  }

  start(): void {
    this.#running ??= this.#run()
  }

  /** After this, no listener is called. The objects can still be read. */
  async stop(): Promise<void> {
    this.#stopping.abort()
    this.#attempt.abort()
    await this.#running
    this.#backlog.end()
  }

  get isBehind(): boolean {
    return this.#synced && this.#backlog.isPending
  }

  /** The server has not answered since the last failure. */
  get hasFailed(): boolean {
    return this.#error !== undefined
  }

  /** Ends the watch or the delay after a failure, and continues from the last version. */
  reopen(): void {
    this.#attempt.abort()
    this.#fallBehind()
  }

  /** Whether the server answers a request beside the watch. */
  roundTrip(): Promise<boolean> {
    return this.#serverVersion().then(
      () => true,
      () => false,
    )
  }

  #fallBehind(): void {
    this.#backlog.begin()
    this.#context.fellBehind?.()
  }

  /** Without retries, because this class has its own delays. */
  get #once(): { attempts: number; signal: AbortSignal } {
    return { attempts: 1, signal: this.#attempt.signal }
  }

  status(): InformerStatus {
    const answeredAt = this.#answeredAt
    return {
      type: this.type.plural,
      synced: this.#synced,
      objects: this.#cache.size,
      resourceVersion: this.#version,
      ...(answeredAt !== undefined && { silentMs: Math.round(this.#context.clock.monotonic() - answeredAt) }),
      ...(this.#error !== undefined && { error: this.#error.message }),
    }
  }

  async #run(): Promise<void> {
    const { clock, random } = this.#context
    const { signal } = this.#stopping
    const { after } = this.#options
    if (after !== undefined) await unlessAborted(after, signal).catch(() => {})
    let failures = 0
    while (!signal.aborted) {
      if (this.#attempt.signal.aborted) {
        this.#attempt = new AbortController()
        failures = 0
      }
      this.#openedAt = Number.POSITIVE_INFINITY
      const error = await this.#round()
      if (signal.aborted) return
      const hasLasted = clock.monotonic() - this.#openedAt >= SHORT_WATCH_MS
      if (hasLasted) failures = 0
      if (error === undefined && hasLasted) continue
      await pause(clock, this.#timing.backoffMs(++failures, random, error?.retryAfterMs), this.#attempt.signal)
    }
  }

  /** Lists if necessary, then watches. Returns the error that ended the watch, or undefined if it ended normally. */
  async #round(): Promise<KubeError | undefined> {
    const mayBeRestored = !this.#hasEndedInOrder
    this.#hasEndedInOrder = false
    try {
      if (this.#context.clock.monotonic() >= this.#relistAt) this.#version = undefined
      if (mayBeRestored && this.#options.relistsAfterInterruption) {
        this.#version = undefined
        this.#backlog.begin()
      }
      if (this.#version !== undefined && mayBeRestored) await this.#probe(this.#version)
      const streams = this.#streamsLists && !this.#polling
      if (this.#version === undefined && streams && (await this.#listAndWatch())) return undefined
      if (this.#version === undefined) await this.#list()
      await this.#watch().catch(error => this.#pollIfForbidden(error))
      return undefined
    } catch (error) {
      if (this.#attempt.signal.aborted) return undefined
      if (error instanceof KubeError && error.status === HTTP_GONE) return this.#expired(error)
      const isNotFound = error instanceof KubeError && error.code === 'NOT_FOUND'
      if (isNotFound && this.#options.optionalCrd) return await this.#pollForCrd()
      if (await this.#showsUnavailableKind(error)) return await this.#pollForKind(error)
      if (!this.#selection.widenAfter(error)) return this.#failed(error)
      this.#context.log.info({ op: 'watch', resource: this.type.plural, error, msg: 'reading without the selector' })
      this.#version = undefined
      return await this.#round()
    }
  }

  /** False if the server did not stream the list: Kubernetes does so by default in 1.32, and from 1.34. */
  async #listAndWatch(): Promise<boolean> {
    this.#streamed = []
    try {
      await this.#watch()
    } catch (error) {
      if (this.#streamed === undefined || !(error instanceof KubeError)) throw error
      if (error.code === 'NETWORK' || error.code === 'TOO_MANY_REQUESTS') throw error
      if (error.code === 'INVALID') this.#streamsLists = false
    } finally {
      this.#streamed = undefined
    }
    return this.#version !== undefined
  }

  async #list(): Promise<void> {
    const objects: T[] = []
    let version = ''
    for await (const page of this.#context.client.pages(this.type, this.#selection.current, PAGE_SIZE, this.#once)) {
      for (const object of page.items.splice(0)) objects.push(this.#cache.same(reduce(object, this.#options)))
      version = page.resourceVersion
      this.#apiAnswered()
    }
    this.#listed(objects, version)
  }

  #listed(objects: readonly T[], version: string): void {
    const { clock, random } = this.#context
    this.#cache.replace(objects)
    this.#backlog.end()
    this.#version = version
    this.#relistAt = clock.monotonic() + this.#timing.relistMs * (1 + random.next())
    this.#synced = true
    for (const resolve of this.#waiting.splice(0)) resolve()
  }

  /**
   * Reads the server's version before the watch continues. A server that was restored from a backup may be behind us,
   * and a watch from a future version would never return anything.
   */
  async #probe(version: string): Promise<void> {
    const resourceVersion = await this.#serverVersion()
    this.#apiAnswered()
    this.#backlog.expect(resourceVersion)
    if (isOlder(resourceVersion, version)) this.#version = undefined
  }

  async #serverVersion(): Promise<string> {
    const page = await this.#context.client.page(this.type, this.#selection.widest, { limit: 1 }, this.#once)
    return page.resourceVersion
  }

  async #watch(): Promise<void> {
    const { client, clock, random } = this.#context
    const { watchMs, idleMs, listIdleMs } = this.#timing
    const options = {
      path: watchPath(this.type, this.#selection.current, this.#version, watchMs * (1 + random.next() / 4)),
      idleMs: () => (this.#streamed === undefined ? idleMs : listIdleMs),
      // The delay limits the moves under frequent GOAWAYs, and spreads those of all clients of a server that stops.
      moveMs: SHORT_WATCH_MS * (1 + random.next()),
      isListing: () => this.#streamed !== undefined,
      signal: this.#attempt.signal,
      opened: () => {
        if (this.#streamed === undefined) this.#watchBegan()
      },
    }
    const end = await watch(client.connection, options, event => {
      this.#apiAnswered()
      if (this.#streamed === undefined) this.#handle(event)
      else this.#handleInitial(event, this.#streamed)
    })
    const hasTimedOut = end === 'ended' && clock.monotonic() - this.#openedAt >= watchMs
    this.#hasEndedInOrder = hasTimedOut || end === 'goaway'
  }

  #watchBegan(): void {
    this.#openedAt = this.#context.clock.monotonic()
    this.#watchPermission.granted()
    this.#polling = false
    this.#backlog.reached(this.#version!)
  }

  #handleInitial(event: WatchEvent, objects: T[]): void {
    if (event.type === 'ADDED') objects.push(this.#cache.same(reduce(event.object as T, this.#options)))
    else if (event.type !== 'BOOKMARK') throw new KubeError('MALFORMED', `${event.type} within a streamed list`)
    else if (event.endsList && !this.#attempt.signal.aborted) {
      this.#streamed = undefined
      this.#listed(objects, event.resourceVersion)
      this.#watchBegan()
    }
  }

  #handle(event: WatchEvent): void {
    const version = event.type === 'BOOKMARK' ? event.resourceVersion : event.object.metadata.resourceVersion
    if (version !== undefined && this.#version !== undefined && isOlder(version, this.#version))
      throw new KubeError('GONE', `${this.type.plural}: resource version went back from ${this.#version} to ${version}`)
    if (event.type === 'DELETED') this.#cache.remove(reduce(event.object as T, this.#options))
    else if (event.type !== 'BOOKMARK') this.#cache.put(reduce(event.object as T, this.#options))
    this.#version = version ?? this.#version
    if (!this.#attempt.signal.aborted) this.#backlog.reached(this.#version!)
  }

  #apiAnswered(): void {
    this.#answeredAt = this.#context.clock.monotonic()
    if (this.#error === undefined) return
    this.#error = undefined
    this.#context.log.recovered({ op: 'watch', resource: this.type.plural, msg: FAILED }, 'API server answers again')
  }

  async #pollIfForbidden(error: unknown): Promise<void> {
    if (!(await this.#watchPermission.explains(error))) throw error
    const { log } = this.#context
    const msg = 'no permission to watch, listing periodically instead'
    if (!this.#polling) log.warn({ op: 'watch', resource: this.type.plural, error, fallback: true, msg })
    await this.#waitForNextPoll()
  }

  async #pollForCrd(): Promise<undefined> {
    this.#apiAnswered()
    this.#listed([], '')
    await this.#waitForNextPoll()
  }

  async #showsUnavailableKind(error: unknown): Promise<boolean> {
    if (!this.#options.dispensable || this.#synced || !(error instanceof KubeError)) return false
    if (error.code === 'NOT_FOUND') return true
    if (error.code === 'FORBIDDEN' && this.#isUnavailable) return true
    return await this.#listPermission.explains(error)
  }

  async #pollForKind(error: unknown): Promise<undefined> {
    const { log } = this.#context
    const msg = 'no CRD for this kind, or no permission to list it: working without it'
    if (!this.#isUnavailable) log.warn({ op: 'watch', resource: this.type.plural, error, fallback: true, msg })
    this.#isUnavailable = true
    await this.#waitForNextPoll()
  }

  async #waitForNextPoll(): Promise<void> {
    this.#polling = true
    this.#version = undefined
    await pause(this.#context.clock, this.#timing.pollMs, this.#attempt.signal)
    this.#openedAt = Number.NEGATIVE_INFINITY // not a failure, so no delay
  }

  /**
   * Servers keep old versions for minutes only, so a healthy one forgets the version of a watch that got no bookmarks.
   */
  #expired(error: KubeError): KubeError {
    this.#version = undefined
    if (this.#backlog.isPending) this.#backlog.begin() // only the next list ends it
    this.#context.log.debug({ op: 'watch', resource: this.type.plural, error, msg: 'version expired, listing again' })
    return error
  }

  /** Lists again after errors that may mean lost changes: invalid data, a refused version. */
  #failed(error: unknown): KubeError {
    const failure = error instanceof KubeError ? error : new KubeError('MALFORMED', (error as Error).message)
    if (!isTransient(failure)) this.#version = undefined
    // A healthy server answers the first watch of a custom resource with 429, while it fills its cache.
    const isExpected = failure.code === 'TOO_MANY_REQUESTS' && this.#error === undefined
    if (!isExpected) this.#context.log.warn({ op: 'watch', resource: this.type.plural, error: failure, msg: FAILED })
    this.#error = failure
    this.#fallBehind()
    return failure
  }
}
