/** Chooses pool and addresses for a Service that holds none. */
import type { Pool } from '../config/index.ts'
import type { Address, Family } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import type { Reason } from '../reasons/reason.ts'
import { shortList } from '../text/words.ts'
import { admissionRefusal, admits, compareNames, comparePinned } from './admission.ts'
import { isOfOtherTenant } from './cluster-use.ts'
import { firstUnshared, firstUsable } from './grants.ts'
import { quotaReason } from './limits.ts'
import { portOfNodeReason } from './ports-of-nodes.ts'
import { AllocationRefusal, type Need, poolReason } from './refusal.ts'
import type { FamilyRequest } from './request.ts'
import type { Holding, Space } from './space.ts'
import type { PoolState } from './table.ts'
import { quote } from './text.ts'

/**
 * The pools in the order in which they are tried: first those with a serviceAllocation, by priority, then the others.
 * Among the others, those with only addresses of nodes come last.
 */
export interface Candidates {
  readonly pinned: readonly PoolState[]
  readonly open: readonly PoolState[]
}

export function candidatesOf(states: readonly PoolState[]): Candidates {
  const pinned = states.filter(({ pool }) => pool.allocation !== undefined)
  const open = states.filter(({ pool }) => pool.allocation === undefined)
  pinned.sort((a, b) => comparePinned(a.pool, b.pool))
  const isOfNodes = ({ spaces }: PoolState) => Number(spaces.ipv4.isOfNodes || spaces.ipv6.isOfNodes)
  open.sort((a, b) => isOfNodes(a) - isOfNodes(b) || compareNames(a.pool, b.pool))
  return { pinned, open }
}

/** The first usable address of each family. */
type Offer = Readonly<Partial<Record<Family, Address>>>

/**
 * Automatic choice. The pools that can give the Service an address that it remembers are tried first. Then all pools
 * with a serviceAllocation (`pinned`) are tried, and then the others (`open`).
 */
export function chooseAny(
  candidates: Candidates,
  service: Service,
  holding: Holding,
  request: FamilyRequest,
): Address[] | AllocationRefusal {
  const { pinned, open } = candidates
  const owner = pinned.find(({ pool }) => isExclusive(pool, service))
  const tiers = owner ? [pinned] : [pinned, open]
  const remembered = holding.last?.length ? poolsOfRemembered(tiers.flat(), holding, request) : []
  for (const states of allowsDual(service, request) ? [remembered, ...tiers] : []) {
    const ordered = states === remembered ? states : sharedFirst(states, holding, request)
    const chosen = tryPools(ordered, service, holding, request)
    if (chosen !== undefined) return chosen
  }
  const others = open.map(state =>
    owner ? closed(state.pool, owner.pool) : passedOver(state, service, holding, request),
  )
  const reasons = [...pinned.map(state => passedOver(state, service, holding, request)), ...others]
  const needs = familiesIn(request).map((family): Need => ({ kind: 'auto', family, both: needsBoth(request) }))
  return new AllocationRefusal('no available IPs', reasons, needs)
}

/** The pools with a usable address that the Service remembers. The pool of the newest address comes first. */
function poolsOfRemembered(states: readonly PoolState[], holding: Holding, request: FamilyRequest): PoolState[] {
  const wanted = (holding.last ?? []).filter(({ family }) => familiesIn(request).includes(family))
  const offering = wanted.flatMap(address => {
    const withOne = { ...holding, last: [address] }
    return states.filter(({ spaces }) => spaces[address.family].lastUsable(withOne).length > 0)
  })
  return [...new Set(offering)]
}

/** Puts first the pools in which the Service can join others with its sharing key. */
function sharedFirst(states: readonly PoolState[], holding: Holding, request: FamilyRequest): readonly PoolState[] {
  if (holding.share.group === '' || states.length < 2) return states
  const canJoin = ({ spaces }: PoolState) =>
    familiesIn(request).some(family => spaces[family].firstShareable(holding) !== undefined)
  return [...new Set([...states.filter(canJoin), ...states])]
}

