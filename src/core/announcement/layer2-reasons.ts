/** The reasons why a node announces a Service by layer 2, or does not. */
import type { L2Advertisement } from '../config/index.ts'
import { type Address, formatAddress } from '../ip/index.ts'
import type { Reason, ReasonCode } from '../reasons/reason.ts'
import { counted } from '../text/words.ts'
import { objectOf } from './admission.ts'
import type { ClusterState } from './cluster-state.ts'
import { type Eligibility, nodeReasons, selectedInterfaces } from './eligibility.ts'
import { isExclusion, skippedByLabel } from './skipped.ts'

export interface ElectionResult {
  /** The address whose text was hashed. */
  readonly address: Address
  /** Candidates in order of the election; the first is the owner. */
  readonly order: readonly string[]
  /** Services elected together. */
  readonly services: readonly string[]
  /** The owner wins because it has the address already. */
  readonly isKept?: boolean
  /** With `--balanced-placement` only. */
  readonly balance?: Balance & { readonly preferred: ReadonlySet<string> }
}

/** How many addresses nodes have, and how many they may have. */
export interface Balance {
  readonly loads: ReadonlyMap<string, number>
  readonly limits: ReadonlyMap<string, number>
}

const UNTIL_BETTER = 'while no candidate is better (--no-fail-back)'
const NOT_PREFERRED: Reason = { code: 'electionLost', message: 'the speakers elect another node' }

/** Upstream's word for why the node does not announce. */
export function refusalCode({ hasEndpoints, conflict, ads }: Eligibility, node: string): ReasonCode {
  if (!hasEndpoints) return 'notOwner'
  if (conflict !== undefined) return 'sharedIPWithServiceSelector'
  return ads.some(ad => ad.nodes.has(node)) ? 'notOwner' : 'noMatchingAdvertisement'
}

/** Every reason why the node does not announce, in upstream's order. The code of the first is upstream's word. */
export function reasonsAgainst(
  eligibility: Eligibility,
  resultOf: () => ElectionResult,
  node: string,
  state: ClusterState,
  passedOver: readonly Reason[],
): [Reason, ...Reason[]] {
  const objections = objectionsTo(eligibility, node, state)
  const isSkipped = objections.some(isExclusion) && eligibility.candidates.size === 0 && resultOf().order.length === 0
  const skipped = isSkipped ? skippedByLabel(labelledNodes(eligibility, state), node) : []
  const [first = lost(resultOf(), node), ...others] = objections.length > 0 ? [...objections, ...skipped] : passedOver
  if (first.code === refusalCode(eligibility, node)) return [first, ...others]
  return [{ code: 'notOwner', message: `node ${node} does not answer for the service` }, first, ...others]
}

/** The code of the first reason why the node is no candidate; undefined if it is one. */
export function causeAgainst(eligibility: Eligibility, node: string, state: ClusterState): ReasonCode | undefined {
  if (eligibility.ads.length === 0) return 'notAdvertised'
  return objectionsTo(eligibility, node, state)[0]?.code
}

/** Why a node that has one of the Service's addresses is not elected. */
export function reasonsAgainstOwnNode(
  eligibility: Eligibility,
  node: string,
  state: ClusterState,
  passedOver: Reason = NOT_PREFERRED,
): Reason[] {
  return eligibility.candidates.has(node) ? [passedOver] : objectionsTo(eligibility, node, state)
}

/** Why the node is no candidate. */
function objectionsTo(eligibility: Eligibility, node: string, state: ClusterState): Reason[] {
  const { service, pool, ads, hasEndpoints, conflict, localNodes } = eligibility
  const object = objectOf(service)
  const reasons: Reason[] = []
  if (!hasEndpoints) reasons.push({ code: 'noEndpoints', message: 'no endpoint of the service can serve', object })
  if (conflict !== undefined) reasons.push(sharedWithSelector(conflict))
  if (!ads.some(ad => ad.nodes.has(node))) reasons.push(noAdvertisement(ads, pool.name, node))
  reasons.push(...nodeReasons(node, state))
  if (localNodes !== undefined && !localNodes.has(node))
    reasons.push({
      code: 'noLocalEndpoints',
      message: `externalTrafficPolicy is Local and no endpoint on node ${node} can serve`,
      object,
      field: 'spec.externalTrafficPolicy',
    })
  if (eligibility.tooOld.includes(node))
    reasons.push({ code: 'speakerTooOld', message: `the speaker on node ${node} does not know prefixes from a link` })
  if (eligibility.withoutInterface.has(node)) reasons.push(noInterface(ads, node))
  return reasons
}

