/** Listens for routers on the interfaces that pools name, and reports their prefixes. */
import { formatLinkReports } from '../../../api/index.ts'
import type { Pool } from '../../../core/config/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import { formatNetwork, type HeardPrefix, type LinkReport } from '../../../core/link-prefix/index.ts'
import type { Logger } from '../../../ports/index.ts'
import { type KnownPrefix, PrefixDiscovery } from '../../../protocols/ndp/index.ts'
import { RouterLink, type RouterLinkOptions } from '../router-link/index.ts'

export interface PrefixListenerOptions extends RouterLinkOptions {
  readonly log: Logger
  /** Gets the text of the annotation whenever it changes; undefined if there is none. */
  readonly publish: (text: string | undefined) => void
}

interface Heard {
  readonly prefixes: readonly KnownPrefix[]
  readonly isComplete: boolean
  readonly problem?: string
}

export class PrefixListener {
  readonly #options: PrefixListenerOptions
  /** Both by interface. */
  readonly #links = new Map<string, RouterLink<PrefixDiscovery>>()
  readonly #reports = new Map<string, LinkReport>()

  constructor(options: PrefixListenerOptions) {
    this.#options = options
  }

  /** The report stays, because the link is as it was. */
  close(): void {
    for (const link of this.#links.values()) link.close()
  }

  setPools(pools: readonly Pool[]): void {
    const names = new Set(pools.flatMap(({ linkPrefix }) => linkPrefix?.interface ?? []))
    for (const [name, link] of this.#links) {
      if (names.has(name)) continue
      link.close()
      this.#links.delete(name)
      this.#reports.delete(name)
      this.#options.publish(formatLinkReports(this.#reports))
    }
    for (const name of names) if (!this.#links.has(name)) this.#links.set(name, this.#listenOn(name))
  }

  #listenOn(name: string): RouterLink<PrefixDiscovery> {
    let last: Heard | undefined
    const report = (heard: Heard) => {
      if (last === undefined || !isSame(last, heard)) this.#report(name, heard)
      last = heard
    }
    return new RouterLink(
      name,
      {
        start: (self, nowMs) => new PrefixDiscovery(self, nowMs),
        polled: ({ prefixes, isComplete }) => report({ prefixes, isComplete }),
        failed: problem => report({ prefixes: [], isComplete: false, problem }),
      },
      this.#options,
    )
  }

  #report(name: string, heard: Heard): void {
    const { clock, log, publish } = this.#options
    const atMs = clock.now()
    const offsetMs = atMs - clock.monotonic()
    const prefixes = heard.prefixes.map(
      ({ network, router, isAdvertised, sinceMs, validUntilMs }): HeardPrefix => ({
        prefix: formatNetwork(network),
        router: formatAddress({ family: 'ipv6', value: router }),
        isAdvertised,
        sinceMs: Math.floor(sinceMs + offsetMs),
        validUntilMs: Math.floor(validUntilMs + offsetMs),
      }),
    )
    const before = this.#reports.get(name)
    const report = { ...heard, atMs, prefixes }
    this.#reports.set(name, report)
    publish(formatLinkReports(this.#reports))
    if (heard.problem !== undefined) log.warn({ event: 'linkPrefixes', interface: name, msg: heard.problem })
    else if (advertisedIn(report).join() !== advertisedIn(before).join())
      log.info({ event: 'linkPrefixes', interface: name, prefixes: advertisedIn(report), msg: 'prefixes changed' })
  }
}

function isSame(a: Heard, b: Heard): boolean {
  if (a.isComplete !== b.isComplete || a.problem !== b.problem) return false
  return a.prefixes.length === b.prefixes.length && a.prefixes.every((one, index) => one === b.prefixes[index])
}

function advertisedIn(report: LinkReport | undefined): string[] {
  return report?.prefixes.flatMap(one => (one.isAdvertised ? `${one.prefix} from ${one.router}` : [])) ?? []
}
