/** Log lines and metrics of the return path. */
import { formatAddress } from '../../../core/ip/index.ts'
import type { NextHop } from '../../../core/return-path/index.ts'
import { RETURN_PATH_METRICS } from '../../../ports/index.ts'
import type { ReportOptions } from '../problems.ts'

const op = 'returnPath'

export class ReturnPathReport {
  readonly #options: ReportOptions
  #nextHops: readonly string[] = []

  constructor(options: ReportOptions) {
    this.#options = options
  }

  addresses(count: number): void {
    this.#options.metrics.gauge(RETURN_PATH_METRICS.addresses).set(count)
  }

  nextHops(hops: readonly NextHop[]): void {
    const { log, metrics } = this.#options
    const [before, now] = [this.#nextHops, hops.map(describe)]
    for (const nextHop of before) if (!now.includes(nextHop)) log.info({ op, nextHop, msg: 'next hop removed' })
    for (const nextHop of now) if (!before.includes(nextHop)) log.info({ op, nextHop, msg: 'next hop added' })
    this.#nextHops = now
    metrics.gauge(RETURN_PATH_METRICS.nextHops).set(hops.length)
  }
}

function describe({ family, link, mac, gateway, source }: NextHop): string {
  return `${gateway ? formatAddress(gateway) : mac} on ${link.name} (${family}, from ${source})`
}
