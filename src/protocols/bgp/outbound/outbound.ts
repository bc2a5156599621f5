import type { Family, Prefix } from '../../../core/ip/index.ts'
import { unicastFamily } from '../family.ts'
import { EXTENDED_MAX_LENGTH, MAX_LENGTH, REFRESH_REQUEST, type RouteRefresh, type Update } from '../message/index.ts'
import type { Agreed } from '../negotiation.ts'
import type { Nlri } from '../nlri.ts'
import { PLAIN_WIRE } from '../wire.ts'
import { Marks } from './marks.ts'
import { chooseNextHop, isSameHop, type LocalAddresses, type NextHopChoice } from './next-hop.ts'
import { announcement, split, withdrawal } from './packing.ts'
import { copyOf, isFirst, keyOf, PathTable, pathsOf } from './paths.ts'
import { attributesKey, pathAttributes, type Route, type RouteAttributes, type Sender } from './route.ts'

interface DesiredRoute {
  readonly prefix: Nlri
  readonly attributes: RouteAttributes
  /** Identifies the attributes as sent in this session. */
  readonly group: string
}

interface AdvertisedRoute {
  readonly prefix: Nlri
  /** Identifies the sent attributes. NOTHING_VALID after the peer has requested the routes again. */
  group: string
}

/** Paths for one message, with the data to check whether they are still valid when it is sent. */
interface Batch {
  readonly keys: readonly string[]
  /** Undefined for withdrawals. */
  readonly group: string | undefined
  readonly message: (prefixes: readonly Nlri[]) => Update
}

interface Open {
  readonly agreed: Agreed
  readonly sender: Sender
  readonly hops: ReadonlyMap<Family, NextHopChoice>
}

const NOTHING_VALID = ''

/**
 * The routes to advertise, the routes already advertised, and the messages for the difference. Messages are created one
 * by one when they can be sent, so a slow peer needs no memory and always gets the newest routes.
 */
export class Outbound {
  readonly #localAsn: number
  readonly #desired = new PathTable<DesiredRoute>()
  readonly #advertised = new PathTable<AdvertisedRoute>()
  /** Keys of routes that may differ between the two. */
  #dirty = new Set<string>()
  #batches: Batch[] = []
  #open: Open | undefined
  readonly #marks = new Marks()
  readonly #tooLarge = new Set<string>()

  constructor(localAsn: number) {
    this.#localAsn = localAsn
  }

  /** The number of prefixes to advertise. */
  get desiredCount(): number {
    return this.#desired.prefixes
  }

  /** The number of advertised prefixes. */
  get advertisedCount(): number {
    return this.#advertised.prefixes
  }

