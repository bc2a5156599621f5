/** Fakes for tests of one speaker: layer 2 responder, membership, network interfaces and ARP. */
import {
  type Conduct,
  Lifecycle,
  type LifecycleOptions,
  PauseDetector,
  STARTING,
} from '../../control/speaker/lifecycle/index.ts'
import { ALONE } from '../../control/speaker/membership/index.ts'
import type { NodeReport } from '../../core/announcement/index.ts'
import { Listeners } from '../../core/collections/listeners.ts'
import { type Address, compareAddresses, formatAddress, type Mac } from '../../core/ip/index.ts'
import type {
  AddressClaim,
  AddressClaims,
  AnnouncedAddress,
  Interfaces,
  Layer2Responder,
  MemberEvent,
  Membership,
  NetworkInterface,
  PreviousOwner,
  ScanResult,
  SpeakerLiveness,
  Watches,
} from '../../ports/index.ts'
import { type PeerFacts, silent } from '../../ports/index.ts'

/** ARP and NDP of other hosts, as the test defines it. */
export class FakeClaims implements AddressClaims {
  readonly reannounced: string[] = []
  /** The MAC addresses that reply to a request for an address. */
  readonly owners = new Map<string, readonly Mac[]>()
  readonly #listeners = new Listeners<AddressClaim>()

  onClaim(listener: (claim: AddressClaim) => void): () => void {
    return this.#listeners.add(listener)
  }

  reannounce(address: Address): void {
    this.reannounced.push(formatAddress(address))
  }

  async whoHas(address: Address): Promise<readonly Mac[]> {
    return this.owners.get(formatAddress(address)) ?? []
  }

  receive(claim: AddressClaim): void {
    this.#listeners.notify(claim)
  }
}

export class FakeResponder extends FakeClaims implements Layer2Responder {
  /**
   * The table of the last update: `ADDRESS`, with interfaces as in `ADDRESS eth0,eth1` unless it is announced on all,
   * and with previous owners as in `ADDRESS after node-b`.
   */
  table: string[] = []
  rows: readonly AnnouncedAddress[] = []
  previousOwners: string[] = []
  updates = 0
  /** While true, updates fail. */
  fail = false
  /** Reports that a previous owner no longer answers. */
  losePreviousOwner = (_node: string) => {}

  onPreviousOwnerLost(listener: (node: string) => void): () => void {
    this.losePreviousOwner = listener
    return () => {}
  }

  onNewOwners(): () => void {
    return () => {}
  }

  onLinkScanned(): () => void {
    return () => {}
  }

  repeat(): void {}

  async scan(addresses: readonly Address[]): Promise<ScanResult> {
    return addresses.map(address => this.owners.get(formatAddress(address)) ?? [])
  }

  async findUnanswered(): Promise<readonly Address[]> {
    return []
  }

  async releaseAddresses(): Promise<{ readonly released: Promise<void> }> {
    return { released: Promise.resolve() }
  }

  async update(table: readonly AnnouncedAddress[], previousOwners: readonly PreviousOwner[] = []): Promise<void> {
    this.updates++
    if (this.fail) throw new Error('the responder is gone')
    this.previousOwners = previousOwners.map(
      ({ node, addresses }) => `${node} ${addresses.map(formatAddress).join(',')}`,
    )
    this.rows = table
    const sorted = table.toSorted((a, b) => compareAddresses(a.address, b.address))
    this.table = sorted.map(({ address, interfaces, previousOwners: after = [] }) => {
      const names = interfaces === 'all' ? '' : ` ${[...interfaces].sort().join(',')}`
      return `${formatAddress(address)}${names}${after.length > 0 ? ` after ${after.join(',')}` : ''}`
    })
  }
}

export class FakeMembership implements Membership {
  joined = true
  activated = false
  rejoins = 0
  /** Nodes whose speaker runs. Those that are no members are starting. */
  running: readonly string[] = []
  settled = true
  /** The interfaces that this speaker published last. */
  published: readonly string[] | undefined
  retirements = new Map<string, number>()
  #members: Set<string> | undefined
  readonly #listeners = new Listeners<MemberEvent>()
  #waiting: (() => void)[] = []
  #interfaces = new Map<string, ReadonlySet<string>>()
  readonly #reports = new Map<string, NodeReport>()
  #isCutOff = false
  readonly #self: string

  constructor(members: string[] | undefined, self = 'node-a') {
    this.#self = self
    this.#members = members && new Set(members)
  }

  members(): ReadonlySet<string> | undefined {
    return this.#members
  }

  livenessOf(node: string): SpeakerLiveness {
    return this.members()?.has(node) === false ? 'dead' : 'alive'
  }

  /** The name of a node also serves as its MAC. */
  speakerOf(mac: Mac): string | undefined {
    return this.#members?.has(mac) ? mac : undefined
  }

  absentSpeakers(): ReadonlyMap<string, number> {
    return new Map(this.retirements)
  }

