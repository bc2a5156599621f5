/**
 * What no watch shows, and the forecast. Both come from the functions of `metallbctl status`. They cost requests and
 * time, so they are renewed every few seconds, and not after each change.
 */
import { type ExplainOptions, membersOf } from '../explain/index.ts'
import { type Cluster, type LiveCluster, tried } from '../source/index.ts'
import { type Forecast, forecastOf, type Observed, observe, queryMembers, rowsOf } from '../status/index.ts'

/** If no object changes. Each time costs a dry run, and a search of all namespaces for speakers. */
const MAX_AGE_MS = 15_000
/** In a large cluster, the pause between two observations is so many times as long as the last one took. */
const REST_FACTOR = 3

export interface DatedForecast extends Forecast {
  /** When its objects were read, in milliseconds since 1970. */
  readonly at: number
}

interface Sources {
  readonly live: LiveCluster
  /** The watched objects. */
  readonly lists: () => Cluster
  readonly options: ExplainOptions
}

interface Result {
  readonly observed: Observed
  readonly forecast: DatedForecast
  /** Monotonic. */
  readonly endedAt: number
  readonly tookMs: number
}

export class Observation {
  readonly #sources: Sources
  #last: Result
  #hasChanged = false
  #renewing: Promise<void> | undefined
  /** The nodes that were down when the speakers were queried. */
  #downNodes: string

  /** @throws KubeError */
  static async start(sources: Sources): Promise<Observation> {
    return new Observation(sources, await resultOf(sources))
  }

  private constructor(sources: Sources, first: Result) {
    this.#sources = sources
    this.#last = first
    this.#downNodes = downNodesOf(first.observed.cluster)
  }

  /** The last observation, with the watched objects of this moment. */
  get current(): Observed {
    const { observed } = this.#last
    return { ...observed, cluster: { ...observed.cluster, ...this.#sources.lists() } }
  }

  get forecast(): DatedForecast {
    return this.#last.forecast
  }

  get isDue(): boolean {
    const ageMs = this.#sources.live.clock.monotonic() - this.#last.endedAt
    return ageMs >= REST_FACTOR * this.#last.tookMs && (this.#hasChanged || ageMs >= MAX_AGE_MS)
  }

  /** A watched object has changed. */
  noteChange(): void {
    this.#hasChanged = true
  }

  /** Without the API server, the last observation stays. Callers share one that has begun. */
  renew(): Promise<void> {
    this.#renewing ??= this.#renew().finally(() => {
      this.#renewing = undefined
    })
    return this.#renewing
  }

  async #renew(): Promise<void> {
    this.#hasChanged = false
    const result = await tried(resultOf(this.#sources))
    if (result === undefined) return
    this.#last = result
    this.#downNodes = downNodesOf(result.observed.cluster)
  }

  /**
   * Answers from before a speaker has gone down would say that it still runs. This cannot wait for a whole observation,
   * whose dry run takes long if the controller has died with the node.
   */
  async renewAnswers(): Promise<void> {
    const { live, lists } = this.#sources
    const cluster = lists()
    if (downNodesOf(cluster) === this.#downNodes) return
    this.#downNodes = downNodesOf(cluster)
    const answers = await tried(queryMembers(live, cluster))
    this.#last = { ...this.#last, observed: { ...this.#last.observed, answers } }
  }
}

async function resultOf({ live, lists, options }: Sources): Promise<Result> {
  const { clock } = live
  const [at, began] = [clock.now(), clock.monotonic()]
  const observed = await observe(live, Promise.resolve(lists()))
  const forecast = { ...forecastOf(observed, rowsOf(observed, options), options), at }
  return { observed, forecast, endedAt: clock.monotonic(), tookMs: clock.monotonic() - began }
}

function downNodesOf(cluster: Cluster): string {
  return [...membersOf(cluster).absent.keys()].join()
}
