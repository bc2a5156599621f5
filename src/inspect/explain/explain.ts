import type { ConfigurationStateResource } from '../../api/index.ts'
import { parseEndpoints, parseNode, parseService, SERVICE_NAME_LABEL } from '../../api/index.ts'
import type { AllocationExplained, Allocator } from '../../core/allocator/index.ts'
import {
  type AnnouncementOptions,
  type BgpExplanation,
  type BgpNodeExplanation,
  type ClusterState,
  explainBgp,
  explainLayer2,
  holdersIn,
  type Layer2Explanation,
  layer2Warnings,
  type NodeExplanation,
} from '../../core/announcement/index.ts'
import type { Config, Problem } from '../../core/config/index.ts'
import type { Hash } from '../../core/election/index.ts'
import { objectKey } from '../../core/kubernetes/object.ts'
import type { Endpoint, Service } from '../../core/kubernetes/service.ts'
import type { Reason } from '../../core/reasons/reason.ts'
import type { ServiceView } from '../../speaker-api/index.ts'
import {
  type Answers,
  type Cluster,
  interfaceAddresses,
  lbClassOf,
  NOT_QUERIED,
  nodeAssumptions,
  parsedConfig,
  speakerOptions,
} from '../source/index.ts'
import { controllerTrouble, explainAddresses } from './allocation.ts'
import { type Announcers, announcersByStatus, announcersOf, isHidden, reportedNodes } from './announcers.ts'
import { namespaceAssumptions, withAssumedFields } from './assumed-fields.ts'
import { assumptionsOf } from './assumptions.ts'
import { type Members, membersOf, withMissingSpeakers } from './members.ts'
import { type WithSource, withUnansweredNotes, withVerdicts, withViews } from './speakers.ts'

/** Flags that are given win over those in the Pods. `lbClass` is that of the controller too. */
export interface ExplainOptions extends Partial<AnnouncementOptions> {
  readonly hash: Hash
  /**
   * For explaining many Services: the result of `allocatorOf`. The cluster then needs only the Service, and those that
   * share its address.
   */
  readonly allocator?: Allocator
}

/** A process that does not use the cluster's newest configuration, according to its ConfigurationState. */
export interface StaleProcess {
  /** `controller`, or `speaker-NODE`. */
  readonly process: string
  /** RFC 3339. */
  readonly since?: string
  readonly refused: string
}

export interface Explained {
  readonly kind: 'explained'
  readonly service: Service
  readonly allocation: AllocationExplained
  /** Why the controller cannot be working. Absent if there is no such sign. */
  readonly controller?: Reason
  readonly layer2: Omit<Layer2Explanation, 'nodes'> & {
    readonly nodes: readonly WithSource<NodeExplanation>[]
    readonly announcers: Announcers
  }
  /** What the Service's annotations ask of layer 2 in vain. Absent if there is nothing. */
  readonly layer2Warnings?: readonly Reason[]
  readonly bgp: Omit<BgpExplanation, 'nodes'> & { readonly nodes: readonly WithSource<BgpNodeExplanation>[] }
  /** Nodes whose ServiceL2Status says that they announce the Service. */
  readonly reported: readonly string[]
  /** The user may not list the ServiceL2Statuses, so `reported` says nothing. */
  readonly isReportUnread?: true
  /** The answers of speakers: what they see, decide, and which options they use. */
  readonly views: readonly ServiceView[]
  /** Processes that were not queried directly. */
  readonly stale: readonly StaleProcess[]
  /** Unknown facts, and what was assumed. */
  readonly assumptions: readonly string[]
}

export type Explanation =
  /** Services with the same name in other namespaces. */
  | { kind: 'no such service'; namesakes: readonly string[] }
  /** The processes use the last valid configuration, which only they know. */
  | {
      kind: 'invalid configuration'
      problems: readonly Problem[]
      views: readonly ServiceView[]
      stale: readonly StaleProcess[]
    }
  | Explained

/**
 * Explains why the Service has its address or none, and why each node announces it or not. Uses the answers of
 * speakers, and repeats the decisions for nodes without an answer.
 */
