import type { ServiceResource } from '../../../api/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import type { Change } from '../../../ports/index.ts'

/** The addresses that were assigned while this speaker watched, and that no node has announced by layer 2 yet. */
export class NewAddresses {
  readonly #byService = new Map<string, readonly string[]>()

  apply(change: Change<ServiceResource>): void {
    const key = objectKey(change.object.metadata)
    const waiting = this.take(key)
    if (change.kind === 'deleted') return
    const before = change.kind === 'updated' ? addressesOf(change.before) : []
    const ips = addressesOf(change.object).filter(ip => waiting.includes(ip) || !before.includes(ip))
    if (ips.length > 0) this.#byService.set(key, ips)
  }

  /** The new addresses of the Service, which are no longer new afterwards. */
  take(key: string): readonly string[] {
    const ips = this.#byService.get(key) ?? []
    this.#byService.delete(key)
    return ips
  }
}

function addressesOf({ status }: ServiceResource): string[] {
  return status?.loadBalancer?.ingress?.flatMap(({ ip }) => ip ?? []) ?? []
}
