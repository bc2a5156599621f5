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
import type { Address } from '../../../core/ip/index.ts'
import type { Reason } from '../../../core/reasons/reason.ts'
import type { AnnouncedAddress, Layer2Responder, LinkPublisher } from '../../../ports/index.ts'
import type { ClientsView } from '../../../speaker-api/index.ts'
import type { AnnouncePlanner, AnnounceProtocol, Role } from '../announce/index.ts'
import type { Lifecycle } from '../lifecycle/index.ts'
import { type ClientTracker, type ElectionEvents, isBecauseOf, isStaying } from './clients/index.ts'
import { type LinkOptions, localInterfaces, uplinkMacs } from './local-links.ts'
import { type Entry, type Ownership, roleOf, type State } from './ownership/index.ts'
import type { PendingGratuitous } from './pending-gratuitous.ts'

export interface Layer2Options extends LinkOptions {
  readonly node: string
  readonly responder: Layer2Responder
  /** Gets the selected interfaces that can be used on this node. */
  readonly membership: LinkPublisher
  readonly clients: ClientTracker
  readonly elections: ElectionEvents
  readonly ownership: Ownership
  readonly gratuitous: PendingGratuitous
  readonly lifecycle: Pick<Lifecycle, 'conduct' | 'subscribe'>
}

/** Of the addresses of a Service, this node has taken only those for which nobody answers. */
const NOT_TAKEN: Reason = { code: 'electionLost', message: 'another node answers for this address of the service' }

/** Layer 2: turns Services into the responder's table. Several Services may share an address. */
export class Layer2Protocol implements AnnounceProtocol {
  readonly name = 'layer2'
  readonly #options: Layer2Options
  readonly #announced = new Map<string, Announcement>()
  readonly #listeners = new Listeners<string>()
  readonly #elsewhere = new Listeners<string>()
  /** Interfaces that advertisements select, on any node. */
  #named: readonly string[] = []
  /** The links that were paused when the decisions of this pass began. */
  #pausedLinks: readonly string[] = []
  /** As in the last election. */
  #nodes: ClusterState['nodes'] = new Map()
  /** The members for which all Services were last decided. */
  #members: ClusterState['members']
  /** The speaker has yet to decide on all Services without being held. */
  #isJoining = true
  #released: Promise<void> | undefined

  constructor(options: Layer2Options) {
    this.#options = options
    options.clients.tableChanges.add(service => {
      options.ownership.look(service)
      this.#listeners.notify(service)
    })
  }

  prepare({ l2Advertisements }: Config): void {
    this.#named = namedInterfaces(l2Advertisements)
    this.#publish()
    this.#pausedLinks = this.#options.lifecycle.conduct.pausedLinks
  }

  finish(state: ClusterState): void {
    this.#members = state.members
    this.#isJoining &&= state.held?.has(this.#options.node) === true
    this.#options.ownership.observer.resumeLinksExcept(this.#pausedLinks)
  }

