import type { ServiceResource } from '../../../api/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import { formatAddress, parseAddress } from '../../../core/ip/index.ts'
import type {
  AddressClaim,
  AddressClaims,
  Clock,
  ConflictProbes,
  Informer,
  Interfaces,
  SpeakerLookup,
  Task,
  Timer,
} from '../../../ports/index.ts'
import type { Layer2Protocol } from '../layer2/index.ts'
import type { ConflictReport } from './conflict-report.ts'
import { type Excludes, linksToProbe } from './links.ts'
import { NewAddresses } from './new-addresses.ts'

export interface ProberOptions {
  readonly services: Informer<ServiceResource>
  readonly layer2: Pick<Layer2Protocol, 'onChange' | 'onAnnouncedElsewhere' | 'addressesOf' | 'announcedOn'>
  readonly responder: ConflictProbes & Pick<AddressClaims, 'onClaim'> & Pick<Interfaces, 'current'>
  readonly membership: SpeakerLookup
  readonly excludes: Excludes
  readonly report: ConflictReport
  readonly clock: Clock
}

/** A probe lasts a second, so this leaves most of the nine ARP frames a second to takeovers. */
export const MAX_CONCURRENT_PROBES = 3
/** An address in conflict is probed this often, so that the report ends with the conflict. */
export const RECHECK_MS = 30_000
/** One probe or its answer may be lost. */
const MISSES_TO_CLEAR = 2

/**
 * Probes a newly assigned address once, after its first announcement, and reports another host that answers.
 *
 * A failover or a restart of the speaker causes no probe, so the report of a conflict then ends until the other host
 * claims the address again.
 */
export class Prober implements Task {
  readonly name = 'address probes'
  readonly #options: ProberOptions
  readonly #new = new NewAddresses()
  /** What this node announces: addresses by Service, and Services by address. */
  readonly #addresses = new Map<string, readonly string[]>()
  readonly #holders = new Map<string, readonly string[]>()
  /** Addresses that wait for their turn, each with the number of its unanswered probes in a row. */
  readonly #due = new Map<string, number>()
  readonly #rechecks = new Map<string, Timer>()
  #running = 0
  readonly #subscriptions = new Subscriptions()

  constructor(options: ProberOptions) {
    this.#options = options
  }

  start(): void {
    const { services, layer2, responder } = this.#options
    // The addresses in the first list may have been announced for years.
    let isListed = false
    void services.whenSynced().then(() => {
      isListed = true
    })
    this.#subscriptions.add(
      services.subscribe(change => {
        if (isListed) this.#new.apply(change)
      }),
      layer2.onAnnouncedElsewhere(service => this.#new.take(service)),
      layer2.onChange(service => this.#follow(service)),
      // A host may take an address at any time. A later probe shows whether it has kept it.
      responder.onClaim(claim => {
        if (this.#isConflict(claim)) this.#recheck(claim.ip, 0)
      }),
    )
  }

  stop(): void {
    this.#subscriptions.end()
    for (const ip of this.#holders.keys()) this.#forget(ip)
  }

  #follow(service: string): void {
    const before = this.#addresses.get(service) ?? []
    const after = this.#options.layer2.addressesOf(service).map(formatAddress)
    if (after.length === 0) this.#addresses.delete(service)
    else this.#addresses.set(service, after)
    for (const ip of before) if (!after.includes(ip)) this.#release(ip, service)
    const added = after.filter(ip => !before.includes(ip))
    if (added.length === 0) return
    const assigned = this.#new.take(service)
    for (const ip of added) {
      const sharers = this.#holders.get(ip) ?? []
      this.#holders.set(ip, sharers.concat(service))
      if (sharers.length === 0 && assigned.includes(ip)) this.#due.set(ip, 0)
    }
    this.#startProbes()
  }

  #release(ip: string, service: string): void {
    const others = this.#holders.get(ip)!.filter(holder => holder !== service)
    if (others.length > 0) this.#holders.set(ip, others)
    else this.#forget(ip)
  }

  #forget(ip: string): void {
    this.#holders.delete(ip)
    this.#due.delete(ip)
    this.#rechecks.get(ip)?.cancel()
    this.#rechecks.delete(ip)
    this.#options.report.remove(ip)
  }

  /** Nodes answer during a takeover, and always if kube-proxy runs in IPVS mode without strictARP. They forward. */
  #isConflict({ ip, mac }: AddressClaim): boolean {
    return this.#holders.has(ip) && this.#options.membership.speakerOf?.(mac) === undefined
  }

  #startProbes(): void {
    for (const [ip, misses] of this.#due) {
      if (this.#running >= MAX_CONCURRENT_PROBES) return
      this.#due.delete(ip)
      this.#running++
      void this.#probe(ip, misses).then(() => {
        this.#running--
        this.#startProbes()
      })
    }
  }

  async #probe(ip: string, missesBefore: number): Promise<void> {
    const { layer2, responder, excludes, report } = this.#options
    const address = parseAddress(ip)!
    const announcedOn = layer2.announcedOn(this.#holders.get(ip)![0]!) ?? []
    let misses = missesBefore + 1
    let isAnswered = false
    await responder.probe(address, linksToProbe(address, announcedOn, responder.current(), excludes), claim => {
      if (!this.#isConflict(claim)) return
      isAnswered = true
      report.add(claim, this.#holders.get(ip)!)
      if (report.get(ip)?.mac === claim.mac) misses = 0
    })
    if (misses >= MISSES_TO_CLEAR) report.remove(ip)
    if (isAnswered || report.get(ip) !== undefined) this.#recheck(ip, misses)
  }

  #recheck(ip: string, misses: number): void {
    if (!this.#holders.has(ip) || this.#rechecks.has(ip) || this.#due.has(ip)) return
    const timer = this.#options.clock.after(RECHECK_MS, () => {
      this.#rechecks.delete(ip)
      this.#due.set(ip, misses)
      this.#startProbes()
    })
    this.#rechecks.set(ip, timer)
  }
}
