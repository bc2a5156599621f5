/**
 * Tells fresh reports from old ones. A write or a watch event can be delayed until the node is back, for example if the
 * API server ran on it, and the time in a report is that of another node's clock.
 *
 * So a controller writes a random request on the controllers' ConfigurationState, and the speakers repeat it in their
 * reports. Such a report is younger than the request, whose age the controller knows by its own monotonic clock.
 */
import { type ConfigurationStateResource, configurationStates, REPORT_REQUEST_ANNOTATION } from '../../../api/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import type { Clock, KubeApi, Random } from '../../../ports/index.ts'
import { stateOf } from '../config/index.ts'
import type { Finding } from './report.ts'

export const FRESH_MS = 3000

interface FreshnessOptions {
  readonly kube: KubeApi
  readonly namespace: string
  readonly clock: Clock
  readonly random: Random
}

export class Freshness {
  readonly #options: FreshnessOptions
  /** By recent request: a monotonic time at which no speaker could know it yet. */
  readonly #requests = new Map<string, number>()
  /** That time for the request that the watch has shown last. */
  #watchedMs = Number.NEGATIVE_INFINITY
  /** When this replica sent its last request, unless that failed. */
  #sentMs = Number.NEGATIVE_INFINITY

  constructor(options: FreshnessOptions) {
    this.#options = options
  }

  isFresh({ request }: Finding): boolean {
    return this.#isRecent(this.#requests.get(request) ?? Number.NEGATIVE_INFINITY)
  }

  /** Asks the speakers to confirm their reports, unless the last request is still fresh. @throws KubeError */
  async request(): Promise<void> {
    const { kube, namespace, clock, random } = this.#options
    if (this.#isRecent(this.#sentMs)) return
    const request = Math.floor(random.next() * Number.MAX_SAFE_INTEGER).toString(36)
    this.#sentMs = clock.monotonic()
    this.#remember(request, this.#sentMs)
    const metadata = { annotations: { [REPORT_REQUEST_ANNOTATION]: request } }
    try {
      await kube.patch(configurationStates, stateOf(namespace), { type: 'merge', body: { metadata } })
    } catch (error) {
      this.#sentMs = Number.NEGATIVE_INFINITY
      throw error
    }
  }

  /**
   * Takes each change that the watch shows. Replicas overwrite each other's requests, and speakers answer only the last
   * one. A request that follows this replica's own was stored later, so the answers to it count here too.
   */
  follow({ metadata }: ConfigurationStateResource): void {
    const request = metadata.annotations?.[REPORT_REQUEST_ANNOTATION]
    if (!request || objectKey(metadata) !== objectKey(stateOf(this.#options.namespace))) return
    this.#watchedMs = this.#requests.get(request) ?? this.#watchedMs
    this.#remember(request, this.#watchedMs)
  }

  #remember(request: string, sinceMs: number): void {
    this.#requests.set(request, sinceMs)
    for (const [other, ms] of this.#requests) if (!this.#isRecent(ms)) this.#requests.delete(other)
  }

  #isRecent(sinceMs: number): boolean {
    return this.#options.clock.monotonic() - sinceMs <= FRESH_MS
  }
}