  planner(state: ClusterState): AnnouncePlanner {
    const planner = new Layer2Planner(state)
    const local = this.#local()
    const { node, clients, elections, ownership, lifecycle } = this.#options
    this.#nodes = state.nodes
    elections.follow(state)
    // A speaker that starts beside active ones gets its first addresses from them, without having lost an election.
    const isJoining = this.#isJoining && !lifecycle.conduct.isColdStart

    const noteGain = (admitted: Admitted): void => {
      const { key } = admitted.service
      if (this.#announced.has(key)) elections.kept(admitted, state)
      else {
        elections.won(admitted, state, isJoining)
        if (isJoining) this.#elsewhere.notify(key)
      }
    }

    const noteLoss = (admitted: Admitted, decision: Layer2Decision): void => {
      const { key } = admitted.service
      elections.lost(admitted, state, { hasOwner: decision.hasOwner, wasAnnounced: this.#announced.has(key) })
      if (decision.hasOwner) this.#elsewhere.notify(key)
      if (decision.code === 'ownerMayBePausing') clients.report.addWait(decision.reasons()[0])
    }

    const shouldAnnounce = (admitted: Admitted): Announcement | NotAnnounced => {
      const { key } = admitted.service
      const decision = planner.decide(admitted, node)
      const announcement = announcementOf(admitted, decision, local, node)
      const wasRetained = this.#isRetained(key)
      const states = ownership.decide(key, announcement.addresses, decision, isJoining)
      if (this.#isRetained(key) !== wasRetained) this.#listeners.notify(key)
      const isStandby = !decision.announces && states.every(({ at }) => at === 'standby')
      const isLeftToOthers = states.some(({ at }) => at === 'waiting') && states.every(({ at }) => at !== 'answering')
      if (isStandby || isLeftToOthers) noteLoss(admitted, decision)
      else noteGain(admitted)
      // A quiet takeover or a wait can end when the node that has the clients changes, wherever it is in the election.
      const isQuiet = isStaying(clients.of(key))
      const dependsOn = isQuiet || ownership.dependsOnAll(states) ? 'all' : decision.dependsOn
      if (!isStandby) return { ...withFailures(announcement, states), dependsOn }
      if (isQuiet || decision.standbyFor === undefined) return { ...decision, dependsOn }
      // This node is next in the election. It prepares its announcement now, so that a failover needs no election.
      return { ...decision, dependsOn, standby: { ...decision.standbyFor, announcement } }
    }
    return { shouldAnnounce }
  }

  roleOf(service: string): Role {
    const { ownership, interfaces } = this.#options
    const hasCarrier = (name: string) => interfaces.current().some(link => link.name === name && link.carrier)
    return roleOf(ownership.statesOf(service), hasCarrier)
  }

  setBalancer(service: string, announcement: Announcement): void {
    this.#options.ownership.announced(service, announcement.addresses)
    this.#announced.set(service, announcement)
    this.#options.ownership.outdateTable()
  }

  /** Listeners are called only after the commit, so that writing status objects does not delay clients. */
  reportBalancer(service: string): void {
    this.#options.clients.sendInPass(service, { kind: 'announced' }, true)
    this.#listeners.notify(service)
  }

  deleteBalancer(service: string): void {
    this.#options.clients.sendInPass(service, { kind: 'withdrawn' }, false)
    if (!this.#announced.delete(service)) return
    this.#options.ownership.outdateTable()
    this.#listeners.notify(service)
  }

  forget(service: string): void {
    this.#options.ownership.forget(service)
  }

  async commit(): Promise<void> {
    await this.#options.ownership.commit(() => this.#updateResponder())
    this.#options.gratuitous.tableUpdated(this.#members)
    this.#options.clients.report.flush()
  }

  async #updateResponder(): Promise<void> {
    const { responder, elections, ownership } = this.#options
    const table = this.#table()
    const owners = new Set(table.flatMap(({ previousOwners }) => previousOwners ?? []))
    const previousOwners = [...owners].map(node => ({ node, addresses: this.#nodes.get(node)?.addresses ?? [] }))
    await responder.update(table, previousOwners, ownership.handedOver())
    elections.watchOwnersOf(this.announcedServices())
  }

  /** Called when interfaces changed and announcements may depend on them, and when a takeover is to be reviewed. */
  subscribe(listener: () => void): () => void {
    let known = JSON.stringify(this.#local())
    const { clients, elections, lifecycle } = this.#options
    const subscriptions = new Subscriptions()
    subscriptions.add(
      clients.passRequests.add(listener),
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

  onOutdated(listener: (services: readonly string[]) => void): () => void {
    return this.#options.ownership.outdated.add(listener)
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

  clientsOf(service: string): ClientsView | undefined {
    return this.#announced.has(service) ? this.#options.clients.viewOf(service) : undefined
  }

  /** Whether clients use another node, or are to. This one must not be recorded as the owner then. */
  isTemporaryOwner(service: string): boolean {
    const { clients, lifecycle } = this.#options
    return isBecauseOf('absent speaker', clients.of(service)) || lifecycle.conduct.isCutOff || this.#isRetained(service)
  }

  #isRetained(service: string): boolean {
    const { entries } = this.#options.ownership
    return entries.of(service).some(({ state }) => state.at === 'answering' && state.because === 'retained')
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
    const names = new Set(this.#local().map(({ name }) => name))
    const selected = new Map<Entry, AnnouncedAs['interfaces']>()
    for (const announcement of this.#announced.values())
      for (const { address, interfaces } of liveAddresses(announcement)) {
        const entry = this.#options.ownership.entries.get(address)!
        selected.set(entry, union(interfaces, selected.get(entry)))
      }
    return [...selected].flatMap(([{ address, state }, interfaces]) => {
      if (state.at !== 'answering') return []
      const { previousOwners, previousMacs, pausedOn } = state
      if (pausedOn.length === 0) return { address, interfaces, previousOwners, previousMacs }
      const links = interfaces === 'all' ? names : names.intersection(interfaces)
      const paused = links.intersection(new Set(pausedOn))
      return { address, interfaces: links.difference(paused), pausedOn: [...paused], previousOwners, previousMacs }
    })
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

/** An address that this node cannot announce has the reason as its `failure`, for log, event and `explain`. */
function announcementOf(
  { addresses: all, pool }: Admitted,
  { interfaces, warnings, withheld }: Layer2Decision,
  local: readonly LocalInterface[],
  node: string,
): Announcement {
  const addresses = announceOn(all, interfaces, local, node).map(announced => {
    const failure = withheld.get(announced.address)
    return failure === undefined ? announced : { ...announced, failure }
  })
  return { pool: pool.name, addresses, ...(warnings.length > 0 && { warnings }) }
}

/** The same for an address for which its state does not let this node answer. */
function withFailures(announcement: Announcement, states: readonly State[]): Announcement {
  const addresses = announcement.addresses.map((announced, index) => {
    const { at, reason = NOT_TAKEN } = states[index]!
    return at === 'answering' || announced.failure ? announced : { ...announced, failure: reason }
  })
  return { ...announcement, addresses }
}

function union(a: AnnouncedAs['interfaces'], b: AnnouncedAs['interfaces'] = a): AnnouncedAs['interfaces'] {
  if (a === 'all' || b === 'all') return 'all'
  return a === b ? a : a.union(b)
}
