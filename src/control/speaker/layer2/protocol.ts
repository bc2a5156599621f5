import {
  type Admitted,
  type AnnouncedAs,
  type Announcement,
  announceOn,
  type ClusterState,
  type Layer2Decision,
  Layer2Planner,
  type LocalInterface,
  liveAddresses,
  type NotAnnounced,
  namedInterfaces,
  presentInterfaces,
} from '../../../core/announcement/index.ts'
import { Listeners, Subscriptions } from '../../../core/collections/listeners.ts'
import type { Config } from '../../../core/config/index.ts'
import { type Address, formatAddress } from '../../../core/ip/index.ts'
import type { AnnouncedAddress, Layer2Responder, LinkPublisher } from '../../../ports/index.ts'
import type { ClientsView } from '../../../speaker-api/index.ts'
import type { AnnouncePlanner, AnnounceProtocol, ElectionOutcome, Role } from '../announce/index.ts'
import type { Lifecycle } from '../lifecycle/index.ts'
import { type ClientTracker, type ElectionEvents, isBecauseOf, isStaying, previousOwnersOf } from './clients/index.ts'
import type { Handovers } from './handovers.ts'
import { type LinkOptions, localInterfaces, uplinkMacs } from './local-links.ts'
import type { PendingGratuitous } from './pending-gratuitous.ts'
import { answers, roleOf } from './role.ts'
import type { UnansweredAddresses } from './unanswered.ts'
import type { Yielding } from './yielding.ts'

export interface Layer2Options extends LinkOptions {
  readonly node: string
  readonly responder: Layer2Responder
  /** Gets the selected interfaces that can be used on this node. */
  readonly membership: LinkPublisher
  readonly clients: ClientTracker
  readonly elections: ElectionEvents
  readonly handovers: Handovers
  readonly gratuitous: PendingGratuitous
  /** Leaves addresses to other speakers while this one may decide on stale information. */
  readonly yielding: Yielding
  /** Pauses links after a network fault. */
  readonly lifecycle: Pick<Lifecycle, 'conduct' | 'subscribe'>
  /** Finds addresses that nobody answers for while this speaker cannot reach the API server. */
  readonly unanswered: UnansweredAddresses
}

/** Layer 2: turns Services into the responder's table. Several Services may share an address. */
export class Layer2Protocol implements AnnounceProtocol {
  readonly name = 'layer2'
  readonly #options: Layer2Options
  readonly #announced = new Map<string, Announcement>()
  readonly #listeners = new Listeners<string>()
  readonly #elsewhere = new Listeners<string>()
  /** Interfaces that advertisements select, on any node. */
  #named: readonly string[] = []
  /**
   * The links on which nothing is announced. A link is added at once, but removed only at the end of a pass: while it
   * was cut off, this node has elected itself for addresses that it must give up first.
   */
  #paused: ReadonlySet<string> = new Set()
  #pausedAfterPass: ReadonlySet<string> = new Set()
  /** As in the last election. */
  #nodes: ClusterState['nodes'] = new Map()
  /** The members for which all Services were last decided. */
  #members: ClusterState['members']
  /** The speaker has yet to decide on all Services without being held. */
  #isJoining = true
  #dirty = false
  #released: Promise<void> | undefined

  constructor(options: Layer2Options) {
    this.#options = options
    options.clients.tableChanges.add(service => {
      this.#dirty = true
      this.#listeners.notify(service)
    })
  }

  prepare({ l2Advertisements }: Config): void {
    this.#named = namedInterfaces(l2Advertisements)
    this.#publish()
    this.#pausedAfterPass = new Set(this.#options.lifecycle.conduct.pausedLinks)
    this.#pause(new Set([...this.#paused, ...this.#pausedAfterPass]))
  }

