/** The candidates of one election, which all Services that share an address have in common. */
import type { Address } from '../ip/index.ts'
import { copyOf, recordOf } from '../kubernetes/service-records.ts'
import type { Reason } from '../reasons/reason.ts'
import type { ClusterState } from './cluster-state.ts'
import type { Eligibility } from './eligibility.ts'
import { ndpRules } from './ndp-links.ts'
import { type NodeAddresses, nodeAddressesIn } from './node-addresses.ts'
import { type NodeSubnets, subnetBoundAddresses, subnetsIn } from './node-subnets.ts'
import { type Choice, choose, noCandidateForwards, type Preferences, preferencesIn, type Rule } from './preferences.ts'
import { candidatesOfAny, commonNodeRules, needsCommonNode, servesRule } from './sharing.ts'

/** For one state of the cluster. A group is a list of Services that share addresses, the oldest first. */
export class Layer2Candidates {
  readonly #state: ClusterState
  readonly #preferences: Preferences
  readonly #subnets: NodeSubnets
  readonly #nodeAddresses: NodeAddresses
  /** Why only the rules of builds before 0.1.0 apply; undefined if all apply. */
  readonly #limitation: string | undefined
  readonly #ignoresStatusRecords: boolean
  /** No speaker is known to be upstream's, or of 0.2.0 or earlier. */
  readonly #allKnowLocalSharing: boolean

  constructor(state: ClusterState) {
    this.#state = state
    this.#preferences = preferencesIn(state)
    this.#subnets = subnetsIn(state)
    this.#nodeAddresses = nodeAddressesIn(state)
    this.#limitation = limitationOf(state)
    this.#ignoresStatusRecords = ignoresStatusRecords(state)
    this.#allKnowLocalSharing =
      !this.#ignoresStatusRecords && (this.#limitation === undefined || state.members === undefined)
  }

  choose(group: readonly Eligibility[]): Choice {
    const rules = this.rulesFor(group)
    if (this.#servesOldestFirst(group)) return choose(candidatesOfAny(group), rules)
    if (this.#limitation === undefined) return choose(commonOf(group.map(({ candidates }) => candidates)), rules)
    // Builds before 0.1.0 apply their rule to each Service by itself.
    const choices = group.map(({ candidates }) => choose(candidates, rules))
    const candidates = commonOf(choices.map(choice => choice.candidates))
    const passedOver = choices.flatMap(choice => [...choice.passedOver]).filter(([node]) => !candidates.has(node))
    return { candidates, passedOver: new Map(passedOver) }
  }

  /** The most important one first. */
  rulesFor(group: readonly Eligibility[]): readonly Rule[] {
    const { drain, lastResort } = this.#preferences
    const isOldestFirst = this.#servesOldestFirst(group)
    if (this.#limitation !== undefined) return isOldestFirst ? group.map(servesRule).concat(lastResort) : lastResort
    const preferred = group.flatMap(one => this.#preferences.preferredNode(one))
    const onNetwork = this.#subnets.limitation === undefined ? this.#onNetwork(group) : []
    // The node keeps its address even if it is drained or unhealthy: no other owner would stop its kernel's answers.
    const hasAddress =
      this.#nodeAddresses.limitation === undefined ? this.#nodeAddresses.rulesFor(addressesOf(group)) : []
    const health = this.#preferences.layer2Health
    const first = isOldestFirst
      ? [...commonNodeRules(group, [...onNetwork, ...hasAddress, ...health], this.#preferences), ...drain]
      : [...onNetwork, ...hasAddress, ...this.#healthAndDrain(group)]
    return [...first, ...lastResort, ...preferred]
  }

  #servesOldestFirst(group: readonly Eligibility[]): boolean {
    return this.#allKnowLocalSharing && needsCommonNode(group)
  }

  /** Speakers that ignore subnets ignore this record too. */
  recordedOwnerOf(group: readonly Eligibility[]): string | undefined {
    if (this.#limitation !== undefined || this.#subnets.hasOlderSpeakers) return undefined
    const read = this.#ignoresStatusRecords ? copyOf : recordOf
    return group.map(({ service }) => read(service, 'layer2Owner')).find(node => node !== undefined)
  }

  /** The rules that object to the owner, each with the reason why it stays the owner. */
  objectionsTo(owner: string, group: readonly Eligibility[]): Reason[] {
    const overruled = (rules: Rule[], why = 'no other candidate is better') =>
      rules
        .flatMap(rule => rule(owner) ?? [])
        .map(reason => ({ ...reason, message: `${reason.message}; it still announces, because ${why}` }))
    return [
      ...overruled(this.#onNetwork(group), this.#limitation ?? this.#subnets.limitation),
      ...overruled(this.#healthAndDrain(group), this.#limitation),
    ]
  }

  /** Empty unless a node has one of the addresses. */
  nodeAddressReasons(owner: string, group: readonly Eligibility[]): Reason[] {
    return this.#nodeAddresses.reasonsFor(owner, addressesOf(group), this.#limitation)
  }

  warningsFor(owner: string, group: readonly Eligibility[]): Reason[] {
    const fails = this.#limitation === undefined && this.#preferences.forwarding.some(rule => rule(owner))
    const offNetwork = this.#subnets.warningsFor(owner, group.flatMap(subnetBoundAddresses))
    return fails ? [...offNetwork, noCandidateForwards(owner)] : offNetwork
  }

  /** These come first: a node that is unhealthy or drained may still serve, one that clients cannot reach does not. */
  #onNetwork(group: readonly Eligibility[]): Rule[] {
    const inSubnet = this.#subnets.rulesFor(group.flatMap(subnetBoundAddresses))
    return [...inSubnet, ...group.flatMap(one => ndpRules(one, this.#state))]
  }

  #healthAndDrain(group: readonly Eligibility[]): Rule[] {
    const preferences = this.#preferences
    return [
      ...preferences.layer2Health,
      // A terminating endpoint still serves, while a new one may not get traffic yet.
      ...group.flatMap(one => preferences.newEndpoints(one)),
      ...group.flatMap(one => preferences.terminating(one)),
      ...preferences.drain,
    ]
  }
}

function addressesOf(group: readonly Eligibility[]): Address[] {
  return group.flatMap(({ addresses }) => addresses)
}

/**
 * Speakers that publish no report do not know the rules. If the others applied them, an address would have two owners
 * or none.
 */
export function limitationOf({
  members,
  reports,
  absentSpeakers,
}: Pick<ClusterState, 'members' | 'reports' | 'absentSpeakers'>): string | undefined {
  if (reports === undefined) return undefined
  if (members === undefined) return 'speakers without memberlist cannot agree on another node'
  const older = [...members].filter(node => !reports.has(node) && !absentSpeakers?.has(node))
  if (older.length === 0) return undefined
  return (
    `the speakers on ${older.sort().join(', ')} are upstream's or of an earlier release, ` +
    'and elect without this rule'
  )
}

/** While one speaker knows the recorded owner only from its annotation, all go by that, and elect the same node. */
export function ignoresStatusRecords({ reports }: ClusterState): boolean {
  return [...(reports?.values() ?? [])].some(report => report.ignoresStatusRecords)
}

/** The nodes that can serve all Services, or if there is none, the nodes that can serve any. */
function commonOf(sets: readonly ReadonlySet<string>[]): ReadonlySet<string> {
  const [first, ...others] = new Set(sets)
  if (first === undefined || others.length === 0) return first ?? new Set()
  const common = [...first].filter(node => others.every(candidates => candidates.has(node)))
  return new Set(common.length > 0 ? common : sets.flatMap(candidates => [...candidates]))
}
