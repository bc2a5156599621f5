import { Listeners } from '../../core/collections/listeners.ts'
import { type Address, type Family, formatAddress, type Mac } from '../../core/ip/index.ts'
import {
  type AddressClaim,
  type AddressClaims,
  type AddressScans,
  type AnnouncedAddress,
  type ArpProbes,
  type Clock,
  type ConflictProbes,
  type GratuitousRepetitions,
  type Interfaces,
  type Layer2Responder,
  type LinkScan,
  type Logger,
  type Metrics,
  type NetworkInterface,
  type NewOwner,
  type PreviousOwner,
  type RequestCounts,
  type ScanMode,
  type ScanResult,
  sleep,
  type Task,
} from '../../ports/index.ts'
import { arpProbe } from '../arp/index.ts'
import { ndpProbe } from '../ndp/index.ts'
import { COUNTERS, RECEIVED } from '../responder/index.ts'
import { IgnoredCounter } from './ignored-counter.ts'
import { InterfaceTable } from './interface-table.ts'
import type { FromWorker, TableChange, ToWorker } from './messages.ts'
import { addressOf, keyOf, Layer2Table } from './table.ts'

/** RetransTimer (RFC 4861 section 10). A proxy may delay its answer for most of it. */
const PROBE_ANSWER_MS = 1000

/** The thread in which the `NodeResponder` runs. */
export interface ResponderThread {
  readonly isRunning: boolean
  open(): void
  run(): void
  /** The thread gets none of the messages before all are queued. They are dropped while it is not running. */
  post(...messages: ToWorker[]): void
  stop(): Promise<void>
}

export interface ThreadEvents {
  /** Also after each restart. */
  readonly started: () => void
  readonly received: (message: FromWorker) => void
  readonly died: () => void
}

export interface ResponderClientOptions {
  readonly thread: (events: ThreadEvents) => ResponderThread
  /** The thread's counters. `collect` copies them into the metrics, and gets the addresses by slot. */
  readonly counts: { readonly counts: Uint32Array; collect(addresses: readonly string[]): void }
  readonly log: Logger
  readonly metrics: Metrics
  readonly clock: Clock
}

interface Update {
  readonly rows: readonly AnnouncedAddress[]
  readonly previousOwners: readonly PreviousOwner[]
  readonly handedOver: readonly Address[]
  /** Callers of `update` that wait for the result. */
  readonly waiting: readonly Waiting[]
}

interface Waiting {
  readonly resolve: () => void
  readonly reject: (error: unknown) => void
}

interface SentUpdate extends Pick<Update, 'waiting'> {
  readonly id: number
  readonly freed: readonly number[]
}

