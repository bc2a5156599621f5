export interface SourceLimitOptions {
  readonly perSecond: number
  /** How many packets a source may send at once after a pause. */
  readonly burst: number
  /** The maximum number of sources that are remembered. */
  readonly most: number
}

/** Limits the number of packets per source, so that one source cannot use up the capacity of others. */
export class SourceLimit {
  readonly #options: SourceLimitOptions
  readonly #sources = new Map<string, { left: number; atMs: number }>()

  constructor(options: SourceLimitOptions) {
    this.#options = options
  }

  /** Monotonic milliseconds. */
  pass(source: string, nowMs: number): boolean {
    const { perSecond, burst } = this.#options
    const bucket = this.#sources.get(source) ?? this.#add(source, nowMs)
    bucket.left = Math.min(burst, bucket.left + ((nowMs - bucket.atMs) * perSecond) / 1000)
    bucket.atMs = nowMs
    if (bucket.left < 1) return false
    bucket.left--
    return true
  }

  /** If there are too many sources, the oldest one is forgotten. */
  #add(source: string, nowMs: number): { left: number; atMs: number } {
    if (this.#sources.size >= this.#options.most) this.#sources.delete(this.#sources.keys().next().value!)
    const fresh = { left: this.#options.burst, atMs: nowMs }
    this.#sources.set(source, fresh)
    return fresh
  }
}