/** Nodes that would be candidates without their label. */
function labelledNodes(eligibility: Eligibility, state: ClusterState): string[] {
  const names = state.members ?? state.nodes.keys()
  return [...names].filter(name => {
    const objections = objectionsTo(eligibility, name, state)
    return objections.length > 0 && objections.every(isExclusion)
  })
}

export function owns({ order, address, services, isKept, balance }: ElectionResult): Reason {
  const shared = services.length > 1 ? `, shared by ${services.length} services` : ''
  if (isKept) return { code: 'owner', message: `keeps ${formatAddress(address)}${shared} ${UNTIL_BETTER}` }
  if (balance) {
    const candidates = counted(order.length, 'candidate')
    const message = `owns ${formatAddress(address)}${shared} by balanced placement on ${candidates}`
    return { code: 'owner', message }
  }
  const place = order.length === 1 ? 'the only candidate' : `first of ${order.length} candidates`
  return { code: 'owner', message: `${place} for ${formatAddress(address)}${shared}` }
}

function lost(result: ElectionResult, node: string): Reason {
  const { order, address, services, isKept, balance } = result
  const text = formatAddress(address)
  if (isKept) return { code: 'electionLost', message: `node ${order[0]} keeps ${text} ${UNTIL_BETTER}` }
  if (balance) return { code: 'electionLost', message: `node ${order[0]} owns ${text}: ${whyNotPlaced(balance, node)}` }
  const shared = services.length > 1 ? ` (elected for ${services.length} services that share addresses)` : ''
  return { code: 'electionLost', message: `node ${order[0]} comes first of ${order.length} for ${text}${shared}` }
}

function whyNotPlaced({ loads, limits, preferred }: NonNullable<ElectionResult['balance']>, node: string): string {
  if (!preferred.has(node)) return `${node} has a lower preference`
  const [load, limit] = [loads.get(node) ?? 0, limits.get(node) ?? 0]
  if (load >= limit) return `${node} already has its share of ${counted(load, 'address', 'addresses')}`
  return (
    'it comes first among the candidates below their share, ' +
    `and ${node} has ${load} of at most ${counted(limit, 'address', 'addresses')}`
  )
}

function sharedWithSelector({ name }: L2Advertisement): Reason {
  return {
    code: 'sharedIPWithServiceSelector',
    message: 'allow-shared-ip is incompatible with serviceSelectors on L2 advertisements',
    object: { kind: 'L2Advertisement', name },
    field: 'spec.serviceSelectors',
  }
}

function noInterface(ads: readonly L2Advertisement[], node: string): Reason {
  const selecting = ads.filter(ad => ad.nodes.has(node))
  const names = [...selectedInterfaces(ads, node)].sort().join(', ')
  return {
    code: 'noUsableInterface',
    message: `none of the selected interfaces (${names}) can be used on node ${node}`,
    object: { kind: 'L2Advertisement', name: selecting.map(({ name }) => name).join(', ') },
    field: 'spec.interfaces',
  }
}

function noAdvertisement(ads: readonly L2Advertisement[], pool: string, node: string): Reason {
  const code = 'noMatchingAdvertisement'
  if (ads.length === 0) return { code, message: `no L2Advertisement for pool ${pool} matches the service` }
  const names = ads.map(({ name }) => name).join(', ')
  return { code, message: `no advertisement matching service on node ${node}: ${names} select other nodes` }
}
