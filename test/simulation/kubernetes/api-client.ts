/** One process's connection to the API server, with watches that lag, die without a sign, and catch up. */
import { ObjectCache } from '../../../src/adapters/kube/cache.ts'
import type { InformerOptions } from '../../../src/adapters/kube/informer-options.ts'
import { backoffMs } from '../../../src/adapters/kube/retry.ts'
import { Listeners } from '../../../src/core/collections/listeners.ts'
import type { KubeObject, ResourceType } from '../../../src/core/kubernetes/object.ts'
import {
  type Clock,
  type Informer,
  type KubeApi,
  KubeError,
  silent,
  sleep,
  type Timer,
  type Watches,
} from '../../../src/ports/index.ts'
import type { World } from '../world.ts'

const LATENCY_MS = 3
/** The list of Services is the longest. */
const LIST_MS = 50
const TIMEOUT_MS = 2500
/** The real client finds a dead connection after 30 to 45 s. */
const PING = { everyMs: 15_000, misses: 3 }
/** The delay of the fault `watches-lag`. */
const LAG_MS = 15_000
/** The shares of requests that the fault `api-requests-fail` hits before and after the server has performed them. */
const FAILING = { before: 0.3, after: 0.15 }

/** The cache only logs the error of a listener. Here it must end the run. */
const THROWING = {
  ...silent,
  error: ({ error }: { error?: unknown }) => {
    throw error
  },
}

export class ApiClient implements Watches {
  readonly kube: KubeApi & { within(): KubeApi }
  readonly #world: World
  readonly #clock: Clock
  readonly #machine: string
  readonly #informers = new Map<string, unknown>()
  readonly #subscriptions: (() => void)[] = []
  readonly #behindListeners = new Listeners()
  /** What the server has sent, in order. The kernel receives it also while the process is frozen. */
  readonly #inFlight: { dueMs: number; isReceived: boolean; arrive: () => void }[] = []
  #timer: Timer | undefined
  #failures = 0
  /** The number of reconnects that have not caught up. */
  #pending = 0

  constructor(world: World, clock: Clock, machine: string) {
    this.#world = world
    this.#clock = clock
    this.#machine = machine
    const { kube } = world
    this.kube = {
      get: (...args) => this.#request(() => kube.get(...args)),
      list: (...args) => this.#request(() => kube.list(...args)),
      create: (...args) => this.#request(() => kube.create(...args)),
      replace: (...args) => this.#request(() => kube.replace(...args)),
      patch: (type, ...args) => this.#request(() => kube.patch(type, ...args)),
      delete: (...args) => this.#request(() => kube.delete(...args)),
      within: () => this.kube,
    }
    this.#ping(0)
  }

  of<T extends KubeObject>(type: ResourceType<T>, options: InformerOptions<T> = {}): Informer<T> {
    const key = [type.plural, options.namespace, options.labelSelector, options.fieldSelector].join()
    if (!this.#informers.has(key)) this.#informers.set(key, this.#watch(type, options))
    return this.#informers.get(key) as Informer<T>
  }

  isBehind(): boolean {
    return this.#pending > 0
  }

  onBehind(listener: () => void): () => void {
    return this.#behindListeners.add(listener)
  }

  reconnect(): void {
    this.#pending++
    this.#failures = 0
    this.#deliverAfter(this.#world.setup.catchUpMs)
    this.#send(() => this.#pending--)
    this.#behindListeners.notify()
  }

  /** Its answer comes after the changes that were sent before. */
  roundTrip(): Promise<boolean> {
    const answer = () => new Promise<boolean>(resolve => this.#send(() => resolve(true)))
    return this.#request(answer).catch(() => false)
  }

  close(): void {
    for (const unsubscribe of this.#subscriptions) unsubscribe()
  }

  #watch<T extends KubeObject>(type: ResourceType<T>, options: InformerOptions<T>): Informer<T> {
    const cache = new ObjectCache<T>(THROWING)
    const { project = object => object } = options
    this.#subscriptions.push(
      this.#world.kube
        .informer(type, options)
        .subscribe(({ kind, object }) =>
          this.#send(() => (kind === 'deleted' ? cache.remove(object) : cache.put(project(object)))),
        ),
    )
    const arrived = new Promise<void>(resolve => this.#send(resolve))
    const listed = arrived.then(async () => {
      if (type.plural === 'services') await sleep(this.#clock, LIST_MS)
      informer.synced = true
    })
    const isBehind = () => this.isBehind()
    const informer = {
      synced: false,
      whenSynced: () => listed,
      get isBehind() {
        return isBehind()
      },
      get: cache.get.bind(cache),
      list: cache.list.bind(cache),
      subscribe: cache.subscribe.bind(cache),
    }
    return informer
  }

  #send(arrive: () => void): void {
    const lagMs = this.#world.faults.hit(this.#machine, 'watches-lag') ? LAG_MS : 0
    const isReceived = lagMs === 0 && !this.isBehind() && this.#world.reachesApi(this.#machine)
    this.#inFlight.push({ dueMs: this.#world.now + lagMs, isReceived, arrive })
    if (this.#timer === undefined) this.#deliverAfter(LATENCY_MS)
  }

  #deliverAfter(ms: number): void {
    this.#timer?.cancel()
    this.#timer = this.#clock.after(ms, () => this.#deliver())
  }

  #deliver(): void {
    const world = this.#world
    this.#timer = undefined
    if (!world.reachesApi(this.#machine)) {
      this.#deliverAfter(backoffMs(++this.#failures, world.dice))
      while (this.#inFlight[0]?.isReceived) this.#inFlight.shift()!.arrive()
      return
    }
    this.#failures = 0
    const late = world.faults.hit(this.#machine, 'watches-lag')
      ? this.#inFlight.findIndex(({ dueMs }) => dueMs > world.now)
      : -1
    if (late >= 0) this.#deliverAfter(Math.min(1000, this.#inFlight[late]!.dueMs - world.now))
    for (const { arrive } of this.#inFlight.splice(0, late < 0 ? Infinity : late)) arrive()
  }

  #ping(misses: number): void {
    if (misses === PING.misses) this.reconnect()
    this.#clock.after(PING.everyMs, () => this.#ping(this.#world.reachesApi(this.#machine) ? 0 : misses + 1))
  }

  async #request<T>(perform: () => Promise<T>): Promise<T> {
    await sleep(this.#clock, LATENCY_MS)
    if (!this.#world.reachesApi(this.#machine)) {
      await sleep(this.#clock, TIMEOUT_MS)
      throw new KubeError('NETWORK', 'the API server does not answer')
    }
    if (this.#fails('before')) throw new KubeError('SERVER', 'etcdserver: leader changed', { status: 500 })
    const answer = await perform()
    if (this.#fails('after')) throw new KubeError('NETWORK', 'the connection was reset')
    return answer
  }

  #fails(when: keyof typeof FAILING): boolean {
    const { faults, dice } = this.#world
    return faults.has('api-requests-fail') && dice.chance(FAILING[when])
  }
}
