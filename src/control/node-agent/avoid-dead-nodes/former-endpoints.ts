/**
 * Remembers the endpoints of dead nodes that have just left their slices, because kube-proxy uses them a moment longer.
 * The Pods of a deleted Node leave in this way, without being endpoints that are not ready first.
 */
import type { EndpointSliceResource } from '../../../api/index.ts'
import type { Change, Clock, Timer } from '../../../ports/index.ts'
import { KUBE_PROXY_LAG_MS } from '../../shared/node-verdict/index.ts'

export class FormerEndpoints {
  readonly #clock: Clock
  readonly #onExpiry: () => void
  readonly #expiries = new Map<EndpointSliceResource, Timer>()

  constructor(clock: Clock, onExpiry: () => void) {
    this.#clock = clock
    this.#onExpiry = onExpiry
  }

  /** Copies of their slices, in which they are not ready and the only endpoints. */
  get slices(): EndpointSliceResource[] {
    return [...this.#expiries.keys()]
  }

  follow(change: Change<EndpointSliceResource>, isDead: (node: string) => boolean): void {
    if (change.kind === 'added') return
    const [before, after] = change.kind === 'updated' ? [change.before, change.object] : [change.object]
    const remaining = new Set(after?.endpoints?.map(({ addresses }) => addresses?.[0]))
    const endpoints = (before.endpoints ?? [])
      .filter(({ nodeName = '', addresses }) => isDead(nodeName) && !remaining.has(addresses?.[0]))
      .map(endpoint => ({ ...endpoint, conditions: { ready: false } }))
    if (endpoints.length === 0) return
    const slice = { ...before, endpoints }
    const expire = () => {
      this.#expiries.delete(slice)
      this.#onExpiry()
    }
    this.#expiries.set(slice, this.#clock.after(KUBE_PROXY_LAG_MS, expire))
  }

  stop(): void {
    for (const timer of this.#expiries.values()) timer.cancel()
  }
}
