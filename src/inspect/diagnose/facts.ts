/** The input of the checks, and the look-ups in it that several phases share. */
import {
  type EndpointSliceResource,
  type PodResource,
  parseService,
  SERVICE_NAME_LABEL,
  type ServiceResource,
} from '../../api/index.ts'
import type { Reaction } from '../../control/speaker/probe/index.ts'
import { parseAddress, parsePrefix, prefixRange, rangeContains } from '../../core/ip/index.ts'
import { objectKey } from '../../core/kubernetes/object.ts'
import type { Reason, ReasonCode } from '../../core/reasons/reason.ts'
import { ReviewForbidden } from '../../ports/index.ts'
import type {
  CaptureAnswer,
  ConfigStatus,
  Connection,
  NeighborState,
  NodeFacts,
  ProbeAnswer,
  SpeakerState,
} from '../../speaker-api/index.ts'
import { type Explained, type Explanation, membersOf } from '../explain/index.ts'
import { type Answers, type Cluster, podsOf, type Silent } from '../source/index.ts'
import type { Probes } from './collect/probers.ts'
import type { Evidence, LoggedError } from './evidence.ts'
import { type Details, type Finding, quoted, skipped, unknown, warn } from './finding.ts'

/** What the speakers saw while they waited for a client. */
export interface Captured {
  readonly answers: readonly CaptureAnswer[]
  /** Speakers that did not listen, or not until the end. */
  readonly silent: readonly Silent[]
  /** How long the speakers listened. */
  readonly seconds: number
}

/** A connection that `metallbctl` has tried as the client. It has `why` if it failed. */
export interface ClientConnection
  extends Pick<Connection, 'address' | 'port' | 'why' | 'hasNoRoute' | 'isRefused' | 'isProhibited'> {
  /** The server's reaction after the handshake. */
  readonly reaction?: Reaction
  /** The source address of the machine's route, if that leaves by another interface than the client's. */
  readonly otherSource?: string
}

/** All that was read and tested about one Service, before any check has looked at it. */
export interface ServiceFacts {
  readonly cluster: Cluster
  readonly answers: Answers
  /** Whether the cluster was queried, and not files. */
  readonly isLive: boolean
  /** The files are a bundle: a running cluster, in which everything could have been tested. */
  readonly isBundle?: boolean
  readonly clues?: Evidence
  /** The results of the active tests. Absent if no speaker was queried for a probe. */
  readonly probes?: Probes
  /** The packets of real clients. Absent without `--wait-for-client`. */
  readonly captured?: Captured
  /** The client that cannot connect, if one was given. */
  readonly client?: string
  /** A connection to each TCP port, if `metallbctl` runs on the client. */
  readonly clientConnections?: readonly ClientConnection[]
}

/** The cluster's objects, with the events and logs that were read. They say why a Pod does not work. */
export type ClusterEvidence = Pick<ServiceFacts, 'cluster' | 'clues'>

export interface ServiceSubject extends ServiceFacts {
  /** `namespace/name`. */
  readonly key: string
  readonly service: ServiceResource
  readonly explanation: Exclude<Explanation, { kind: 'no such service' }>
  /** The decisions about the Service. Absent while the configuration of the cluster is not valid. */
  readonly explained?: Explained
}

/**
 * The facts that say where on the path packets are lost. They lack the explanation, because they also decide the next
 * round of tests, before it exists.
 */
export type PathFacts = Omit<ServiceSubject, 'explanation'>

export interface NodeSubject {
  readonly name: string
  readonly cluster: Cluster
  /** The answer of the node's speaker, or why there is none. */
  readonly state?: Error | SpeakerState
  readonly clues?: Evidence
  readonly facts?: NodeFacts | Error
}

export interface PeerSubject {
  readonly name: string
  readonly cluster: Cluster
  readonly clues?: Evidence
  /** By node: the state of its sessions, or why it is not known. */
  readonly nodes: readonly { readonly node: string; readonly neighbors: readonly NeighborState[] | Error }[]
}

export interface ConfigSubject {
  readonly cluster: Cluster
  readonly speakers: readonly { readonly node: string; readonly status: ConfigStatus | Error }[]
}

export type Protocol = 'layer2' | 'bgp'

/** Whether one node announces the Service by one protocol. */
export interface Decision {
  readonly node: string
  readonly announces: boolean
  readonly reasons: readonly Reason[]
  readonly by: 'speaker' | 'computed'
}

/** The decision of each node. Without a valid configuration, only the speakers' answers have it. */
export function decisionsOf({ explained, answers }: PathFacts, protocol: Protocol): readonly Decision[] {
  return (
    explained?.[protocol].nodes ??
    answers.views.flatMap(({ verdict }) => (verdict ? { ...verdict[protocol], by: 'speaker' as const } : []))
  )
}

