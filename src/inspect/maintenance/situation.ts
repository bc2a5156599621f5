/** The cluster at one moment: which node should announce a Service by layer 2, and which nodes do. */

import { parseConfig, parseService } from '../../api/index.ts'
import {
  type Admitted,
  admit,
  type ClusterState,
  Layer2Planner,
  type NodeReport,
} from '../../core/announcement/index.ts'
import type { Problem } from '../../core/config/index.ts'
import type { DataPlane } from '../../core/kubernetes/data-plane.ts'
import { handlesClass } from '../../core/kubernetes/service.ts'
import type { Reason } from '../../core/reasons/reason.ts'
import type { NeighborState, SpeakerView } from '../../speaker-api/index.ts'
import { clusterStateOf, type ExplainOptions, withViews } from '../explain/index.ts'
import type { Cluster, Silent } from '../source/index.ts'

/** A speaker's answer. */
export interface SpeakerFacts {
  readonly node: string
  readonly speaker: SpeakerView
  readonly neighbors: readonly NeighborState[]
  /** Undefined if the speaker is too old to report it. */
  readonly dataPlane?: DataPlane | undefined
  /** Keys of the Services that it announces by layer 2. Undefined if it has not said so. */
  readonly layer2: ReadonlySet<string> | undefined
}

export interface Facts {
  readonly cluster: Cluster
  readonly speakers: readonly SpeakerFacts[]
  readonly silent: readonly Silent[]
}

/** The report to which no rule objects. */
const NO_OBJECTION: NodeReport = {
  forwarding: 'unknown',
  failingPorts: [],
  drainCordoned: false,
  outdated: false,
  subnets: 'unknown',
  addresses: 'unknown',
}

export class Situation {
  readonly facts: Facts
  readonly state: ClusterState
  /** The Services that have valid addresses, by key, in order. */
  readonly services: ReadonlyMap<string, Admitted>
  readonly #planner: Layer2Planner
  readonly #announcers: ReadonlyMap<string, readonly string[]>
  #upToDate: Layer2Planner | undefined

  /** Returns the problems if the configuration is not valid. Speakers then use an earlier one, which only they know. */
  static of(facts: Facts, options: ExplainOptions): Situation | { readonly problems: readonly Problem[] } {
    const { cluster, speakers } = facts
    const parsed = parseConfig(cluster.snapshot)
    if ('problems' in parsed) return parsed
    const state = clusterStateOf(cluster, parsed.config, cluster.services.map(parseService), options)
    return new Situation(facts, withViews(state, speakers))
  }

  private constructor(facts: Facts, state: ClusterState) {
    this.facts = facts
    this.state = state
    this.services = admittedIn(state)
    this.#planner = new Layer2Planner(state)
    this.#announcers = announcersIn(facts, state)
  }

  /** The node that should announce the Service; undefined if none can. */
  ownerOf(key: string): string | undefined {
    const admitted = this.services.get(key)
    return admitted && this.#planner.orderOf(admitted)[0]
  }

  /** The owner if all speakers knew the drain label and the preferred node, and had memberlist to agree on them. */
  upToDateOwnerOf(admitted: Admitted): string | undefined {
    this.#upToDate ??= new Layer2Planner(upToDate(this.state))
    return this.#upToDate.orderOf(admitted)[0]
  }

  /** The nodes that do announce it, sorted. */
  announcersOf(key: string): readonly string[] {
    return this.#announcers.get(key) ?? []
  }

  /** Why the node announces the Service or not, without the reasons that only say that it does or does not. */
  reasonsOf(admitted: Admitted, node: string): Reason[] {
    const reasons = this.#planner.decide(admitted, node).reasons()
    return reasons.filter(({ code }) => code !== 'owner' && code !== 'notOwner')
  }

  /** The owner, if the node that announces the Service keeps it because the owner's agent does not answer. */
  ownerWithSilentAgent(key: string): string | undefined {
    const admitted = this.services.get(key)
    const reasons = this.announcersOf(key).map(node => admitted && this.#planner.decide(admitted, node).whyRetain())
    return reasons.find(reason => reason !== undefined)?.object?.name
  }

  answerOf(node: string): SpeakerFacts | undefined {
    return this.facts.speakers.find(one => one.node === node)
  }

  silenceOf(node: string): Silent | undefined {
    return this.facts.silent.find(one => one.node === node)
  }

  isMember(node: string): boolean {
    return this.state.members?.has(node) ?? true
  }
}

function admittedIn({ services = () => [], config, options }: ClusterState): Map<string, Admitted> {
  const ours = [...services()].filter(service => handlesClass(service, options.lbClass))
  const admissions = ours.sort((a, b) => (a.key < b.key ? -1 : 1)).map(service => admit(service, config))
  return new Map(admissions.flatMap(one => ('pool' in one ? [[one.service.key, one] as const] : [])))
}

/**
 * A ServiceL2Status counts only for a speaker that runs and has not answered, because a crashed one leaves its objects
 * behind.
 */
function announcersIn({ cluster, speakers }: Facts, { members }: ClusterState): Map<string, string[]> {
  const announcers = new Map<string, string[]>()
  const add = (key: string, node: string) =>
    announcers.set(key, [...new Set([...(announcers.get(key) ?? []), node])].sort())
  for (const { node, layer2 = [] } of speakers) for (const key of layer2) add(key, node)
  const answered = new Set(speakers.flatMap(({ node, layer2 }) => (layer2 ? node : [])))
  for (const { status: { node, serviceNamespace, serviceName } = {} } of cluster.l2Statuses)
    if (node !== undefined && !answered.has(node) && (members?.has(node) ?? true))
      add(`${serviceNamespace}/${serviceName}`, node)
  return announcers
}

function upToDate(state: ClusterState): ClusterState {
  const members = state.members ?? new Set(state.nodes.keys())
  const reports = state.reports && new Map([...members].map(node => [node, state.reports?.get(node) ?? NO_OBJECTION]))
  return { ...state, members, reports }
}
