/**
 * The addresses of all Services of a class. Every node has rules for all of them, not only for those that it announces:
 * the rules must be there before a failover, which needs no API server, and must stay while the speaker restarts.
 */
import { parseService, type ServiceResource } from '../../../api/index.ts'
import type { Address } from '../../../core/ip/index.ts'
import { handlesClass } from '../../../core/service.ts'
import type { Informer } from '../../../ports/index.ts'

export class ServiceAddresses {
  /** Since the last `take`. */
  hasChanged = false
  readonly #byService = new Map<string, readonly Address[]>()

  /** Returns the function that ends it. */
  follow(services: Informer<ServiceResource>, lbClass: string): () => void {
    return services.subscribe(({ kind, object }) => {
      const service = parseService(object)
      if (kind !== 'deleted' && service.type === 'LoadBalancer' && handlesClass(service, lbClass)) {
        const addresses = service.ingress.flatMap(({ address }) => address ?? [])
        this.#byService.set(service.key, addresses)
      } else if (!this.#byService.delete(service.key)) return
      this.hasChanged = true
    })
  }

  take(): Address[] {
    this.hasChanged = false
    return [...this.#byService.values()].flat()
  }
}