  /** The routes to advertise. */
  *routes(): Iterable<Route> {
    for (const desired of this.#desired.values()) if (isFirst(desired.prefix)) yield desired
  }

  /** The advertised routes. */
  *advertised(): Iterable<Route> {
    for (const [key, { group }] of this.#advertised) {
      const desired = this.#desired.get(key)
      if (desired?.group === group && isFirst(desired.prefix)) yield desired
    }
  }

  /** Adds routes, or replaces those of the same prefixes. Host bits must be zero. */
  announce(routes: Iterable<Route>): void {
    const wire = this.#open?.agreed.wire ?? PLAIN_WIRE
    for (const { prefix, attributes } of routes) {
      const group = this.#groupOf(attributes)
      const paths = pathsOf(prefix, attributes, wire)
      for (const path of paths) this.#setDesired({ prefix: path, attributes, group })
      if (this.#desired.copies > 0) this.#forget(prefix, paths.length + 1)
    }
  }

  withdraw(prefixes: Iterable<Prefix>): void {
    for (const prefix of prefixes) this.#forget(prefix, 1)
  }

  #setDesired(desired: DesiredRoute): void {
    const key = keyOf(desired.prefix)
    const before = this.#desired.get(key)
    this.#desired.set(key, desired)
    if (before?.group !== desired.group) this.#changed(key)
  }

  /** Removes the paths from this identifier on. Identifiers have no gaps. */
  #forget(prefix: Prefix, from: number): void {
    for (let pathId = from; ; pathId++) {
      const key = keyOf(copyOf(prefix, pathId))
      if (!this.#desired.delete(key)) return
      this.#changed(key)
    }
  }

  /**
   * To be called when all routes from before a restart are announced again. Only then can End-of-RIB be sent, because
   * the peer then removes all others that it kept (RFC 4724 section 4.1).
   */
  complete(): void {
    this.#marks.complete()
  }

  /** A new session is up, and nothing has been advertised in it. */
  open(agreed: Agreed, local: LocalAddresses): void {
    this.close()
    const { families, wire, onlyToCustomer } = agreed
    const sender = { asn: this.#localAsn, wire, onlyToCustomer }
    this.#open = { agreed, sender, hops: hopsOf(agreed, local) }
    this.#marks.open(families)
    const routes = [...this.routes()]
    this.#desired.clear()
    this.announce(routes)
  }

  /** Applies new local addresses. Routes with another next hop are sent again. Returns whether there are any. */
  relocate(local: LocalAddresses): boolean {
    const open = this.#open!
    const hops = hopsOf(open.agreed, local)
    const moved = open.agreed.families.filter(family => !isSameHop(hops.get(family)!, open.hops.get(family)!))
    if (moved.length === 0) return false
    // They have the old next hop.
    for (const { keys } of this.#batches.splice(0)) for (const key of keys) this.#dirty.add(key)
    this.#open = { ...open, hops }
    for (const [key, { prefix }] of this.#desired) if (moved.includes(prefix.family)) this.#dirty.add(key)
    for (const family of moved) this.#invalidate(family)
    return true
  }

  /** The session has ended, so nothing counts as advertised. */
  close(): void {
    this.#open = undefined
    this.#batches = []
    this.#marks.close()
    for (const set of [this.#advertised, this.#dirty, this.#tooLarge]) set.clear()
  }

  /** The peer requests the routes of a family again. */
  refresh({ afi, safi, subtype }: RouteRefresh): void {
    const family = unicastFamily({ afi, safi })
    if (subtype !== REFRESH_REQUEST || family === undefined || !this.#open?.agreed.families.includes(family)) return
    this.#invalidate(family)
    if (this.#open.agreed.wire.enhancedRefresh) this.#marks.refresh(family)
  }

  /** Marks all advertised routes of the family to be sent again. */
  #invalidate(family: Family): void {
    for (const [key, advertised] of this.#advertised) {
      if (advertised.prefix.family !== family) continue
      advertised.group = NOTHING_VALID
      this.#dirty.add(key)
    }
  }

  /** The next message, or undefined if there is nothing to send. Its routes count as advertised. */
  next(): Update | RouteRefresh | undefined {
    if (this.#open === undefined) return undefined
    const opening = this.#marks.opening()
    if (opening !== undefined) return opening
    for (;;) {
      while (this.#batches.length === 0 && this.#dirty.size > 0) this.#plan(this.#open)
      const batch = this.#batches.shift()
      if (batch === undefined) return this.#marks.closing()
      const message = this.#perform(batch)
      if (message !== undefined) return message
    }
  }

  /** Why the prefix is not advertised in this session. Undefined if it is, or will be. */
  reasonNotSent(prefix: Prefix): string | undefined {
    if (this.#open === undefined) return 'the session is not established'
    const tooLarge = this.#tooLarge.has(keyOf(prefix)) ? 'its attributes do not fit into a message' : undefined
    return familyObstacle(prefix.family, this.#open) ?? tooLarge
  }

  /** Changes whenever `reasonNotSent` does in an open session, without a look at every route. Usually empty. */
  obstacles(families: readonly Family[]): string[] {
    const open = this.#open
    if (open === undefined) return []
    return [...families.flatMap(family => familyObstacle(family, open) ?? []), ...this.#tooLarge]
  }

  /** Plans the messages for the differences: withdrawals first, then one group for each set of attributes. */
  #plan(open: Open): void {
    const withdrawn = new Map<Family, string[]>()
    const announced = new Map<string, string[]>()
    for (const key of this.#dirty) {
      const desired = this.#sendable(key, open)
      const advertised = this.#advertised.get(key)
      if (desired !== undefined) {
        if (desired.group !== advertised?.group)
          announced.getOrInsert(`${desired.prefix.family} ${desired.group}`, []).push(key)
      } else if (advertised !== undefined) withdrawn.getOrInsert(advertised.prefix.family, []).push(key)
    }
    this.#dirty = new Set()
    for (const [family, keys] of withdrawn) this.#planWithdrawal(family, keys, open)
    for (const keys of announced.values()) this.#planAnnouncement(keys, open)
  }

  #planWithdrawal(family: Family, keys: readonly string[], open: Open): void {
    const hop = open.hops.get(family)!
    const prefixes = keys.map(key => this.#advertised.get(key)!.prefix)
    this.#cut(prefixes, undefined, open, part => withdrawal(family, part, hop))
  }

  #planAnnouncement(keys: readonly string[], open: Open): void {
    const all = keys.map(key => this.#desired.get(key)!)
    const { prefix, attributes, group } = all[0]!
    const hop = open.hops.get(prefix.family)!
    if (hop.kind === 'none') return
    const path = pathAttributes(attributes, open.sender)
    const prefixes = all.map(one => one.prefix)
    const fit = this.#cut(prefixes, group, open, part => announcement(prefix.family, part, hop, path))
    if (!fit) this.#refuse(keys)
  }

  /** The new version of the route cannot be sent, so the old one is withdrawn. */
  #refuse(keys: readonly string[]): void {
    for (const key of keys) {
      this.#tooLarge.add(key)
      if (this.#advertised.has(key)) this.#dirty.add(key)
    }
  }

  #cut(prefixes: Nlri[], group: string | undefined, { agreed }: Open, message: Batch['message']): boolean {
    const maxLength = agreed.extendedMessage ? EXTENDED_MAX_LENGTH : MAX_LENGTH
    const parts = split(prefixes, maxLength, agreed.wire, message)
    for (const part of parts ?? []) this.#batches.push({ keys: part.map(keyOf), group, message })
    return parts !== undefined
  }

  /** The part of the batch that is still valid. The rest is marked as changed and sent later. */
  #perform({ keys, group, message }: Batch): Update | undefined {
    const prefixes: Nlri[] = []
    for (const key of keys) {
      const desired = this.#sendable(key, this.#open!)
      if (desired?.group !== group) continue
      const prefix = desired?.prefix ?? this.#advertised.get(key)!.prefix
      prefixes.push(prefix)
      if (group === undefined) this.#advertised.delete(key)
      else this.#advertised.set(key, { prefix, group })
    }
    return prefixes.length === 0 ? undefined : message(prefixes)
  }

  /** Unknown until there is a session. */
  #groupOf(attributes: RouteAttributes): string {
    return this.#open === undefined ? '' : attributesKey(attributes, this.#open.sender)
  }

  /** Without a session there is nothing to send or to track. */
  #changed(key: string): void {
    this.#tooLarge.delete(key)
    if (this.#open !== undefined) this.#dirty.add(key)
  }

  #sendable(key: string, { hops }: Open): DesiredRoute | undefined {
    const desired = this.#desired.get(key)
    if (desired === undefined || this.#tooLarge.has(key)) return undefined
    const hop = hops.get(desired.prefix.family)
    return hop === undefined || hop.kind === 'none' ? undefined : desired
  }
}

function hopsOf({ families, extendedNextHop }: Agreed, local: LocalAddresses): Open['hops'] {
  return new Map(families.map(family => [family, chooseNextHop(family, local, extendedNextHop)]))
}

function familyObstacle(family: Family, { hops }: Open): string | undefined {
  const hop = hops.get(family)
  if (hop === undefined) return `${family} unicast is not agreed on with the peer`
  return hop.kind === 'none' ? hop.why : undefined
}