export function announcersIn(decisions: readonly Decision[]): string[] {
  return decisions.filter(({ announces }) => announces).map(({ node }) => node)
}

/** Nodes whose speakers say that they announce the Service by layer 2. */
export function layer2OwnersIn(views: Answers['views']): string[] {
  return views.filter(({ verdict }) => verdict?.layer2.announces).map(({ node }) => node)
}

/** Nodes that announce the Service by layer 2, sorted. */
export function layer2Nodes(subject: PathFacts): readonly string[] {
  return subject.explained?.layer2.announcers.nodes ?? announcersIn(decisionsOf(subject, 'layer2'))
}

/** Nodes that receive client traffic: those that announce the Service by any protocol. */
export function announcingNodes(subject: PathFacts): string[] {
  return [...new Set([...layer2Nodes(subject), ...announcersIn(decisionsOf(subject, 'bgp'))])].sort()
}

export function serviceNamed(key: string, { services }: Pick<Cluster, 'services'>): ServiceResource | undefined {
  return services.find(({ metadata }) => objectKey(metadata) === key)
}

/** The addresses in the Service's status. */
export function addressesOf({ service }: Pick<ServiceSubject, 'service'>): string[] {
  return parseService(service).ingress.map(({ text }) => text)
}

export function hasLocalPolicy({ service }: PathFacts): boolean {
  return service.spec?.externalTrafficPolicy === 'Local'
}

export function slicesOf({ key, cluster }: Pick<ServiceSubject, 'key' | 'cluster'>): EndpointSliceResource[] {
  return cluster.endpointSlices.filter(
    ({ metadata: { namespace, labels } }) => key === objectKey({ namespace, name: labels?.[SERVICE_NAME_LABEL] ?? '' }),
  )
}

/** The Service's endpoints, ready or not. The API server writes null for a slice without endpoints. */
export function endpointsOf(
  subject: Pick<ServiceSubject, 'key' | 'cluster'>,
): NonNullable<EndpointSliceResource['endpoints']> {
  return slicesOf(subject).flatMap(({ endpoints }) => endpoints ?? [])
}

/** Whether no Pod that the Service selects has the address of the endpoint. False if the Pods are not known. */
export function isOfNoPod(address: string, subject: ServiceSubject): boolean {
  const { name } = targetOf(address, subject) ?? {}
  const hasIt = ({ metadata, status }: PodResource) =>
    status?.podIPs?.some(({ ip }) => ip === address) ?? metadata.name === name
  return subject.cluster.backends?.some(hasIt) === false
}

/** An endpoint that names no Pod may be meant to be another host. */
export function hasLostItsPod(address: string, subject: ServiceSubject): boolean {
  return targetOf(address, subject)?.kind === 'Pod' && isOfNoPod(address, subject)
}

function targetOf(address: string, subject: ServiceSubject) {
  return endpointsOf(subject).find(({ addresses }) => addresses?.includes(address))?.targetRef
}

export function probeOn(node: string | undefined, { probes }: ServiceFacts): ProbeAnswer | undefined {
  return probes?.answers.find(answer => answer.node === node)
}

export function endpointNodes(subject: PathFacts): string[] {
  return [...new Set(endpointsOf(subject).flatMap(({ nodeName }) => nodeName ?? []))]
}

/** The answer of a node's speaker, if there is one. */
export function stateOf({ state }: NodeSubject): SpeakerState | undefined {
  return state instanceof Error ? undefined : state
}

/** The kinds among `kinds` that the user may not list. */
export function unreadAmong({ unread = [] }: Cluster, kinds: readonly string[]): string[] {
  return kinds.filter(kind => unread.includes(kind))
}

const DECIDING = ['ipaddresspools', 'l2advertisements', 'bgpadvertisements', 'nodes', 'endpointslices']

/** Whether no speaker says what it announces, and the user may not read all that is needed to calculate it. */
export function isUndecidable({ cluster, answers }: ServiceSubject): boolean {
  return answers.views.length === 0 && unreadAmong(cluster, DECIDING).length > 0
}

/** The warnings of `explain` with these codes. */
export function warningsOf({ explained }: ServiceSubject, ...codes: ReasonCode[]): Finding[] {
  return (explained?.allocation.warnings ?? [])
    .filter(({ code }) => codes.includes(code))
    .map(({ code, message, statement = message, cause, fix }) => warn(statement, { cause, reason: code, fix }))
}

/** The finding of a check that needs an announcing node, if none is known. */
export function noAnnouncer(subject: ServiceSubject, by = ''): Finding {
  return isUndecidable(subject)
    ? unknown('you may not read which nodes announce the Service')
    : skipped(`no node announces the Service${by}`)
}

