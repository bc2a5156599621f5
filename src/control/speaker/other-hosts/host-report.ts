import { formatHostAddresses } from '../../../api/index.ts'
import { type Address, isLinkLocal, prefixOf } from '../../../core/ip/index.ts'
import type { Clock, Interfaces, Logger, Task } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'
import { type Excludes, lanAddresses } from './links.ts'

export interface HostReportOptions {
  readonly interfaces: Interfaces
  readonly excludes: Excludes
  /** @throws if the kernel does not answer */
  readonly readGateways: () => readonly Address[]
  /** Gets the text of the annotation whenever it changes. */
  readonly publish: (text: string) => void
  readonly clock: Clock
  readonly log: Logger
}

/** Changes within this time become one write. A default route follows its address closely. */
const GATHER_MS = 500
/** Routes are polled, because a CNI may change thousands that do not matter here. */
export const GATEWAY_POLL_MS = 60_000

/** Reports the node's gateways and LAN addresses, also outside the pools: a pool and its Services may come together. */
export class HostReport implements Task {
  readonly name = 'host addresses'
  readonly #options: HostReportOptions
  readonly #poll: Alarm
  readonly #change: Alarm
  #gateways: readonly Address[] = []
  #published: string | undefined
  #unsubscribe = () => {}

  constructor(options: HostReportOptions) {
    this.#options = options
    this.#poll = new Alarm(options.clock, () => this.#report())
    this.#change = new Alarm(options.clock, () => this.#report())
  }

  start(): void {
    const { interfaces, clock } = this.#options
    this.#report()
    this.#unsubscribe = interfaces.subscribe(() => {
      if (!this.#change.armed && this.#text() !== this.#published) this.#change.set(clock.monotonic() + GATHER_MS)
    })
  }

  stop(): void {
    this.#unsubscribe()
    this.#poll.set(undefined)
    this.#change.set(undefined)
  }

  #report(): void {
    const { readGateways, publish, clock, log } = this.#options
    this.#poll.set(clock.monotonic() + GATEWAY_POLL_MS)
    try {
      this.#gateways = readGateways().filter(gateway => !isLinkLocal(gateway))
      log.recovered({ op: 'hostAddresses' }, 'the default routes can be read again')
    } catch (error) {
      log.warn({ op: 'hostAddresses', error, msg: 'cannot read the default routes, reporting the last known gateways' })
    }
    const text = this.#text()
    if (text !== this.#published) publish(text)
    this.#published = text
  }

  #text(): string {
    const { interfaces, excludes } = this.#options
    const own = interfaces.current().flatMap(link => lanAddresses(link, excludes))
    return formatHostAddresses({
      gateways: this.#gateways,
      addresses: own.map(({ address }) => address),
      subnets: own.map(({ address, length }) => prefixOf(address, length)),
    })
  }
}
