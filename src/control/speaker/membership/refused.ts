import { type Clock, type Counter, type Logger, type Metrics, SPEAKER_METRICS } from '../../../ports/index.ts'
import type { RefusedPacket } from '../../../speaker-api/index.ts'

export interface Refused {
  /** The protocol's error code, in capitals. */
  readonly code: string
  /** Source of the last packet. */
  readonly from: string
  readonly detail: string
  readonly times: number
}

const LOG_INTERVAL_MS = 60_000
/** Speakers that do not see each other try to join every few seconds. */
const RECENT_MS = 60_000
/** Not logged, because networks repeat and reorder packets. */
const HARMLESS = new Set(['REPLAYED'])

/** Counts refused packets by reason, and logs a warning for each reason once a minute. */
export class RefusedPackets {
  readonly #protocol: 'heartbeat' | 'memberlist'
  readonly #clock: Clock
  readonly #log: Logger
  readonly #counter: Counter | undefined
  readonly #loggedMs = new Map<string, number>()
  readonly #isSpeaker: (address: string) => boolean
  /** By code and speaker. All other sources share one entry for each code, so that they displace no speaker's. */
  readonly #last = new Map<string, { readonly code: string; readonly from: string; readonly atMs: number }>()

  constructor(
    protocol: 'heartbeat' | 'memberlist',
    { clock, log, metrics }: { readonly clock: Clock; readonly log: Logger; readonly metrics?: Metrics },
    isSpeaker: (address: string) => boolean = () => false,
  ) {
    this.#isSpeaker = isSpeaker
    this.#protocol = protocol
    this.#clock = clock
    this.#log = log
    this.#counter = metrics?.counter(SPEAKER_METRICS[`${protocol}Refused`])
  }

  /** Counts packets without logging them. */
  count(code: string, from: string, times = 1): void {
    this.#counter?.inc({ reason: camelCase(code) }, times)
    const source = this.#isSpeaker(from) ? from : 'other'
    if (!HARMLESS.has(code)) this.#last.set(`${code} ${source}`, { code, from, atMs: this.#clock.monotonic() })
  }

  /** For `metallbctl diagnose` and `status`. */
  recent(): RefusedPacket[] {
    const since = this.#clock.monotonic() - RECENT_MS
    return [...this.#last.values()].flatMap(({ code, from, atMs }) =>
      atMs > since ? { protocol: this.#protocol, code, from } : [],
    )
  }

  note({ code, from, detail, times }: Refused): void {
    this.count(code, from, times)
    const now = this.#clock.monotonic()
    const last = this.#loggedMs.get(code)
    if (HARMLESS.has(code) || (last !== undefined && now - last < LOG_INTERVAL_MS)) return
    this.#loggedMs.set(code, now)
    this.#log.warn({ op: 'memberDiscovery', msg: `${this.#protocol} packets refused`, code, from, error: detail })
  }
}

function camelCase(code: string): string {
  return code.toLowerCase().replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase())
}