  finish(state: ClusterState): void {
    this.#members = state.members
    this.#isJoining &&= state.held?.has(this.#options.node) === true
    for (const name of this.#paused.difference(this.#pausedAfterPass)) this.#options.handovers.linkReturned(name)
    this.#pause(this.#pausedAfterPass)
  }

  #pause(paused: ReadonlySet<string>): void {
    if ([...paused].join() !== [...this.#paused].join()) this.#dirty = true
    this.#paused = paused
  }

  planner(state: ClusterState): AnnouncePlanner {
    const planner = new Layer2Planner(state)
    const local = this.#local()
    const { node, clients, elections, handovers, unanswered, lifecycle } = this.#options
    this.#nodes = state.nodes
    elections.follow(state)
    // A speaker that starts beside active ones gets its first addresses from them, without having lost an election.
    const joinsOthers = this.#isJoining && !lifecycle.conduct.isColdStart

    const announce = (admitted: Admitted, decision: Layer2Decision): Announcement => {
      const { key } = admitted.service
      if (this.#announced.has(key)) elections.kept(admitted, state)
      else {
        handovers.won(key, decision)
        elections.won(admitted, state, joinsOthers)
        if (joinsOthers) this.#elsewhere.notify(key)
      }
      // A quiet takeover can end when the node that has the clients changes, wherever that node is in the election.
      const isQuiet = isStaying(clients.of(key))
      return { ...this.#announcementOf(admitted, decision, local), dependsOn: isQuiet ? 'all' : decision.dependsOn }
    }

    const standBy = (admitted: Admitted, decision: Layer2Decision): NotAnnounced => {
      const { key } = admitted.service
      handovers.lost(key, decision, this.addressesOf(key))
      elections.lost(admitted, state, { hasOwner: decision.hasOwner, wasAnnounced: this.#announced.has(key) })
      if (decision.hasOwner) this.#elsewhere.notify(key)
      if (decision.code === 'ownerMayBePausing') clients.report.addWait(decision.reasons()[0])
      if (isStaying(clients.of(key))) return { ...decision, dependsOn: 'all' }
      if (decision.standbyFor === undefined) return decision
      // This node is next in the election. It prepares its announcement now, so that a failover needs no election.
      const announcement = this.#announcementOf(admitted, { ...decision, announces: true }, local)
      return { ...decision, standby: { ...decision.standbyFor, announcement } }
    }

    return {
      shouldAnnounce: admitted => {
        const decision = planner.decide(admitted, node)
        const { key } = admitted.service
        unanswered.note(admitted, decision, this.#announced.has(key))
        return answers(this.roleOf(key, decision)) ? announce(admitted, decision) : standBy(admitted, decision)
      },
    }
  }

  /** Without an address, the role follows only from the facts that hold for the whole Service. */
  roleOf(service: string, election: ElectionOutcome, announced?: AnnouncedAs): Role {
    const { unanswered, yielding } = this.#options
    return roleOf({
      election,
      isUnanswered: unanswered.has(service),
      whyNoInterface: announced?.failure?.code === 'announceFailed' ? announced.failure : undefined,
      whyYielded: announced && yielding.reasonAgainst(announced.address),
      isPreviousOwnerServing: this.isInterimOwner(service),
    })
  }

  /** An address for which this node does not answer has the reason as its `failure`, for log, event and `explain`. */
  #announcementOf(admitted: Admitted, decision: Layer2Decision, local: readonly LocalInterface[]): Announcement {
    const { interfaces, warnings, withheld } = decision
    const addresses = announceOn(admitted.addresses, interfaces, local, this.#options.node).map(announced => {
      const failure = withheld.get(announced.address)
      if (failure !== undefined) return { ...announced, failure }
      const role = this.roleOf(admitted.service.key, decision, announced)
      return answers(role) ? announced : { ...announced, failure: role.reason() }
    })
    return { pool: admitted.pool.name, addresses, ...(warnings.length > 0 && { warnings }) }
  }

  setBalancer(service: string, announcement: Announcement): void {
    this.#announced.set(service, announcement)
    this.#dirty = true
  }

  /** Listeners are called only after the commit, so that writing status objects does not delay clients. */
  reportBalancer(service: string): void {
    this.#options.clients.sendInPass(service, { kind: 'announced' }, true)
    this.#listeners.notify(service)
  }

  deleteBalancer(service: string): void {
    this.#options.clients.sendInPass(service, { kind: 'withdrawn' }, false)
    if (!this.#announced.delete(service)) return
    this.#dirty = true
    this.#listeners.notify(service)
  }

  async commit(): Promise<void> {
    if (this.#dirty) await this.#updateResponder()
    this.#options.gratuitous.tableUpdated(this.#members)
    this.#options.clients.report.flush()
  }

  async #updateResponder(): Promise<void> {
    const { responder, elections, handovers } = this.#options
    this.#dirty = false
    try {
      const table = this.#table()
      const owners = new Set(table.flatMap(({ previousOwners }) => previousOwners ?? []))
      const previousOwners = [...owners].map(node => ({ node, addresses: this.#nodes.get(node)?.addresses ?? [] }))
      await responder.update(table, previousOwners, handovers.handedOver())
      elections.watchOwnersOf(this.announcedServices())
    } catch (error) {
      this.#dirty = true
      throw error
    }
  }

  /** Called when interfaces changed and announcements may depend on them, and when a takeover is to be reviewed. */
  subscribe(listener: () => void): () => void {
    let known = JSON.stringify(this.#local())
    const { clients, elections, yielding, unanswered, lifecycle } = this.#options
    const subscriptions = new Subscriptions()
    subscriptions.add(
      clients.passRequests.add(listener),
      yielding.subscribe(listener),
      unanswered.subscribe(listener),
      lifecycle.subscribe(['pausedLinks'], listener),
      lifecycle.subscribe(['isCutOff'], () => {
        for (const service of this.#announced.keys()) this.#listeners.notify(service)
      }),
    )
    const unfollow = this.#options.interfaces.subscribe(() => {
      const now = JSON.stringify(this.#local())
      if (now === known) return
      known = now
      this.#publish() // first, so that other nodes can take over before this one decides
      listener()
      for (const [service, announcement] of this.#announced)
        if (announcement.addresses.some(({ interfaces }) => interfaces !== 'all')) this.#listeners.notify(service)
    })
    return () => {
      unfollow()
      subscriptions.end()
      elections.watchOwnersOf([])
    }
  }

  onCommitDue(listener: () => void): () => void {
    return this.#options.handovers.listeners.add(() => {
      this.#dirty = true
      listener()
    })
  }

  /**
   * The first step of a planned stop: each address is answered until a new owner requests it. Then tell the other
   * speakers.
   */
  async releaseAddresses(): Promise<void> {
    const { released } = await this.#options.responder.releaseAddresses()
    this.#released = released
  }

  async stop(): Promise<void> {
    await this.#released
    this.#announced.clear()
    await this.#options.responder.update([])
  }

  /** Names of the interfaces on which the Service is announced, sorted; undefined if it is not announced. */
  announcedOn(service: string): readonly string[] | 'all' | undefined {
    const [first] = liveAddresses(this.#announced.get(service))
    if (first === undefined) return undefined
    return first.interfaces === 'all' ? 'all' : presentInterfaces(first.interfaces, this.#local())
  }

  /**
   * Whether clients still use a node whose speaker is absent, for which this one answers. `onChange` reports the end.
   */
  isInterimOwner(service: string): boolean {
    return isBecauseOf('absent speaker', this.#options.clients.of(service))
  }

  clientsOf(service: string): ClientsView | undefined {
    return this.#announced.has(service) ? this.#options.clients.viewOf(service) : undefined
  }

  /** Whether clients probably use another node, so that this one must not be recorded as the owner. */
  isTemporaryOwner(service: string): boolean {
    return this.isInterimOwner(service) || this.#options.lifecycle.conduct.isCutOff
  }

  announcedServices(): string[] {
    return [...this.#announced.keys()]
  }

  /** Addresses the Service is announced with. */
  addressesOf(service: string): Address[] {
    return liveAddresses(this.#announced.get(service)).map(({ address }) => address)
  }

  /** Called now with each Service that is announced, and later with each whose announcement changes. */
  onChange(listener: (service: string) => void): () => void {
    for (const service of this.#announced.keys()) listener(service)
    return this.#listeners.add(listener)
  }

  /** Called with a Service after each decision that another node announces it, or did while this speaker was absent. */
  onAnnouncedElsewhere(listener: (service: string) => void): () => void {
    return this.#elsewhere.add(listener)
  }

  /** The responder's table. It has one row for each address, with the interfaces of all Services that share it. */
  #table(): AnnouncedAddress[] {
    const rows = new Map<string, AnnouncedAddress>()
    for (const [service, announcement] of this.#announced) {
      if (this.#options.handovers.isWaiting(service)) continue
      const clients = this.#options.clients.of(service)
      const previousOwners = previousOwnersOf(clients)
      const previousMacs = (isStaying(clients) && clients.macs) || []
      for (const { address, interfaces } of liveAddresses(announcement)) {
        const text = formatAddress(address)
        rows.set(text, merge({ address, interfaces, previousOwners, previousMacs }, rows.get(text)))
      }
    }
    return this.#withoutPausedLinks([...rows.values()])
  }

  #withoutPausedLinks(rows: AnnouncedAddress[]): AnnouncedAddress[] {
    const names = this.#local().map(({ name }) => name)
    const paused = this.#paused.union(new Set(names.filter(name => this.#options.handovers.isWaiting(name))))
    if (paused.size === 0) return rows
    const open = new Set(names).difference(paused)
    return rows.map(({ interfaces, ...row }) => ({
      ...row,
      interfaces: interfaces === 'all' ? open : new Set([...interfaces].filter(name => open.has(name))),
      pausedOn: [...paused].filter(name => interfaces === 'all' || interfaces.has(name)),
    }))
  }

  #publish(): void {
    const usable = new Set(this.#local().flatMap(({ name, usable }) => (usable ? name : [])))
    this.#options.membership.publish(this.#named.filter(name => usable.has(name)))
    this.#options.membership.identify?.(uplinkMacs(this.#options, this.#named))
  }

  #local(): LocalInterface[] {
    return localInterfaces(this.#options)
  }
}

/**
 * Merges the rows of two Services that share an address. It is answered on the interfaces of either, and gratuitous ARP
 * is suppressed only for the previous owners that both have.
 */
function merge(row: AnnouncedAddress, other: AnnouncedAddress | undefined): AnnouncedAddress {
  if (other === undefined) return row
  const all = row.interfaces === 'all' || other.interfaces === 'all'
  return {
    address: row.address,
    interfaces: all ? 'all' : new Set([...row.interfaces, ...other.interfaces]),
    previousOwners: (row.previousOwners ?? []).filter(node => other.previousOwners?.includes(node)),
    previousMacs: (row.previousMacs ?? []).filter(mac => other.previousMacs?.includes(mac)),
  }
}