  set(...members: string[]): void {
    const gone = [...(this.#members ?? [])].filter(node => !members.includes(node))
    const come = members.filter(node => !this.#members?.has(node))
    this.#members = new Set(members)
    for (const node of gone) this.#listeners.notify({ kind: 'NodeLeave', node, address: '' })
    for (const node of come) this.#listeners.notify({ kind: 'NodeJoin', node, address: '' })
  }

  join(): void {
    this.joined = true
    for (const resolve of this.#waiting.splice(0)) resolve()
  }

  async whenJoined(): Promise<void> {
    if (!this.joined) await new Promise<void>(resolve => this.#waiting.push(resolve))
  }

  subscribe(listener: (event: MemberEvent) => void): () => void {
    return this.#listeners.add(listener)
  }

  rejoin(): void {
    this.rejoins++
  }

  starting(): ReadonlySet<string> {
    return new Set(this.running.filter(node => !this.#members?.has(node)))
  }

  activate(): void {
    this.activated = true
  }

  interfaces(): ReadonlyMap<string, ReadonlySet<string>> {
    return new Map(this.#interfaces)
  }

  publish(interfaces: readonly string[]): void {
    this.published = interfaces
    this.#interfaces.set(this.#self, new Set(interfaces))
  }

  reports(): ReadonlyMap<string, NodeReport> {
    return new Map(this.#reports)
  }

  /** Sets the report of this speaker, or of another member. */
  report(report: NodeReport | undefined, node = this.#self): void {
    if (JSON.stringify(report) === JSON.stringify(this.#reports.get(node))) return
    if (report === undefined) this.#reports.delete(node)
    else this.#reports.set(node, report)
    this.#listeners.notify({ kind: 'NodeUpdate', node, address: '' })
  }

  peers(): PeerFacts {
    return {
      ...ALONE,
      reach: this.#isCutOff ? 'none' : 'most',
      hasFoundAll: this.settled,
      isAnotherActive: this.#members?.size !== 1,
      isAnotherStarting: this.starting().size > 0,
    }
  }

  setCutOff(isCutOff: boolean): void {
    this.#isCutOff = isCutOff
    this.#listeners.notify({ kind: 'NodeUpdate', node: this.#self, address: '' })
  }

  /** Sets the interfaces that a member publishes; undefined if it publishes none. */
  setInterfaces(node: string, interfaces: readonly string[] | undefined): void {
    if (interfaces === undefined) this.#interfaces.delete(node)
    else this.#interfaces.set(node, new Set(interfaces))
    this.#listeners.notify({ kind: 'NodeUpdate', node, address: '' })
  }
}

export class FakeInterfaces implements Interfaces {
  #current: NetworkInterface[]
  readonly #listeners = new Listeners()

  constructor(...names: string[]) {
    this.#current = names.map((name, index) => anInterface(name, { index: index + 1 }))
  }

  current(): readonly NetworkInterface[] {
    return this.#current
  }

  set(...interfaces: NetworkInterface[]): void {
    this.#current = interfaces
    this.#listeners.notify()
  }

  subscribe(listener: () => void): () => void {
    return this.#listeners.add(listener)
  }
}

export function anInterface(name: string, change: Partial<NetworkInterface> = {}): NetworkInterface {
  const mac = '02:00:00:00:00:01' as NetworkInterface['mac']
  return { index: 1, name, mac, up: true, carrier: true, broadcast: true, noArp: false, addresses: [], ...change }
}

/** Watches that are behind after a failure or a reconnect, until the test lets them catch up. */
export class FakeWatches implements Watches {
  reconnects = 0
  #isBehind = false
  readonly #listeners = new Listeners()

  isBehind(): boolean {
    return this.#isBehind
  }

  onBehind(listener: () => void): () => void {
    return this.#listeners.add(listener)
  }

  reconnect(): void {
    this.reconnects++
    this.fail()
  }

  async roundTrip(): Promise<boolean> {
    return !this.#isBehind
  }

  fail(): void {
    this.#isBehind = true
    this.#listeners.notify()
  }

  catchUp(): void {
    this.#isBehind = false
  }
}

/** The real lifecycle of the speaker on node-a, among fakes. */
export function startLifecycle(
  options: Pick<LifecycleOptions, 'membership' | 'clock'> & Partial<LifecycleOptions>,
): Lifecycle {
  const lifecycle = new Lifecycle({
    node: 'node-a',
    interfaces: new FakeInterfaces(),
    watches: new FakeWatches(),
    hasLostAddress: () => false,
    hasLostCarrier: () => false,
    hasLostRouters: () => false,
    holdDownMs: 0,
    pauses: new PauseDetector(options.clock),
    log: silent,
    ...options,
  })
  lifecycle.start()
  return lifecycle
}

/** A lifecycle whose conduct the test sets. */
export class FakeLifecycle {
  conduct: Conduct = { ...STARTING, name: 'Active' }
  readonly announceAgain = new Listeners()
  readonly #listeners = new Listeners()

  set(change: Partial<Conduct>): this {
    this.conduct = { ...this.conduct, ...change }
    this.#listeners.notify()
    return this
  }

  send(): void {}

  onAnnounceAgain(listener: () => void): () => void {
    return this.announceAgain.add(listener)
  }

  subscribe(_parts: unknown, listener: () => void): () => void {
    return this.#listeners.add(listener)
  }
}
