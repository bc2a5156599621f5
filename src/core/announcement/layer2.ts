/** Which node announces a Service by layer 2. */
import { memoized, memoizedByName } from '../collections/memoized.ts'
import {
  betterCandidates,
  type Election,
  electionOrder,
  keptOwner,
  placeBalanced,
  placementLimits,
  preferredCandidates,
  type Winners,
} from '../election/index.ts'
import { formatAddress } from '../ip/index.ts'
import { byAge, handlesClass, type Service } from '../kubernetes/service.ts'
import { followsLink, hostPartOf } from '../link-prefix/index.ts'
import type { Reason, ReasonCode } from '../reasons/reason.ts'
import { type Admitted, admit } from './admission.ts'
import type { ClusterState } from './cluster-state.ts'
import { anyOf, type Dependency, INDEPENDENT } from './dependency.ts'
import type { Standby } from './diff.ts'
import {
  type Eligibility,
  eligibilityOf,
  hasLinkPrefix,
  isUnconditionalCandidate,
  selectedInterfaces,
} from './eligibility.ts'
import { type WaitReason, waitsFor, whyWaitOutPause, withSilentNodes } from './failover-time.ts'
import { Layer2Candidates } from './layer2-candidates.ts'
import {
  type Balance,
  causeAgainst,
  type ElectionResult,
  owns,
  reasonsAgainst,
  reasonsAgainstOwnNode,
  refusalCode,
} from './layer2-reasons.ts'
import { inMinority } from './majority.ts'
import type { Choice } from './preferences.ts'
import { needsCommonNode, sharersOf, whyLeftOut } from './sharing.ts'
import { staysForAgent } from './silent-agent.ts'
import { NONE_WITHHELD, type Withheld, whyAllWithheld, withheldBy } from './withheld.ts'

export interface Layer2Decision {
  readonly announces: boolean
  /** `owner`, or the code of the first reason. */
  readonly code: ReasonCode
  /**
   * Every reason. Computed on demand, because it needs the order of all candidates, and the decision only the first.
   */
  readonly reasons: () => readonly [Reason, ...Reason[]]
  /** As in `NotAnnounced`. */
  readonly cause: () => ReasonCode
  /** The owner, if this node is the next in the election. */
  readonly standbyFor: Omit<Standby, 'announcement'> | undefined
  /** Whether the controller has recorded an owner (`--no-fail-back`). */
  readonly hasRecord: boolean
  /** This node could announce, and another one wins. */
  readonly losesElection: boolean
  /** This node loses only because another node is the recorded owner. */
  readonly winsWithoutRecord: boolean
  /** Whether any node is elected. */
  readonly hasOwner: boolean
  /** If another node wins: some nodes of which it is one. Finding the winner itself would take long. */
  readonly ownerAmong: ReadonlySet<string> | undefined
  /** This node could serve the clients, whichever node wins. */
  readonly canServe: boolean
  /** Why this node, if it has the clients, keeps them although another node wins. Undefined if it does not. */
  readonly whyRetain: () => Reason | undefined
  /** Whether nothing but the order of the election speaks against that node. */
  readonly isFit: (node: string) => boolean
  /** The nodes that can serve the Service, also those that are passed over. */
  readonly candidates: ReadonlySet<string>
  readonly dependsOn: Dependency
  /** Problems that do not keep the node from announcing. */
  readonly warnings: readonly Reason[]
  readonly withheld: Withheld
  /** Interfaces that the advertisements select on this node; meaningless if it is no candidate. */
  readonly interfaces: ReadonlySet<string> | 'all'
}

interface Owner extends Pick<Layer2Decision, 'interfaces' | 'withheld'> {
  readonly node: string
  readonly reasons: Reason[]
}

interface GroupElection extends Election, Choice {
  readonly services: readonly string[]
  readonly sharers: readonly Service[]
  /** The Services that have candidates, the oldest first. */
  readonly announceable: readonly Eligibility[]
}

