/** Applies the table of `rules.ts` to the candidates of one election. */
import type { Address } from '../ip/index.ts'
import { recordOf } from '../kubernetes/service-records.ts'
import type { Reason } from '../reasons/reason.ts'
import type { ClusterState } from './cluster-state.ts'
import { allSendReports, applies, whyIgnored } from './common-rules.ts'
import type { Eligibility } from './eligibility.ts'
import { ndpRules } from './ndp-links.ts'
import { nodeAddressesIn } from './node-addresses.ts'
import { subnetBoundAddresses, subnetsIn } from './node-subnets.ts'
import { type Choice, choose, noCandidateForwards, preferencesIn, type Rule } from './preferences.ts'
import { NARROWING_RULES, type NarrowingRule } from './rules.ts'
import { candidatesOfAny, needsCommonNode, servesRule } from './sharing.ts'

/** Services that share addresses, the oldest first. They have one election. */
type Group = readonly Eligibility[]

/** `inTurn`: each Service narrows the nodes down to its own, from the oldest on. */
type RulesFor = (group: Group, inTurn: boolean) => readonly Rule[]

const IN_ORDER = Object.keys(NARROWING_RULES) as readonly NarrowingRule[]

/** These rules speak of a fault or of maintenance, so an owner says why it announces in spite of them. */
const WORTH_EXPLAINING: readonly NarrowingRule[] = [
  'isInSubnet',
  'canDoNdp',
  'forwards',
  'hasApiServer',
  'usesEndpoints',
  'isNotTerminating',
  'isNotDrained',
]

function implementationsIn(state: ClusterState): Record<NarrowingRule, RulesFor> {
  const preferences = preferencesIn(state)
  const subnets = subnetsIn(state)
  const newEndpoints = (one: Eligibility) => preferences.newEndpoints(one)
  return {
    servesOldestService: (group, inTurn) => (inTurn ? [servesRule(group[0]!)] : []),
    isInSubnet: group => subnets.rulesFor(group.flatMap(subnetBoundAddresses)),
    canDoNdp: group => group.flatMap(one => ndpRules(one, state)),
    hasAddress: group => nodeAddressesIn(state).rulesFor(addressesOf(group)),
    forwards: () => preferences.forwarding,
    hasApiServer: () => preferences.layer2Outdated,
    usesEndpoints: (group, inTurn) => (inTurn ? newEndpoints(group[0]!) : group.flatMap(newEndpoints)),
    servesYoungerServices: (group, inTurn) =>
      inTurn ? group.slice(1).flatMap(one => [servesRule(one), ...newEndpoints(one)]) : [],
    hasNodeObject: () => preferences.missingNode,
    isNotTerminating: group => group.flatMap(one => preferences.terminating(one)),
    isNotDrained: () => preferences.drain,
    isNotHeld: () => preferences.holdDown,
    isPreferredNode: group => group.flatMap(one => preferences.preferredNode(one)),
  }
}

/** For one state of the cluster. */
export class Layer2Candidates {
  readonly #state: ClusterState
  readonly #implementations: Record<NarrowingRule, RulesFor>
  /** The rules that all speakers know, in order. */
  readonly #applying: readonly NarrowingRule[]

  constructor(state: ClusterState) {
    this.#state = state
    this.#implementations = implementationsIn(state)
    this.#applying = IN_ORDER.filter(name => applies(name, state))
  }

  choose(group: Group): Choice {
    const rules = this.rulesFor(group)
    if (this.#isServedInTurn(group)) return choose(candidatesOfAny(group), rules)
    const sets = group.map(({ candidates }) => candidates)
    return allSendReports(this.#state) ? choose(commonOf(sets), rules) : chooseForEach(sets, rules)
  }

  /** The most important one first. */
  rulesFor(group: Group): readonly Rule[] {
    const inTurn = this.#isServedInTurn(group)
    return this.#applying.flatMap(name => this.#implementations[name](group, inTurn))
  }

  #isServedInTurn(group: Group): boolean {
    return needsCommonNode(group) && applies('servesOldestService', this.#state)
  }

  recordedOwnerOf(group: Group): string | undefined {
    if (!applies('isRecordedOwner', this.#state)) return undefined
    return group.map(({ service }) => recordOf(service, 'layer2Owner')).find(node => node !== undefined)
  }

  /** The rules that object to the owner, each with the reason why it stays the owner. */
  objectionsTo(owner: string, group: Group): Reason[] {
    return WORTH_EXPLAINING.flatMap(name => {
      const objections = this.#implementations[name](group, false).flatMap(rule => rule(owner) ?? [])
      return objections.map(reason => {
        const why = whyIgnored(name, this.#state) ?? 'no other candidate is better'
        return { ...reason, message: `${reason.message}; it still announces, because ${why}` }
      })
    })
  }

  /** Empty unless a node has one of the addresses. */
  nodeAddressReasons(owner: string, group: Group): Reason[] {
    return nodeAddressesIn(this.#state).reasonsFor(owner, addressesOf(group))
  }

  warningsFor(owner: string, group: Group): Reason[] {
    const state = this.#state
    const fails = applies('forwards', state) && preferencesIn(state).forwarding.some(rule => rule(owner))
    const offNetwork = subnetsIn(state).warningsFor(owner, group.flatMap(subnetBoundAddresses))
    return fails ? [...offNetwork, noCandidateForwards(owner)] : offNetwork
  }
}

function addressesOf(group: Group): Address[] {
  return group.flatMap(({ addresses }) => addresses)
}

/** While a speaker sends no report, the release before applies the rules to each Service alone, and all must agree. */
function chooseForEach(sets: readonly ReadonlySet<string>[], rules: readonly Rule[]): Choice {
  const choices = sets.map(candidates => choose(candidates, rules))
  const candidates = commonOf(choices.map(choice => choice.candidates))
  const passedOver = choices.flatMap(choice => [...choice.passedOver]).filter(([node]) => !candidates.has(node))
  return { candidates, passedOver: new Map(passedOver) }
}

/** The nodes that can serve all Services, or if there is none, the nodes that can serve any. */
function commonOf(sets: readonly ReadonlySet<string>[]): ReadonlySet<string> {
  const [first, ...others] = new Set(sets)
  if (first === undefined || others.length === 0) return first ?? new Set()
  const common = [...first].filter(node => others.every(candidates => candidates.has(node)))
  return new Set(common.length > 0 ? common : sets.flatMap(candidates => [...candidates]))
}
