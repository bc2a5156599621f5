import { type ServiceResource, services } from '../../../api/index.ts'
import { formatAddress, parseAddress } from '../../../core/ip/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import { type KubeApi, KubeError, type Logger } from '../../../ports/index.ts'
import type { AwaitedVersions } from '../../shared/awaited-versions.ts'

/**
 * Writes status and annotations. If a Service gets an address from another one, its write waits until the other Service
 * no longer shows the address. So two Services never show an address that they do not share.
 */
export class ServiceWriter {
  readonly #api: KubeApi
  readonly #log: Logger
  readonly #versions: AwaitedVersions
  /** By address: the write that removes it from its old Service. */
  readonly #leaving = new Map<string, Promise<unknown>>()

  constructor(api: KubeApi, log: Logger, versions: AwaitedVersions) {
    this.#api = api
    this.#log = log
    this.#versions = versions
  }

  /** Calls `mayWrite` right before the request, because this process may no longer lead. */
  async write(resource: ServiceResource, updated: ServiceResource, mayWrite: () => boolean): Promise<'done' | 'retry'> {
    const { leaving, coming } = difference(resource, updated)
    const before = coming.flatMap(address => this.#leaving.get(address) ?? [])
    const writing = this.#replace(updated, before, mayWrite)
    for (const address of leaving) this.#leaving.set(address, writing)
    const result = await writing
    for (const address of leaving) if (this.#leaving.get(address) === writing) this.#leaving.delete(address)
    return result
  }

  async #replace(updated: ServiceResource, before: Promise<unknown>[], mayWrite: () => boolean) {
    await Promise.all(before)
    if (!mayWrite()) return 'done'
    const key = objectKey(updated.metadata)
    try {
      const written = await this.#api.replace(services, updated, 'status')
      this.#versions.expect(key, written.metadata.resourceVersion)
      this.#log.recovered({ op: 'updateServiceStatus', service: key }, 'updated service after errors')
      this.#log.info({ event: 'serviceUpdated', service: key, msg: 'updated service object' })
      return 'done'
    } catch (error) {
      // The cache will learn of the deletion.
      if (error instanceof KubeError && error.code === 'NOT_FOUND') return 'done'
      this.#log.error({ op: 'updateServiceStatus', service: key, error, msg: 'failed to update service' })
      return 'retry'
    }
  }
}

function addressesOf({ status }: ServiceResource): Set<string> {
  const shown = (status?.loadBalancer?.ingress ?? []).flatMap(({ ip = '' }) => parseAddress(ip) ?? [])
  return new Set(shown.map(formatAddress))
}

function difference(resource: ServiceResource, updated: ServiceResource) {
  const before = addressesOf(resource)
  const after = addressesOf(updated)
  return {
    leaving: [...before].filter(address => !after.has(address)),
    coming: [...after].filter(address => !before.has(address)),
  }
}
