/**
 * The addresses of all Services of a class. Every node has rules for all of them, not only for those that it announces:
 * the rules must be there before a failover, which needs no API server, and must stay while the speaker restarts.
 */
import type { ServiceResource } from '../../api/index.ts'
import type { Address } from '../../core/ip/index.ts'
import { objectKey } from '../../core/kubernetes/object.ts'
import type { Informer } from '../../ports/index.ts'
import { addressesOf } from './frontends.ts'

export class ServiceAddresses {
  /** Since the last `take`. */
  hasChanged = false
  readonly #byService = new Map<string, readonly Address[]>()

  /** Calls the listener after each change. Returns the function that ends it. */
  follow(services: Informer<ServiceResource>, lbClass: string, listener?: () => void): () => void {
    return services.subscribe(({ kind, object }) => {
      const key = objectKey(object.metadata)
      const addresses = kind === 'deleted' ? [] : addressesOf(object, lbClass)
      if (addresses.length > 0) this.#byService.set(key, addresses)
      else if (!this.#byService.delete(key)) return
      this.hasChanged = true
      listener?.()
    })
  }

  take(): Address[] {
    this.hasChanged = false
    return [...this.#byService.values()].flat()
  }
}