function isExclusive(pool: Pool, service: Service): boolean {
  return pool.exclusive === true && pool.autoAssign && admits(pool, service)
}

function closed(pool: Pool, owner: Pool): Reason {
  return poolReason(pool, 'exclusivePool', `not used: pool ${owner.name} serves this service exclusively`)
}

function tryPools(states: readonly PoolState[], service: Service, holding: Holding, request: FamilyRequest) {
  let primary: Address[] | undefined
  let secondary: Address[] | undefined
  for (const state of states) {
    const { pool } = state
    if (!pool.autoAssign || !admits(pool, service)) continue
    if (quotaReason(state, service) !== undefined) continue
    const offer = offerOf(state, holding, request)
    const taken = satisfying(offer, request)
    if (taken !== undefined) return taken
    if (!request.oneIsEnough) continue
    const only = offer.ipv4 ?? offer.ipv6
    if (only === undefined) continue
    if (only.family === request.primary) primary ??= [only]
    else secondary ??= [only]
  }
  return primary ?? secondary
}

/**
 * Chooses from one pool, regardless of its autoAssign. Whether the pool admits the Service is checked on assignment.
 */
export function chooseFrom(
  state: PoolState,
  service: Service,
  holding: Holding,
  request: FamilyRequest,
): Address[] | AllocationRefusal {
  const { name } = state.pool
  const offer = offerOf(state, holding, { ...request, families: 'dual' })
  if (allowsDual(service, request) && quotaReason(state, service) === undefined) {
    const taken = satisfying(offer, request)
    if (taken !== undefined) return taken
    const only = offer.ipv4 ?? offer.ipv6 // regardless of spec.ipFamilies
    if (request.families === 'dual' && request.oneIsEnough && only !== undefined) return [only]
  }
  const empty = offer.ipv4 === undefined && offer.ipv6 === undefined
  const message = `no available IPs in pool ${name}${empty ? '' : ` for ${request.families} IPFamily`}`
  const needs = familiesIn(request).map(
    (family): Need => ({ kind: 'pool', pool: name, family, both: needsBoth(request) }),
  )
  return new AllocationRefusal(message, [unsuitable(state, service, holding, request)], needs)
}

export function unknownPool(name: string, known: readonly string[]): AllocationRefusal {
  const reason: Reason = { code: 'unknownPool', message: `the pools are ${shortList(known)}` }
  return new AllocationRefusal(`unknown pool ${quote(name)}`, [reason])
}

/** The first usable address of the missing family, from the pool that the Service uses. */
export function chooseOther(state: PoolState, family: Family, holding: Holding): Address | AllocationRefusal {
  const rank = firstUsable(state, family, holding)
  if (rank !== undefined && !state.whyUnmapped(family)) return { family, value: state.spaces[family].addressAt(rank) }
  const { name } = state.pool
  const reasons = [lack(state, holding, [family])]
  return new AllocationRefusal(`no available IPs in pool ${name} for ${family} IPFamily`, reasons, [
    { kind: 'pool', pool: name, family },
  ])
}

/** A free address of the family, for Services that request several. */
export function chooseMore(state: PoolState, family: Family, holding: Holding): Address | AllocationRefusal {
  const { pool, spaces } = state
  const rank = firstUnshared(state, family, holding)
  if (rank !== undefined && !state.whyUnmapped(family)) return { family, value: spaces[family].addressAt(rank) }
  const reasons = [lack(state, holding, [family])]
  const needs: Need[] = [{ kind: 'pool', pool: pool.name, family }]
  return new AllocationRefusal(`no available IPs in pool ${pool.name} for ${family} IPFamily`, reasons, needs)
}

function offerOf(state: PoolState, holding: Holding, request: FamilyRequest): Offer {
  const offer: { -readonly [family in Family]?: Address } = {}
  for (const family of familiesIn(request)) {
    if (state.whyUnmapped(family)) continue
    const rank = firstUsable(state, family, holding)
    if (rank !== undefined) offer[family] = { family, value: state.spaces[family].addressAt(rank) }
  }
  return offer
}

