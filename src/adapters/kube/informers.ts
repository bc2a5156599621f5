import { Listeners } from '../../core/collections/listeners.ts'
import { apiVersionOf, type KubeObject, type ResourceType } from '../../core/kubernetes/object.ts'
import type { Informer, Task, Watches } from '../../ports/index.ts'
import type { InformerOptions, ReflectorContext } from './informer-options.ts'
import { type InformerStatus, Reflector } from './reflector.ts'

/**
 * A node that returns finds its link, the other speakers and its routers within this time, and asks to reconnect for
 * each. On a busy node, to start over each time would delay its BGP sessions by seconds.
 */
const RETURN_MS = 15_000

/** One informer per kind and selection. All are started and stopped together. */
export class Informers implements Task, Watches {
  readonly name = 'informers'
  readonly #context: ReflectorContext
  readonly #reflectors = new Map<string, Reflector<KubeObject>>()
  readonly #behindListeners = new Listeners()
  #started = false
  #reconnectedMs = -Infinity

  constructor(context: Omit<ReflectorContext, 'fellBehind'>) {
    this.#context = { ...context, fellBehind: () => this.#behindListeners.notify() }
  }

  /** Returns the same informer for the same kind and selection. The other options are those of the first call. */
  of<T extends KubeObject>(type: ResourceType<T>, options: InformerOptions<T> = {}): Informer<T> {
    const { namespace, labelSelector, fieldSelector, optionalFieldSelector } = options
    const key = [apiVersionOf(type), type.plural, namespace, labelSelector, fieldSelector, optionalFieldSelector].join(
      '|',
    )
    const known = this.#reflectors.get(key) as unknown as Reflector<T> | undefined
    if (known !== undefined) return known
    const reflector = new Reflector(this.#context, type, options)
    this.#reflectors.set(key, reflector as unknown as Reflector<KubeObject>)
    if (this.#started) reflector.start()
    return reflector
  }

  start(): void {
    this.#started = true
    for (const reflector of this.#reflectors.values()) reflector.start()
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#reflectors.values()].map(reflector => reflector.stop()))
  }

  ready(): true | string {
    const missing = [...this.#reflectors.values()].filter(({ isAwaited }) => isAwaited).map(one => one.status())
    if (missing.length === 0) return true
    return `waiting for ${missing.map(({ type, error }) => (error ? `${type} (${error})` : type)).join(', ')}`
  }

  isBehind(): boolean {
    return [...this.#reflectors.values()].some(reflector => reflector.isBehind)
  }

  onBehind(listener: () => void): () => void {
    return this.#behindListeners.add(listener)
  }

  reconnect(): void {
    const { client, clock } = this.#context
    const isUnderWay = clock.monotonic() < this.#reconnectedMs + RETURN_MS && this.isBehind()
    const keepsConnection = isUnderWay && client.connection.isConnected
    if (keepsConnection) this.testConnection()
    else {
      this.#reconnectedMs = clock.monotonic()
      client.connection.close()
    }
    for (const reflector of this.#reflectors.values()) if (!keepsConnection || reflector.hasFailed) reflector.reopen()
  }

  async roundTrip(): Promise<boolean> {
    const reflector = [...this.#reflectors.values()].find(({ synced }) => synced)
    return reflector !== undefined && (await reflector.roundTrip())
  }

  testConnection(): void {
    void this.#context.client.connection.test()
  }

  status(): InformerStatus[] {
    return [...this.#reflectors.values()].map(reflector => reflector.status())
  }
}