interface Placement extends Balance {
  /** Owners by address. */
  readonly owners: ReadonlyMap<string, string>
}

interface Rank {
  readonly wins: boolean
  /** As from `betterCandidates`. Absent if the node is no candidate, and with balanced placement. */
  readonly better?: readonly string[]
}

/** A silent node that keeps an address for now. */
interface SilentOwner {
  readonly node: string
  readonly reason: WaitReason
}

const NO_CANDIDATE: Rank = { wins: false }

/** A speaker keeps such a set for each Service, so they are shared. */
const setOfOne = memoizedByName((node, _: ClusterState): ReadonlySet<string> => new Set([node]))
const candidatesIn = memoized((state: ClusterState) => new Layer2Candidates(state))
/**
 * Caches two placements for each state: one of the addresses with a prefix from a link, and one of the rest. So when a
 * Service changes the placement, the caller must pass a new state object.
 */
const placementsIn = memoized((_: ClusterState) => new Map<boolean, Placement>())

/** Decides for one state of the cluster. Services that share an address share one election. */
export class Layer2Planner {
  readonly #state: ClusterState
  readonly #candidates: Layer2Candidates
  readonly #eligibilities = new Map<string, Eligibility>()
  readonly #elections = new Map<string, GroupElection>()
  #lastDecided: GroupElection | undefined
  #withSilentNodes: Layer2Planner | undefined

  constructor(state: ClusterState) {
    this.#state = state
    this.#candidates = candidatesIn(state)
  }

