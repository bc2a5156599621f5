/** Finds routers on the links of unnumbered peers by their router advertisements. */
import type { Address } from '../../../core/ip/index.ts'
import { RouterDiscovery } from '../../../protocols/ndp/index.ts'
import { RouterLink, type RouterLinkOptions } from '../router-link/index.ts'

export interface Routers {
  /**
   * Advertises this node on the interface, and calls the listener now and whenever the known routers change.
   * Returns a function that stops this.
   */
  watch(interfaceName: string, listener: (known: KnownRouters) => void): () => void
}

export interface KnownRouters {
  /** Sorted link-local addresses of the routers whose advertisements are still valid. */
  readonly routers: readonly Address[]
  /** Why no router can be found: the interface is missing, down, without an address, or cannot be opened. */
  readonly problem?: string
}

export class LinkRouters implements Routers {
  readonly #options: RouterLinkOptions

  constructor(options: RouterLinkOptions) {
    this.#options = options
  }

  watch(interfaceName: string, listener: (known: KnownRouters) => void): () => void {
    let last: string | undefined
    const report = (found: readonly bigint[], problem?: string) => {
      const text = `${found.join()} ${problem ?? ''}`
      if (text === last) return
      last = text
      const routers = found.map((value): Address => ({ family: 'ipv6', value }))
      listener({ routers, ...(problem !== undefined && { problem }) })
    }
    const link = new RouterLink(
      interfaceName,
      {
        start: (self, nowMs) => new RouterDiscovery(self, nowMs),
        polled: ({ routers }) => report(routers),
        failed: problem => report([], problem),
      },
      this.#options,
    )
    return () => link.close()
  }
}