export function explainService(
  given: Cluster,
  key: string,
  options: ExplainOptions,
  answers: Answers = NOT_QUERIED,
): Explanation {
  const { views } = answers
  const { cluster, assumptions } = withAssumedFields(given, key)
  const services = cluster.services.map(parseService)
  const service = services.find(other => other.key === key)
  if (service === undefined) {
    const namesakes = services.filter(({ name }) => key.endsWith(`/${name}`)).map(other => other.key)
    return { kind: 'no such service', namesakes }
  }
  const parsed = parsedConfig(cluster.snapshot)
  const stale = staleProcesses(cluster, views)
  if ('problems' in parsed) return { kind: 'invalid configuration', problems: parsed.problems, views, stale }
  const { config } = parsed
  const members = membersOf(cluster)
  const state = withViews(clusterStateOf(cluster, config, services, options, members), views)
  const [layer2, bgp] = [explainLayer2(service, state), explainBgp(service, state)]
  const layer2Nodes = withVerdicts(withMissingSpeakers(layer2.nodes, members), views, verdict => verdict.layer2)
  const bgpRows = withMissingSpeakers(withoutMissingSpeakers(bgp.nodes, members), members)
  const bgpNodes = withVerdicts(bgpRows, bgp.configured ? views : [], verdict => verdict.bgp)
  const reported = reportedNodes(cluster, service)
  const lbClass = options.lbClass ?? lbClassOf('controller', cluster.pods) ?? state.options.lbClass
  const controller = controllerTrouble(cluster)
  const warnings = layer2Warnings(service, layer2.order.length > 0 ? layer2.addresses : [], state)
  return {
    kind: 'explained',
    service,
    allocation: explainAddresses(cluster, config, services, service, { lbClass, allocator: options.allocator }),
    ...(controller && { controller }),
    layer2: isHidden(cluster, answers)
      ? { ...layer2, refused: [], nodes: [], announcers: announcersByStatus(reported) }
      : {
          ...layer2,
          nodes: withUnansweredNotes(layer2Nodes, answers),
          announcers: announcersOf(layer2Nodes, reported, state.members, answers),
        },
    ...(warnings.length > 0 && { layer2Warnings: warnings }),
    bgp: { ...bgp, nodes: withUnansweredNotes(bgpNodes, answers) },
    reported,
    ...(cluster.unread?.includes('servicel2statuses') && { isReportUnread: true }),
    views,
    stale,
    assumptions: [
      ...assumptions,
      ...namespaceAssumptions(given, service.namespace),
      ...nodeAssumptions(cluster.snapshot),
      ...assumptionsOf(cluster, service, answers),
    ],
  }
}

/** The cluster as the speakers see it. */
export function clusterStateOf(
  cluster: Cluster,
  config: Config,
  services: readonly Service[],
  options: ExplainOptions,
  members = membersOf(cluster),
): ClusterState {
  const endpoints = endpointsByService(cluster)
  return {
    config,
    nodes: new Map((cluster.snapshot.nodes ?? []).map(parseNode).map(node => [node.name, node])),
    members: members.nodes,
    hostAddresses: interfaceAddresses(cluster),
    endpointsOf: key => endpoints.get(key) ?? [],
    holdersOf: holdersIn(services),
    services: () => services,
    hash: options.hash,
    options: speakerOptions(cluster.pods, options),
  }
}

function endpointsByService({ endpointSlices }: Cluster): Map<string, Endpoint[]> {
  const endpoints = new Map<string, Endpoint[]>()
  for (const slice of endpointSlices) {
    const { namespace, labels = {} } = slice.metadata
    const key = objectKey({ namespace, name: labels[SERVICE_NAME_LABEL] ?? '' })
    endpoints.set(key, [...(endpoints.get(key) ?? []), ...parseEndpoints(slice)])
  }
  return endpoints
}

/** BGP needs no election, but a node without a speaker announces nothing. */
function withoutMissingSpeakers(rows: readonly BgpNodeExplanation[], { nodes }: Members): BgpNodeExplanation[] {
  return rows.map(row => {
    if (nodes?.has(row.node) ?? true) return row
    const object = { kind: 'Node', name: row.node }
    const missing: Reason = { code: 'memberMissing', message: 'no speaker runs on this node', object }
    const reasons = [missing, ...(row.announces ? [] : row.reasons)]
    return { ...row, announces: false, reasons, warnings: [], prefixes: [], peers: [] }
  })
}

type Queried = readonly { readonly node: string }[]

/** The ConfigurationStates of processes that were not queried. That of a speaker that is down is out of date. */
export function unqueriedStates(cluster: Cluster, queried: Queried): ConfigurationStateResource[] {
  const nodes = [...queried.map(({ node }) => node), ...membersOf(cluster).absent.keys()]
  const leftOut = new Set(nodes.map(node => `speaker-${node}`))
  return (cluster.configurationStates ?? []).filter(({ metadata }) => !leftOut.has(metadata.name))
}

export function staleProcesses(cluster: Cluster, queried: Queried): StaleProcess[] {
  return unqueriedStates(cluster, queried).flatMap(({ metadata: { name }, status = {} }) => {
    const { result = 'Valid', errorSummary = '', conditions = [] } = status
    if (result === 'Valid' || errorSummary === '') return []
    const since = conditions.find(({ status }) => status === 'False')?.lastTransitionTime
    return { process: name, ...(since && { since }), refused: errorSummary }
  })
}