  decide(admitted: Admitted, node: string): Layer2Decision {
    const eligibility = this.#eligibilityOf(admitted)
    const election = this.#election(eligibility)
    this.#moveOnTo(election)
    const { wins, better } = eligibility.candidates.has(node) ? this.#rankOf(node, election) : NO_CANDIDATE
    const passedOver = election.passedOver.get(node)
    const leftOut =
      passedOver && needsCommonNode(election.announceable) ? whyLeftOut(eligibility, election.candidates) : undefined
    // A node in a minority says that it is held, so that the others pass it over.
    const minority = wins || passedOver?.code === 'heldDown' ? this.#state.minorities?.get(node) : undefined
    const withheld = this.#withheldBy(node, admitted, election)
    const allWithheld = wins ? whyAllWithheld(withheld, admitted) : undefined
    const silentOwner = election.candidates.has(node) ? this.#silentOwnerOf(admitted, node, election) : undefined
    const waiting = wins && silentOwner ? waitsFor(silentOwner.node, silentOwner.reason) : undefined
    const veto = minority ? inMinority(node, minority) : (allWithheld ?? waiting)
    const announces = wins && veto === undefined
    // Neither a prepared takeover nor one of unanswered addresses may include the address of another node.
    const mayTakeOver = withheld.size === 0
    const losesElection = !wins && election.candidates.has(node) && !this.#state.minorities?.has(node)
    const nextAfter = silentOwner ? waiting && silentOwner.node : onlyOf(better)
    const dependency = eligibility.candidates.has(node)
      ? this.#dependencyOfCandidate(node, election, better)
      : dependencyOfNonCandidate(node, eligibility, this.#state)
    return {
      announces,
      code: announces ? 'owner' : (veto?.code ?? refusalCode(eligibility, node)),
      reasons: () => {
        if (veto !== undefined) return [veto]
        const resultOf = () => this.#resultOf(election)
        if (announces)
          return [
            owns(resultOf()),
            ...this.#candidates.objectionsTo(node, election.announceable),
            ...this.#candidates.nodeAddressReasons(node, election.announceable),
            ...withheld.values(),
          ]
        return reasonsAgainst(
          eligibility,
          resultOf,
          node,
          this.#state,
          [leftOut, passedOver].filter(one => one !== undefined),
        )
      },
      cause: () => {
        if (veto !== undefined) return veto.code
        return causeAgainst(eligibility, node, this.#state) ?? (leftOut ?? passedOver)?.code ?? 'electionLost'
      },
      standbyFor:
        mayTakeOver && nextAfter !== undefined
          ? { owner: nextAfter, waitsOutPause: this.#whyWait(nextAfter, node, election) !== undefined }
          : undefined,
      hasRecord: election.recordedOwner !== undefined,
      losesElection: mayTakeOver && losesElection && silentOwner === undefined,
      winsWithoutRecord: !wins && this.#winsWithoutRecord(node, election, better),
      hasOwner: election.candidates.size > 0,
      ownerAmong: wins ? undefined : this.#ownerAmong(election, better),
      canServe: eligibility.candidates.has(node) && !this.#state.minorities?.has(node),
      whyRetain: () => (isFit(node, election) ? this.#whyRetain(node, election) : undefined),
      isFit: other => isFit(other, election),
      candidates: eligibility.candidates,
      dependsOn: withheld.size > 0 || silentOwner ? 'all' : dependency,
      withheld,
      warnings: announces ? this.#candidates.warningsFor(node, election.announceable) : [],
      interfaces: selectedInterfaces(eligibility.ads, node),
    }
  }

  /** Candidates in order of the election; empty if no node can announce. */
  orderOf(admitted: Admitted): readonly string[] {
    const election = this.#election(this.#eligibilityOf(admitted))
    this.#moveOnTo(election)
    const { order } = this.#resultOf(election)
    const [winner] = order
    return winner && whyAllWithheld(this.#withheldBy(winner, admitted, election), admitted) ? [] : order
  }

  /** Undefined if no node announces the Service. It has `reasons` if a node has one of the addresses. */
  ownerOf(admitted: Admitted, winners: Winners): Owner | undefined {
    const eligibility = this.#eligibilityOf(admitted)
    const election = this.#election(eligibility)
    this.#moveOnTo(election)
    const node = this.#state.options.balanced ? this.#placedOwner(election) : winners.of(election)
    if (node === undefined || !eligibility.candidates.has(node)) return undefined
    const withheld = this.#withheldBy(node, admitted, election)
    if (whyAllWithheld(withheld, admitted)) return undefined
    const reasons = [...this.#candidates.nodeAddressReasons(node, election.announceable), ...withheld.values()]
    return { node, interfaces: selectedInterfaces(eligibility.ads, node), withheld, reasons }
  }

  /** Sum of the preferences of all matching advertisements for a node. */
  scoreOf(admitted: Admitted, node: string): number {
    return this.#eligibilityOf(admitted).scores.get(node) ?? 0
  }

  /**
   * Forgets the previous Service unless others share its election. Otherwise a pass would hold 2 KB for each Service.
   */
  #moveOnTo(election: GroupElection): void {
    const previous = this.#lastDecided
    this.#lastDecided = election
    if (previous === election || previous?.services.length !== 1) return
    this.#eligibilities.delete(previous.services[0]!)
    this.#elections.delete(previous.services[0]!)
  }

  /** The silent node that has the clients of the Service, if `node` must not take them yet. */
  #silentOwnerOf(admitted: Admitted, node: string, election: GroupElection): SilentOwner | undefined {
    const { silentNodes } = this.#state
    if (!silentNodes?.size) return undefined
    // A fast failover must not pay for a second election.
    if (![...silentNodes.keys()].some(silent => this.#whyWait(silent, node, election))) return undefined
    this.#withSilentNodes ??= new Layer2Planner(withSilentNodes(this.#state))
    const [owner = ''] = this.#withSilentNodes.orderOf(admitted)
    const reason = silentNodes.has(owner) ? this.#whyWait(owner, node, election) : undefined
    return reason && { node: owner, reason }
  }

  #whyRetain(node: string, election: GroupElection): Reason | undefined {
    const isSilent = (name: string) => this.#state.reports?.get(name)?.isAgentSilent
    // The order of all candidates takes long to compute.
    if (![...election.candidates].some(isSilent)) return undefined
    const winner = this.#resultOf(election).order[0]!
    return winner !== node && isSilent(winner) ? staysForAgent(node, winner) : undefined
  }

  #whyWait(owner: string, successor: string, { sharers }: GroupElection): WaitReason | undefined {
    const { reports, silentNodes } = this.#state
    return whyWaitOutPause({
      services: sharers,
      nodes: [owner, successor],
      reportOf: name => reports?.get(name) ?? silentNodes?.get(name)?.report,
    })
  }

  #withheldBy(node: string, admitted: Admitted, { candidates, passedOver }: GroupElection): Withheld {
    if (!candidates.has(node)) return NONE_WITHHELD
    return withheldBy(node, admitted, this.#state, ownNode =>
      reasonsAgainstOwnNode(this.#eligibilityOf(admitted), ownNode, this.#state, passedOver.get(ownNode)),
    )
  }

  #rankOf(node: string, election: GroupElection): Rank {
    const { hash, options } = this.#state
    if (options.balanced) return { wins: this.#placedOwner(election) === node }
    if (!election.candidates.has(node)) return NO_CANDIDATE
    const better = betterCandidates(node, election, hash)
    return { wins: better.length === 0, better }
  }

  #ownerAmong(election: GroupElection, better: Rank['better']): ReadonlySet<string> | undefined {
    const owner = this.#state.options.balanced ? this.#placedOwner(election) : (keptOwner(election) ?? onlyOf(better))
    if (owner === undefined) return election.candidates.size > 0 ? election.candidates : undefined
    // Any node may still have the address of a winner whose agent is silent.
    return this.#state.reports?.get(owner)?.isAgentSilent ? this.#state.members : setOfOne(owner, this.#state)
  }

  #winsWithoutRecord(node: string, election: GroupElection, better: Rank['better'] = []): boolean {
    if (election.recordedOwner === undefined || better.length > 1) return false
    return this.#rankOf(node, { ...election, recordedOwner: undefined }).wins
  }

  #dependencyOfCandidate(node: string, election: GroupElection, better: Rank['better']): Dependency {
    const { address, announceable, candidates, services, recordedOwner } = election
    const served = announceable.filter(one => isUnconditionalCandidate(node, one, this.#state))
    if (this.#state.options.balanced || served.length < services.length || needsCommonNode(announceable)) return 'all'
    const objections = this.#candidates.rulesFor(announceable).filter(rule => rule(node)).length
    // A node that is passed over for one reason stays so while any of the chosen nodes does not change.
    if (better === undefined) return objections === 1 ? anyOf(candidates) : 'all'
    if (objections > 0) return 'all'
    if (better.length === 2) return { nodes: better }
    // A recorded owner that returns comes before this node, whatever its hash.
    return { nodes: better.concat(recordedOwner ?? []), election: address }
  }

  #resultOf(election: GroupElection): ElectionResult {
    const { address, services } = election
    const order = electionOrder(election, this.#state.hash)
    const isKept = keptOwner(election) !== undefined
    if (isKept || !this.#state.options.balanced) return { address, services, order, isKept }
    const owner = this.#placedOwner(election)
    const others = order.filter(node => node !== owner)
    const preferred = new Set(preferredCandidates(election))
    const balance = { ...this.#placeAll(election), preferred }
    return { address, services, order: owner === undefined ? others : [owner, ...others], balance }
  }

  /**
   * A recorded owner overrides the balanced placement, but is not an input to it. Otherwise each new record would move
   * the addresses that have none yet.
   */
  #placedOwner(election: GroupElection): string | undefined {
    return keptOwner(election) ?? this.#placeAll(election).owners.get(formatAddress(election.address))
  }

  /**
   * Places every address of the cluster at once, among its most preferred candidates. Addresses with a prefix from a
   * link are placed by themselves. Speakers of the release before do so, and all must reach the same placement.
   */
  #placeAll({ announceable }: GroupElection): Placement {
    const isFromLink = announceable.some(hasLinkPrefix)
    const known = placementsIn(this.#state).get(isFromLink)
    if (known !== undefined) return known
    const elections = [...this.#allElections()].filter(one => one.announceable.some(hasLinkPrefix) === isFromLink)
    const items = elections.map(election => ({
      key: formatAddress(election.address),
      candidates: preferredCandidates(election),
    }))
    const owners = placeBalanced(items, this.#state.hash)
    const loads = new Map<string, number>()
    for (const node of owners.values()) loads.set(node, (loads.get(node) ?? 0) + 1)
    const placement = { owners, loads, limits: placementLimits(items) }
    placementsIn(this.#state).set(isFromLink, placement)
    return placement
  }

  #allElections(): Set<GroupElection> {
    const { services = () => [], config, options } = this.#state
    const elections = new Set<GroupElection>()
    for (const service of services()) {
      if (!handlesClass(service, options.lbClass)) continue
      const admission = admit(service, config)
      if ('pool' in admission) elections.add(this.#election(this.#eligibilityOf(admission)))
    }
    return elections
  }

  #eligibilityOf(admitted: Admitted): Eligibility {
    const { key } = admitted.service
    const known = this.#eligibilities.get(key)
    if (known !== undefined) return known
    const eligibility = eligibilityOf(admitted, this.#state)
    this.#eligibilities.set(key, eligibility)
    return eligibility
  }

  /**
   * One election for all Services that share addresses, directly or through others, so that no address ever has two
   * owners. If the Services have the same candidates and first address, the result is upstream's.
   */
  #election(eligibility: Eligibility): GroupElection {
    const known = this.#elections.get(eligibility.service.key)
    if (known !== undefined) return known
    const group = sharersOf(eligibility, this.#state).map(one => this.#eligibilityOf(one))
    const announceable = group
      .filter(({ candidates }) => candidates.size > 0)
      .sort((a, b) => byAge(a.service, b.service)) // so that a Service that joins an address does not move it
    const lead = announceable[0] ?? eligibility
    const sharers = group.map(({ service }) => service)
    const services = sharers.map(({ key }) => key)
    const { candidates, passedOver } = this.#candidates.choose(announceable)
    const first = lead.addresses[0]!
    // A new prefix must not change the owner, through which open connections pass.
    const address = followsLink(lead.pool, first) ? hostPartOf(first) : first
    const recordedOwner = this.#candidates.recordedOwnerOf(announceable)
    const { scores } = lead
    const election = { candidates, passedOver, address, scores, recordedOwner, services, sharers, announceable }
    for (const key of services) this.#elections.set(key, election)
    return election
  }
}

function isFit(node: string, { candidates, passedOver }: Choice): boolean {
  return candidates.has(node) || passedOver.get(node)?.code === 'electionLost'
}

function onlyOf(nodes: readonly string[] | undefined): string | undefined {
  return nodes?.length === 1 ? nodes[0] : undefined
}

function dependencyOfNonCandidate(node: string, eligibility: Eligibility, state: ClusterState): Dependency {
  const waitsForNode = eligibility.hasEndpoints && eligibility.ads.length > 0 && eligibility.candidates.size === 0
  if (waitsForNode || eligibility.tooOld.includes(node)) return 'all'
  // If no other candidate were left, this node would try its unusable interfaces after all, or warn about its exclude
  // label. So its decision depends on one of the candidates.
  const isExcluded = causeAgainst(eligibility, node, state) === 'nodeLabeledExcludeBalancers'
  return isExcluded || eligibility.withoutInterface.has(node) ? anyOf(eligibility.candidates) : INDEPENDENT
}