export class ResponderClient
  implements
    Layer2Responder,
    AddressClaims,
    AddressScans,
    ArpProbes,
    ConflictProbes,
    GratuitousRepetitions,
    RequestCounts,
    Interfaces,
    Task
{
  readonly name = 'layer2 responder'
  readonly #options: ResponderClientOptions
  readonly #ignored: IgnoredCounter
  readonly #table = new Layer2Table()
  readonly #claimListeners = new Listeners<AddressClaim>()
  readonly #newOwnerListeners = new Listeners<readonly NewOwner<Address>[]>()
  readonly #scanListeners = new Listeners<LinkScan<Address>>()
  readonly #lostListeners = new Listeners<string>()
  readonly #listeners = new Listeners()
  /** Callers of `sendProbe` that wait for the thread. */
  readonly #probing: Record<Family, ((isSent: boolean) => void)[]> = { ipv4: [], ipv6: [] }
  /** Callers of `probe` that wait for answers, by address. */
  readonly #probed = new Map<string, (claim: AddressClaim) => void>()
  /** Callers of `scan`, by the id of their scan. */
  readonly #scans = new Map<number, (result: ScanResult) => void>()
  readonly #thread: ResponderThread
  /** The interfaces that the running thread has reported so far, and the last complete list. */
  #incoming = new InterfaceTable()
  #interfaces: readonly NetworkInterface[] | undefined
  #lastId = 0
  /** The latest table to send. While the thread applies one update, all that follow become one. */
  #pending: Update | undefined
  #sent: SentUpdate | undefined
  #releasing = Promise.withResolvers<void>()
  #released = Promise.withResolvers<void>()

  constructor(options: ResponderClientOptions) {
    this.#options = options
    this.#ignored = new IgnoredCounter(options.metrics)
    this.#thread = options.thread({
      started: () => this.#sendEverything(),
      received: message => this.#receive(message),
      died: () => this.#threadDied(),
    })
  }

  /** Resolves when the interfaces are known. @throws SystemError */
  async start(): Promise<void> {
    this.#thread.open()
    this.#thread.run()
    await new Promise<void>(resolve => {
      const unsubscribe = this.subscribe(() => {
        unsubscribe()
        resolve()
      })
    })
  }

  /** When it resolves, nothing is answered or announced any more. */
  async stop(): Promise<void> {
    await this.#thread.stop()
    this.#collect()
    for (const { resolve } of [...(this.#sent?.waiting ?? []), ...(this.#pending?.waiting ?? [])]) resolve()
  }

  ready(): true | string {
    if (this.#interfaces === undefined) return 'the network interfaces are not known yet'
    return this.#thread.isRunning ? true : 'the layer 2 responder is being restarted'
  }

  update(
    rows: readonly AnnouncedAddress[],
    previousOwners: readonly PreviousOwner[] = [],
    handedOver: readonly Address[] = [],
  ): Promise<void> {
    return new Promise((resolve, reject) => {
      const waiting = [...(this.#pending?.waiting ?? []), { resolve, reject }]
      this.#pending = { rows, previousOwners, handedOver, waiting }
      this.#sendPending()
    })
  }

  async releaseAddresses(): Promise<{ released: Promise<void> }> {
    if (!this.#thread.isRunning) return { released: Promise.resolve() }
    this.#releasing = Promise.withResolvers<void>() // the old ones are resolved if the thread died before
    this.#released = Promise.withResolvers<void>()
    this.#thread.post({ kind: 'release' })
    await this.#releasing.promise
    return { released: this.#released.promise }
  }

  reannounce(address: Address): void {
    this.#thread.post({ kind: 'reannounce', key: keyOf(address) })
  }

  repeat(addresses: readonly Address[]): void {
    this.#thread.post({ kind: 'repeat', keys: addresses.map(keyOf) })
  }

  async whoHas(address: Address, on: string): Promise<readonly Mac[]> {
    const link = this.current().find(({ name }) => name === on)
    const [macs = []] = link ? await this.scan([address], link.index, { asks: 'owners', attempts: 3 }) : []
    return macs
  }

  async findUnanswered(addresses: readonly Address[], link: number): Promise<readonly Address[]> {
    const result = await this.scan(addresses, link, { asks: 'owners', attempts: 1 })
    return addresses.filter((_, index) => result[index]?.length === 0)
  }

  async scan(addresses: readonly Address[], link: number, mode: ScanMode): Promise<ScanResult> {
    if (!this.#thread.isRunning) return []
    const id = ++this.#lastId
    this.#thread.post({ kind: 'scan', id, link, keys: addresses.map(keyOf), mode })
    return new Promise<ScanResult>(resolve => this.#scans.set(id, resolve)).finally(() => this.#scans.delete(id))
  }

  sendProbe(link: number, frame: Uint8Array, family: Family = 'ipv4'): Promise<boolean> {
    if (!this.#thread.isRunning) return Promise.resolve(false)
    this.#thread.post({ kind: 'probe', family, link, frame })
    return new Promise(resolve => this.#probing[family].push(resolve))
  }

  async probe(
    address: Address,
    links: readonly NetworkInterface[],
    onAnswer: (claim: AddressClaim) => void,
  ): Promise<void> {
    const ip = formatAddress(address)
    const frameFrom = (mac: Mac) => (address.family === 'ipv4' ? arpProbe(address, mac) : ndpProbe(address.value, mac))
    this.#probed.set(ip, onAnswer)
    await Promise.all(links.map(({ index, mac }) => mac && this.sendProbe(index, frameFrom(mac), address.family)))
    await sleep(this.#options.clock, PROBE_ANSWER_MS)
    if (this.#probed.get(ip) === onAnswer) this.#probed.delete(ip)
  }

  requestsFor(address: Address): number | undefined {
    const slot = this.#table.slotOf(address)
    return slot === undefined ? undefined : this.#options.counts.counts[COUNTERS * slot + RECEIVED]
  }

  onClaim(listener: (claim: AddressClaim) => void): () => void {
    return this.#claimListeners.add(listener)
  }

  onPreviousOwnerLost(listener: (node: string) => void): () => void {
    return this.#lostListeners.add(listener)
  }

  onNewOwners(listener: (heard: readonly NewOwner<Address>[]) => void): () => void {
    return this.#newOwnerListeners.add(listener)
  }

  onLinkScanned(listener: (scan: LinkScan<Address>) => void): () => void {
    return this.#scanListeners.add(listener)
  }

  current(): readonly NetworkInterface[] {
    return this.#interfaces ?? []
  }

  subscribe(listener: () => void): () => void {
    return this.#listeners.add(listener)
  }

  /** A restarted thread gets the table that the one before had, and what has changed since. */
  #sendEverything(): void {
    this.#incoming = new InterfaceTable()
    this.#sendParts(this.#table.everything())
    this.#sendPending()
  }

  #threadDied(): void {
    // A restarted thread does not know what was released.
    for (const promise of [this.#releasing, this.#released]) promise.resolve()
    for (const waiting of Object.values(this.#probing)) for (const resolve of waiting.splice(0)) resolve(false)
    for (const resolve of this.#scans.values()) resolve([])
    this.#collect()
  }

  #sendPending(): void {
    if (!this.#thread.isRunning || this.#sent !== undefined || this.#pending === undefined) return
    const { rows, previousOwners, handedOver, waiting } = this.#pending
    this.#pending = undefined
    try {
      const { parts, freed } = this.#table.replace(rows, previousOwners, handedOver)
      this.#sent = { id: ++this.#lastId, waiting, freed }
      this.#sendParts(parts)
    } catch (error) {
      for (const { reject } of waiting) reject(error)
    }
  }

  /**
   * The parts are posted together, so that the thread announces all addresses before it repeats any. The last part asks
   * it to confirm the update.
   */
  #sendParts(parts: readonly TableChange[]): void {
    const messages = parts.map(
      (change): ToWorker => ({ kind: 'change', change, id: change === parts.at(-1) ? this.#sent?.id : undefined }),
    )
    this.#thread.post(...messages)
  }

  #receive(message: FromWorker): void {
    switch (message.kind) {
      case 'interfaces':
        this.#receiveInterfaces(message)
        break
      case 'applied':
        this.#confirm(message.id)
        break
      case 'log':
        this.#options.log[message.level](message.fields)
        break
      case 'releasing':
        this.#releasing.resolve()
        break
      case 'released':
        this.#released.resolve()
        break
      case 'counted':
        this.#collect()
        this.#ignored.add(message.ignored)
        break
      case 'claim':
        this.#receiveClaim(message.claim)
        break
      case 'previousOwnerLost':
        this.#lostListeners.notify(message.node)
        break
      case 'newOwners':
        this.#newOwnerListeners.notify(message.heard.map(one => ({ ...one, address: addressOf(one.address) })))
        break
      case 'linkScanned':
        this.#scanListeners.notify({ ...message.scan, addresses: message.scan.addresses.map(addressOf) })
        break
      case 'probed':
        this.#probing[message.family].shift()?.(message.isSent)
        break
      case 'scanned':
        this.#scans.get(message.id)?.(message.result)
    }
  }

  #receiveClaim(claim: AddressClaim): void {
    const onAnswer = this.#probed.get(claim.ip)
    if (onAnswer === undefined) this.#claimListeners.notify(claim)
    else onAnswer(claim)
  }

  #receiveInterfaces({ changes, isLast }: Extract<FromWorker, { kind: 'interfaces' }>): void {
    for (const one of changes) this.#incoming.apply(one)
    if (!isLast) return
    this.#interfaces = this.#incoming.list()
    this.#ignored.keep(new Set(this.#interfaces.map(({ name }) => name)))
    this.#listeners.notify()
  }

  #confirm(id: number): void {
    if (this.#sent?.id !== id) return
    const { waiting, freed } = this.#sent
    this.#collect() // before another address gets the slots
    this.#table.release(freed)
    this.#sent = undefined
    for (const { resolve } of waiting) resolve()
    this.#sendPending()
  }

  #collect(): void {
    this.#options.counts.collect(this.#table.texts)
  }
}
