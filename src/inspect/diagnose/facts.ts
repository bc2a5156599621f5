/** What the checks are made from, and what several phases ask about it. */
import type { ServiceResource } from '../../api/index.ts'
import type { Reason } from '../../core/reason.ts'
import type { ConfigStatus, NeighborState, NodeFacts, SpeakerView } from '../../speaker-api/index.ts'
import { type Answers, type Cluster, type Explained, type Explanation, isHidden } from '../explain/index.ts'
import { type Finding, skipped, unknown } from './check.ts'
import type { Probes } from './probers.ts'

/** What was gathered about a Service. */
export interface Gathered {
  readonly cluster: Cluster
  readonly answers: Answers
  /** Whether the cluster was asked, and not files. */
  readonly isLive: boolean
  /** Absent if no speaker was asked for a probe. */
  readonly probes?: Probes
  /** The client that cannot connect, if one was given. */
  readonly client?: string
}

export interface ServiceSubject extends Gathered {
  /** `namespace/name`. */
  readonly key: string
  readonly service: ServiceResource
  readonly explanation: Exclude<Explanation, { kind: 'no such service' }>
  /** Absent while the configuration of the cluster is not valid. */
  readonly explained?: Explained
}

export interface NodeSubject {
  readonly name: string
  readonly cluster: Cluster
  /** Its speaker's answer, or why there is none. */
  readonly state?:
    | Error
    | {
        readonly speaker: SpeakerView
        readonly configuration: ConfigStatus
        readonly bgp: { readonly neighbors: readonly NeighborState[] }
      }
  readonly facts?: NodeFacts | Error
}

export interface PeerSubject {
  readonly name: string
  readonly cluster: Cluster
  /** By node: the state of its sessions, or why it is not known. */
  readonly nodes: readonly { readonly node: string; readonly neighbors: readonly NeighborState[] | Error }[]
}

export interface ConfigSubject {
  readonly cluster: Cluster
  readonly speakers: readonly { readonly node: string; readonly status: ConfigStatus | Error }[]
}

export type Findings = Finding | Finding[]

/** The checks of one phase, for each kind of subject that it says something about. */
export interface PhaseChecks {
  readonly service: (subject: ServiceSubject) => Findings
  readonly node?: (subject: NodeSubject) => Findings
  readonly peer?: (subject: PeerSubject) => Findings
  readonly config?: (subject: ConfigSubject) => Findings
}

export type Protocol = 'layer2' | 'bgp'

/** Whether one node announces the Service by one protocol. */
export interface Decision {
  readonly node: string
  readonly announces: boolean
  readonly reasons: readonly Reason[]
  readonly by: 'speaker' | 'computed'
}

/** Without a valid configuration only the speakers know. */
export function decisionsOf({ explained, answers }: ServiceSubject, protocol: Protocol): readonly Decision[] {
  return (
    explained?.[protocol].nodes ??
    answers.views.flatMap(({ verdict }) => (verdict ? { ...verdict[protocol], by: 'speaker' as const } : []))
  )
}

export function announcersIn(decisions: readonly Decision[]): string[] {
  return decisions.filter(({ announces }) => announces).map(({ node }) => node)
}

/** Nodes that announce the Service by layer 2, sorted. */
export function layer2Nodes(subject: ServiceSubject): readonly string[] {
  return subject.explained?.layer2.announcers.nodes ?? announcersIn(decisionsOf(subject, 'layer2'))
}

/** Nodes that receive client traffic: those that announce the Service by any protocol. */
export function announcingNodes(subject: ServiceSubject): string[] {
  return [...new Set([...layer2Nodes(subject), ...announcersIn(decisionsOf(subject, 'bgp'))])].sort()
}

/** For a check that needs an announcing node, if none is known. */
export function noAnnouncer(check: string, { cluster, answers }: ServiceSubject, by = ''): Finding {
  return isHidden(cluster, answers)
    ? unknown(check, 'you may not read which nodes announce the Service')
    : skipped(check, `no node announces the Service${by}`)
}

/** For a check that needs the answer to a probe, if there is none. */
export function notProbed(check: string, probes: Probes | undefined): Finding {
  if (probes === undefined) return skipped(check, 'only the speakers of a running cluster can test it')
  const [first] = probes.silent
  return first === undefined
    ? unknown(check, 'no speaker could be asked to test it')
    : unknown(check, `the speaker on ${first.node} did not test it: ${first.error}`)
}
