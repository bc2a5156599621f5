/** Chooses the served key pair from those in the Secret and in the mounted files. */
import {
  type Certificates,
  type Clock,
  CONTROLLER_METRICS,
  type Gauge,
  type KeyPair,
  type Metrics,
} from '../../../ports/index.ts'

/** Where the pair comes from. If both are equally new, the Secret's is served, because the files are copies of it. */
export type Source = 'secret' | 'files'
const SOURCES: readonly Source[] = ['secret', 'files']

export interface ServingPairOptions {
  readonly certificates: Certificates
  readonly metrics: Metrics
  readonly clock: Clock
  /** Called with each new pair to serve. */
  readonly use: (pair: KeyPair) => void
}

export class ServingPair {
  readonly #options: ServingPairOptions
  readonly #offers = new Map<Source, { pair: KeyPair; notBeforeMs: number; notAfterMs: number }>()
  readonly #expiry: Gauge
  #served: KeyPair | undefined

  constructor(options: ServingPairOptions) {
    this.#options = options
    this.#expiry = options.metrics.gauge(CONTROLLER_METRICS.certificateExpiry)
  }

  get served(): KeyPair | undefined {
    return this.#served
  }

  /** Replaces the source's previous pair. An invalid pair is ignored. */
  offer(source: Source, pair: KeyPair): void {
    const facts = this.#options.certificates.inspect(pair)
    if (facts === undefined) return
    this.#offers.set(source, { pair, ...facts })
    const offers = SOURCES.map(name => this.#offers.get(name)).filter(offer => offer !== undefined)
    // After the clock was set back, the pair that seems newer is the one that has been replaced.
    const begun = offers.filter(({ notBeforeMs }) => notBeforeMs <= this.#options.clock.now())
    const newest = (begun.length > 0 ? begun : offers).reduce((best, other) =>
      other.notBeforeMs > best.notBeforeMs ? other : best,
    )
    this.#expiry.set(Math.floor(newest.notAfterMs / 1000))
    if (newest.pair.cert === this.#served?.cert && newest.pair.key === this.#served.key) return
    this.#served = newest.pair
    this.#options.use(newest.pair)
  }
}
