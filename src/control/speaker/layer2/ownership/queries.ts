/** Sends the queries that the states ask for. Those that are due together become one scan of each link. */
import { isInSubnet, type Mac } from '../../../../core/ip/index.ts'
import type { AddressScans, Clock, NetworkInterface } from '../../../../ports/index.ts'
import { type LinkOptions, linksToClients, usableLinks } from '../local-links.ts'
import type { Entry } from './entries.ts'
import type { Query, QueryResult } from './state.ts'

export interface QueryOptions extends LinkOptions {
  readonly scans: AddressScans
  readonly speakerOf: (mac: Mac) => string | undefined
  readonly report: (entry: Entry, result: QueryResult) => void
  /** One routine query runs at a time. This is called when it has ended. */
  readonly nextRoutineQuery: () => void
  readonly isCommitted: () => boolean
  readonly clock: Clock
}

export class Queries {
  readonly #options: QueryOptions
  #nextRoutineMs = -Infinity

  constructor(options: QueryOptions) {
    this.#options = options
  }

  /** Infinity if the entry has no query to send. */
  dueMs({ state: { query }, sentQuery }: Entry): number {
    if (query === undefined || query === sentQuery || (query.afterCommit && !this.#options.isCommitted()))
      return Infinity
    return query.pauseMs === undefined ? query.dueMs : Math.max(query.dueMs, this.#nextRoutineMs)
  }

  /** Sends all urgent queries that are due, and the routine one that has waited longest. */
  send(entries: readonly Entry[], nowMs: number): void {
    const queryOf = (entry: Entry) => entry.state.query!
    const due = entries.filter(entry => this.dueMs(entry) <= nowMs)
    const { urgent = [], routine } = Object.groupBy(due, entry => (queryOf(entry).pauseMs ? 'routine' : 'urgent'))
    const oldest = routine?.reduce((a, b) => (queryOf(b).dueMs < queryOf(a).dueMs ? b : a))
    for (const [mode, group] of Map.groupBy(urgent, entry => queryOf(entry).mode)) void this.#scan(group, mode)
    if (oldest === undefined) return
    const { mode, pauseMs = 0 } = queryOf(oldest)
    this.#nextRoutineMs = Infinity
    void this.#scan([oldest], mode).then(() => {
      this.#nextRoutineMs = Math.max(nowMs + pauseMs, this.#options.clock.monotonic())
      this.#options.nextRoutineQuery()
    })
  }

  async #scan(entries: readonly Entry[], mode: Query['mode']): Promise<void> {
    const { scans, speakerOf, report } = this.#options
    const all = this.#options.interfaces.current()
    const asked = entries.map(entry => {
      entry.sentQuery = entry.state.query
      return { entry, query: entry.sentQuery!, links: linksFor(entry, all), answers: [] as (readonly Mac[])[] }
    })
    const scanLink = async (link: NetworkInterface) => {
      const onLink = asked.filter(({ links }) => links.includes(link))
      const addresses = onLink.map(({ entry }) => entry.address)
      const result = addresses.length > 0 ? await scans.scan(addresses, link.index, mode) : []
      for (const [index, macs] of result.entries()) if (macs) onLink[index]!.answers.push(macs)
    }
    await Promise.all(usableLinks(this.#options).map(scanLink))
    for (const { entry, query, links, answers } of asked) {
      const macs = answers.flat()
      const silence = answers.length > 0 ? 'unanswered' : 'not sent'
      report(entry, {
        kind: 'query result',
        query,
        outcome: macs.length > 0 ? 'answered' : silence,
        speakers: macs.flatMap(mac => speakerOf(mac) ?? []),
        isInSubnet: links.some(link => isInSubnet(entry.address, link)),
      })
    }
  }
}

function linksFor({ address, interfaces, state }: Entry, all: readonly NetworkInterface[]): NetworkInterface[] {
  const selected = all.filter(({ name }) => interfaces === 'all' || interfaces.has(name))
  return linksToClients(selected, address).filter(({ name }) => state.query?.links?.includes(name) ?? true)
}
