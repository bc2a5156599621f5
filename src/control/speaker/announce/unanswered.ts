/**
 * With `--no-fail-back`, a speaker without the API server may have an outdated record of an owner. It then elects
 * another node while the others elect this one, and nobody answers. So it asks on the link for each address that it
 * could own, and takes those without an answer. The outage rule gives them up again if another speaker claims them.
 */
import type { Admitted, Layer2Decision } from '../../../core/announcement/index.ts'
import { type Address, formatAddress, isInSubnet } from '../../../core/ip/index.ts'
import {
  type AddressClaims,
  type Clock,
  type Interfaces,
  type Logger,
  type Members,
  sleep,
} from '../../../ports/index.ts'
import type { Lifecycle } from '../lifecycle/index.ts'

export interface UnansweredOptions {
  readonly lifecycle: Pick<Lifecycle, 'conduct' | 'subscribe'>
  readonly claims: Pick<AddressClaims, 'whoHas'>
  readonly interfaces: Pick<Interfaces, 'current'>
  readonly membership: Members
  readonly clock: Clock
  readonly log: Logger
}

/** An address must be unanswered in two rounds, so that a failover of the others has time to end. */
const BETWEEN_ROUNDS_MS = 3000
/** The API server may be down for all speakers. Together they then ask for ten addresses a second at most. */
const PAUSE_MS_PER_SPEAKER = 100

interface Doubt {
  readonly address: Address
  readonly interfaces: Layer2Decision['interfaces']
  silentRounds: number
}

export class UnansweredAddresses {
  readonly #options: UnansweredOptions
  /** By Service. Undefined unless the speaker has lost the API server and nothing else. */
  #doubts: Map<string, Doubt> | undefined

  constructor(options: UnansweredOptions) {
    this.#options = options
  }

  /** Call it with each decision. `interfaces` is undefined unless another record would make this node the owner. */
  note({ service, addresses }: Admitted, interfaces: Doubt['interfaces'] | undefined): void {
    if (interfaces === undefined) this.#doubts?.delete(service.key)
    else if (!this.#doubts?.has(service.key))
      this.#doubts?.set(service.key, { address: addresses[0]!, interfaces, silentRounds: 0 })
  }

  has(service: string): boolean {
    return (this.#doubts?.get(service)?.silentRounds ?? 0) >= 2
  }

  /** Follows the lifecycle, and calls the listener when the Services have to be decided again. */
  subscribe(listener: () => void): () => void {
    const { lifecycle } = this.#options
    return lifecycle.subscribe(['name'], () => {
      const before = this.#doubts
      this.#doubts = lifecycle.conduct.name === 'Isolated(API)' ? new Map() : undefined
      if (this.#doubts !== undefined) void this.#askInRounds(this.#doubts, listener)
      if (this.#doubts !== before) listener()
    })
  }

  async #askInRounds(doubts: ReadonlyMap<string, Doubt>, found: () => void): Promise<void> {
    const { membership, clock, log } = this.#options
    while (this.#doubts === doubts) {
      await sleep(clock, BETWEEN_ROUNDS_MS)
      for (const [service, doubt] of doubts) {
        if (this.#doubts !== doubts || this.has(service)) continue
        doubt.silentRounds = (await this.#isUnanswered(doubt)) ? doubt.silentRounds + 1 : 0
        if (this.has(service)) {
          const msg = 'no node answers for the service IP, and the record of its owner may be outdated: announcing it'
          log.warn({ event: 'apiServerLost', service, ip: formatAddress(doubt.address), msg })
          found()
        }
        await sleep(clock, PAUSE_MS_PER_SPEAKER * (membership.members()?.size ?? 1))
      }
    }
  }

  /** Silence means something only on a working link in the subnet of the address. */
  async #isUnanswered({ address, interfaces: names }: Doubt): Promise<boolean> {
    const { interfaces, claims } = this.#options
    const selected = interfaces.current().filter(({ name }) => names === 'all' || names.has(name))
    const link = selected.find(one => one.carrier && !one.isSilent && isInSubnet(address, one))
    return link !== undefined && (await claims.whoHas(address, link.name)).length === 0
  }
}
