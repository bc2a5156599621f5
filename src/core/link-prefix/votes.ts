/** What most nodes say about the prefixes of one link. */
import type { HeardPrefix, LinkReport, PrefixInUse } from './model.ts'

export class Votes {
  /** The nodes that listen on the link, sorted. */
  readonly voters: readonly string[]
  readonly #reports: readonly (LinkReport & { readonly node: string })[]

  /** `reports` are by node. */
  constructor(reports: ReadonlyMap<string, LinkReport>, current: PrefixInUse | undefined) {
    const listening = [...reports].flatMap(([node, report]) => (report.problem ? [] : { ...report, node }))
    this.voters = listening.map(({ node }) => node).sort()
    // A node that was cut off from the API server still has its report from before the last change. It abstains.
    const isUpToDate = ({ atMs, prefixes }: LinkReport) =>
      current === undefined || atMs > current.sinceMs || prefixes.some(({ prefix }) => prefix === current.prefix)
    this.#reports = listening.filter(isUpToDate)
  }

  /** Whether most nodes have waited long enough for the routers. */
  get isComplete(): boolean {
    return this.#isMajority(({ isComplete }) => isComplete)
  }

  /** The prefixes that are advertised to any node, the newest first. */
  get heard(): string[] {
    const prefixes = [...new Set(this.#advertised().map(({ prefix }) => prefix))].sort()
    const ages = new Map(prefixes.map(one => [one, median(this.#advertised(one).map(({ sinceMs }) => sinceMs))!]))
    return prefixes.sort((a, b) => ages.get(b)! - ages.get(a)!)
  }

  nodesHearing(prefix: string): string[] {
    return this.#reports.flatMap(report => (advertises(report, prefix) ? report.node : [])).sort()
  }

  isAdvertised(prefix: string): boolean {
    return this.#isMajority(report => advertises(report, prefix))
  }

  /** Not the opposite of `isAdvertised`: a speaker that has just started knows neither. */
  isWithdrawn(prefix: string): boolean {
    const knows = ({ isComplete, prefixes }: LinkReport) => isComplete || prefixes.some(one => one.prefix === prefix)
    return this.#isMajority(report => knows(report) && !advertises(report, prefix))
  }

  /** The routers from which most nodes hear the prefix, sorted. */
  routersOf(prefix: string): string[] {
    const routers = [...new Set(this.#advertised(prefix).map(({ router }) => router))].sort()
    return routers.filter(router => this.#isMajority(report => advertises(report, prefix, router)))
  }

  /** The end of the valid lifetime. Undefined unless most nodes know it. */
  validUntil(prefix: string): number | undefined {
    const ends = this.#reports.flatMap(({ prefixes }) => {
      const own = prefixes.filter(one => one.prefix === prefix).map(({ validUntilMs }) => validUntilMs)
      return own.length === 0 ? [] : Math.max(...own)
    })
    return 2 * ends.length > this.voters.length ? median(ends) : undefined
  }

  #advertised(prefix?: string): HeardPrefix[] {
    const all = this.#reports.flatMap(({ prefixes }) => prefixes)
    return all.filter(one => one.isAdvertised && (prefix === undefined || one.prefix === prefix))
  }

  #isMajority(agrees: (report: LinkReport) => boolean): boolean {
    return 2 * this.#reports.filter(agrees).length > this.voters.length
  }
}

function advertises({ prefixes }: LinkReport, prefix: string, router?: string): boolean {
  return prefixes.some(one => one.isAdvertised && one.prefix === prefix && one.router === (router ?? one.router))
}

/** The lower one of an even number. */
function median(values: readonly number[]): number | undefined {
  return values.toSorted((a, b) => a - b)[(values.length - 1) >> 1]
}