/** The finding of a check that needs the speakers, if they were not queried. */
export function notQueried({ isBundle }: ServiceFacts, why: string): Finding {
  return isBundle
    ? unknown('the bundle has no test of this Service', { fix: 'make one with metallbctl bundle --service' })
    : skipped(why, { isUntested: true })
}

/** The finding of a check that needs the answer to a probe, if there is none. */
export function notProbed(subject: ServiceSubject): Finding {
  if (subject.probes === undefined) return notQueried(subject, 'only the speakers of a running cluster can test it')
  const [first] = subject.probes.silent
  if (first === undefined) return unconfirmed('no speaker could be queried for a test', subject)
  if (first.isUnreachable) return skipped('it was not tested', { isUntested: true })
  const why = lacksNetRaw(speakerOn(first.node, subject.cluster))
    ? 'its container lacks the capability NET_RAW'
    : quoted(first.error)
  return unconfirmed(`the speaker on ${first.node} did not test it`, subject, { cause: why })
}

/** The finding of a check that needs a silent speaker, with cause and remedy if the speakers refuse every query. */
export function unconfirmed(summary: string, { answers }: ServiceFacts, details: Details = {}): Finding {
  const refusing = answers.silent.find(({ fix }) => fix !== undefined)
  return unknown(summary, { ...details, ...(refusing && { cause: refusing.error, fix: refusing.fix }) })
}

/** The remedy for a failed query of a speaker, if one is known. */
export function remedyOf(error: Error): Pick<Details, 'fix'> {
  return error instanceof ReviewForbidden ? { fix: error.fix } : {}
}

export function speakerOn(node: string, { pods }: Cluster): PodResource | undefined {
  return podsOf('speaker', pods).find(({ spec }) => spec?.nodeName === node)
}

/** Most runtimes grant NET_RAW by default, so a container lacks it only if it drops it. */
export function lacksNetRaw(pod: PodResource | undefined): boolean {
  const context = pod?.spec?.containers?.find(({ name }) => name === 'speaker')?.securityContext
  const covers = (names: readonly string[] = []) => names.some(name => /^(CAP_)?(ALL|NET_RAW)$/i.test(name))
  return !context?.privileged && covers(context?.capabilities?.drop) && !covers(context?.capabilities?.add)
}

export function errorsLoggedBy(pod: string, clues: Evidence = {}): readonly LoggedError[] {
  return clues.loggedErrors?.[pod] ?? clues.complaints?.[pod]?.map(msg => ({ msg })) ?? []
}

/** Kubernetes accepts spaces around a range. */
export function sourceRanges({ service }: Pick<ServiceSubject, 'service'>): string[] {
  return (service.spec?.loadBalancerSourceRanges ?? []).map(range => range.trim())
}

/** Whether `metallbctl` runs on the client, and the program has answered on every port that it tried. */
export function hasClientConnected({ clientConnections }: ServiceFacts): boolean {
  return clientConnections?.every(({ reaction }) => reaction === 'answers') ?? false
}

/** The advice to test with a real client. It names no flag that the user has given. */
export function realClientAdvice({ client, captured, clientConnections }: ServiceFacts): string {
  const waiting = `repeat this${captured ? '' : ' with --wait-for-client'}, and connect while it waits`
  if (client === undefined) return `name a client with --client, or ${waiting}`
  return clientConnections === undefined ? `run this on the client, or ${waiting}` : waiting
}

export function isLetIn(client: string, service: ServiceResource): boolean {
  const ranges = sourceRanges({ service })
  return ranges.length === 0 || isInRange(client, ranges)
}

export function isInRange(text: string, cidrs: readonly string[]): boolean {
  const address = parseAddress(text)
  const ranges = cidrs.flatMap(cidr => parsePrefix(cidr) ?? []).map(prefixRange)
  return address !== undefined && ranges.some(range => rangeContains(range, address))
}

/** Whether the node is down or cut off. The speakers notice that long before Kubernetes does. */
export function isLost(node: string, { cluster, answers: { views, silent } }: ServiceFacts): boolean {
  if (membersOf(cluster).absent.get(node)?.code === 'nodeNotReady') return true
  const others = views.filter(view => view.node !== node)
  const isAnswering = !silent.some(speaker => speaker.node === node && speaker.isUnreachable)
  return !isAnswering && others.length > 0 && others.every(({ speaker }) => speaker.members?.includes(node) === false)
}

export function namespaceOf({ pods }: Cluster): string {
  return pods?.[0]?.metadata.namespace ?? 'metallb-system'
}

export function lacksHostNetwork({ spec, status: { podIP, hostIP } = {} }: PodResource): boolean {
  return !spec?.hostNetwork && podIP !== undefined && hostIP !== undefined && podIP !== hostIP
}