/** The addresses if the offer has all that is needed. IPv4 comes first, regardless of `spec.ipFamilies`. */
function satisfying(offer: Offer, { families }: FamilyRequest): Address[] | undefined {
  if (families !== 'dual') return offer[families] && [offer[families]]
  return offer.ipv4 && offer.ipv6 && [offer.ipv4, offer.ipv6]
}

export function familiesIn({ families }: FamilyRequest): Family[] {
  return families === 'dual' ? ['ipv4', 'ipv6'] : [families]
}

function needsBoth({ families, oneIsEnough }: FamilyRequest): boolean {
  return families === 'dual' && !oneIsEnough
}

/** As upstream: a SingleStack Service with two cluster IPs gets no address. */
function allowsDual({ ipFamilyPolicy }: Service, { families }: FamilyRequest): boolean {
  return families !== 'dual' || ipFamilyPolicy !== 'SingleStack'
}

/**
 * Why automatic choice took no address from the pool. autoAssign, selectors and quotas come before missing addresses.
 */
export function passedOver(state: PoolState, service: Service, holding: Holding, request: FamilyRequest): Reason {
  const { pool } = state
  if (pool.autoAssign || !allowsDual(service, request) || !admits(pool, service))
    return unsuitable(state, service, holding, request)
  const served = chooseFrom(state, service, holding, request)
  const remedy = `, request it with the annotation metallb.io/address-pool: ${pool.name}`
  const rest = served instanceof AllocationRefusal ? `, and ${served.reasons[0]!.message}` : remedy
  return poolReason(pool, 'autoAssignOff', `not used for automatic assignment${rest}`, 'spec.autoAssign')
}

/** Why the pool has no address for the Service, even on request. */
function unsuitable(state: PoolState, service: Service, holding: Holding, request: FamilyRequest): Reason {
  const { pool } = state
  if (!allowsDual(service, request)) {
    const message =
      'two cluster IPs need ipFamilyPolicy PreferDualStack or RequireDualStack, the service has SingleStack'
    return poolReason(pool, 'singleStack', message)
  }
  const refused = admissionRefusal(pool, service)
  if (refused !== undefined) return refused
  const quota = quotaReason(state, service)
  if (quota !== undefined) return quota
  const offer = offerOf(state, holding, request)
  const missing = familiesIn(request).filter(family => offer[family] === undefined)
  return lack(state, holding, missing)
}

function lack(state: PoolState, holding: Holding, families: readonly Family[]): Reason {
  const { pool, spaces, clusterUse } = state
  const none = families.filter(family => spaces[family].capacity === 0n)
  if (none.length > 0) return poolReason(pool, 'familyMissing', `has no ${none.join(' and no ')} addresses`)
  const [unknown] = families.flatMap(family => state.whyUnmapped(family) ?? [])
  if (unknown !== undefined) return unknown
  const [port] = families.flatMap(family => spaces[family].portTakenFromNode(holding) ?? [])
  if (port !== undefined) return portOfNodeReason(pool, port)
  const counts = families.map(family => `${spaces[family].uses.size}/${spaces[family].capacity} ${family}`)
  const sum = (count: (space: Space) => bigint) => families.reduce((all, family) => all + count(spaces[family]), 0n)
  const [back, used] = [sum(space => space.heldBack), sum(space => space.usedByCluster)]
  const kept = back === 0n ? '' : `, ${back} reserved or in quarantine`
  const [first] = clusterUse.filter(part => families.includes(part.range.family) && !isOfOtherTenant(part, pool))
  const lost = used === 0n || first === undefined ? '' : `, ${used} used by the cluster itself, as by ${first.by}`
  return poolReason(pool, 'poolFull', `exhausted (${counts.join(' and ')} addresses in use${kept}${lost})`)
}
