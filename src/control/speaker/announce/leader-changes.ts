import { type Announcement, liveAddresses } from '../../../core/announcement/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import { type Counter, LAYER2_METRICS, type Metrics } from '../../../ports/index.ts'

/** Counts how often this node began or ended to answer for an address of a Service. The series end with the Service. */
export class LeaderChanges {
  readonly #counter: Counter
  readonly #counted = new Map<string, readonly string[]>()

  constructor(metrics: Metrics) {
    this.#counter = metrics.counter(LAYER2_METRICS.leaderChanges)
  }

  count(service: string, before: Announcement | undefined, after: Announcement | undefined): void {
    const [old, now] = [textsOf(before), textsOf(after)]
    for (const ip of [...old, ...now]) {
      if (old.has(ip) && now.has(ip)) continue
      this.#counter.inc({ service, ip })
      const counted = this.#counted.get(service) ?? []
      if (!counted.includes(ip)) this.#counted.set(service, counted.concat(ip))
    }
  }

  forget(service: string): void {
    for (const ip of this.#counted.get(service) ?? []) this.#counter.remove({ service, ip })
    this.#counted.delete(service)
  }
}

function textsOf(announcement: Announcement | undefined): Set<string> {
  return new Set(liveAddresses(announcement).map(({ address }) => formatAddress(address)))
}
