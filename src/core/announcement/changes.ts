/**
 * What differs between two states of the cluster, apart from Services and endpoints. Whatever a decision reads from
 * `ClusterState` must be compared here.
 */
import { memoized } from '../collections/memoized.ts'
import { type Config, canonicalText, type Pool } from '../config/index.ts'
import { type Address, type Prefix, parsePrefix, prefixOf } from '../ip/index.ts'
import { selectedKeys } from '../kubernetes/labels.ts'
import { DRAIN_LABEL, EXCLUDE_LABEL, type Node, type Service } from '../kubernetes/service.ts'
import { poolOf } from './admission.ts'
import { mayShareRoutes } from './bgp-sharing.ts'
import { type ClusterState, lastKnownNode } from './cluster-state.ts'
import { allSendReports } from './common-rules.ts'
import type { ChangedNode } from './dependency.ts'
import { namedInterfaces } from './interfaces.ts'
import { nodeAddressesIn } from './node-addresses.ts'
import { type NodeReport, passesCheck } from './node-report.ts'
import { subnetsIn } from './node-subnets.ts'
import { outdatedNodes } from './preferences.ts'

export interface Changes {
  /** Other nodes. The `Dependency` of a decision says whether they affect it. */
  readonly nodes: readonly ChangedNode[]
  /** The old and the new version of pools that changed, or whose advertisements did. */
  readonly pools: readonly Pool[]
  /** Each `healthCheckNodePort` that began or ceased to fail on some node. */
  readonly ports: ReadonlySet<number>
  /** Subnets that have got their first node, or lost their last one. */
  readonly subnets: readonly Prefix[]
}

interface Advertisement {
  readonly nodes: ReadonlySet<string>
  readonly preferredNodes?: ReadonlyMap<string, number>
}

/** The changes that matter to the speaker of `node`, or 'all' if they may affect any Service. */
export function changesBetween(before: ClusterState, after: ClusterState, node: string): Changes | 'all' {
  if (clusterWideText(before) !== clusterWideText(after)) return 'all'
  const { pools, successors } = comparePools(before.config, after.config)
  const names = new Set([node, ...competitorsOf(node, before), ...competitorsOf(node, after)])
  const changed = [...names].filter(name => !isSameNode(name, before, after) || !isSameSelection(name, successors))
  if (changed.some(name => name === node || hidesInterfaces(name, before) || hidesInterfaces(name, after))) return 'all'
  return {
    nodes: changed.map(name => ({ name, winsBy: winsBy(name, after) })),
    pools,
    ports: new Set([...newFailingPorts(before, after), ...newFailingPorts(after, before)]),
    subnets: [...newSubnets(before, after), ...newSubnets(after, before)],
  }
}

/** The keys of the Services that have one of the changed pools, ports or subnets. */
export function concernedServices({ pools, ports, subnets }: Changes, services: Iterable<Service>): string[] {
  if (pools.length + ports.size + subnets.length === 0) return []
  const isInSubnets = (address: Address) =>
    subnets.some(
      ({ family, length, network }) => family === address.family && prefixOf(address, length).network === network,
    )
  const isConcerned = (service: Service) =>
    ports.has(service.healthCheckNodePort ?? 0) ||
    service.ingress.some(({ address }) => address && (isInSubnets(address) || poolOf([address], { pools }, service)))
  return [...services].filter(isConcerned).map(({ key }) => key)
}

/** Conditions that turn rules on or off for all nodes. */
const clusterWideText = memoized((state: ClusterState): string =>
  canonicalText({
    allSendReports: allSendReports(state),
    nodeAddresses: nodeAddressesText(state),
    hasKubeProxy: [...(state.reports?.values() ?? [])].some(passesCheck),
    outdated: outdatedNodes(state.reports).map(node => [node, node === state.nodeWithoutApi]),
    minorities: state.minorities,
    peers: peersText(state.config),
  }),
)

function nodeAddressesText(state: ClusterState): string {
  const { nodesByAddress, livingNodes } = nodeAddressesIn(state)
  if (nodesByAddress.size === 0) return ''
  return canonicalText([[...nodesByAddress].sort(), [...livingNodes].sort()])
}

const peersText = memoized(({ bgp }: Config): string => canonicalText({ ...bgp, advertisements: undefined }))

/**
 * A Node without a speaker matters only to an excluded node, which warns if all Nodes are excluded, to the fallback
 * of a `SharedRoute`, and to the Services on its own addresses.
 */
function competitorsOf(node: string, state: ClusterState): string[] {
  const { config, nodes, members, absentSpeakers, silentNodes } = state
  const isExcluded = lastKnownNode(node, state)?.labels[EXCLUDE_LABEL] !== undefined
  const objects = members === undefined || isExcluded || mayShareRoutes(config) ? nodes.keys() : []
  const withAddresses = nodeAddressesIn(state).livingNodes.values()
  const formerMembers = [...(absentSpeakers?.keys() ?? []), ...(silentNodes?.keys() ?? [])]
  return [...objects, ...withAddresses, ...(members ?? []), ...formerMembers]
}

/** One such candidate makes all speakers elect without regard to interfaces. */
function hidesInterfaces(name: string, { config, members, interfaces }: ClusterState): boolean {
  if (members?.has(name) === false || interfaces?.has(name)) return false
  return namedInterfaces(config.l2Advertisements).length > 0
}

function winsBy(name: string, { config, members, silentNodes }: ClusterState): ChangedNode['winsBy'] {
  if (members?.has(name) === false && !silentNodes?.has(name)) return 'nothing'
  return config.l2Advertisements.some(({ preferredNodes }) => preferredNodes.has(name)) ? 'preference' : 'hash'
}

function isSameNode(name: string, a: ClusterState, b: ClusterState): boolean {
  return (
    a.members?.has(name) === b.members?.has(name) &&
    a.held?.has(name) === b.held?.has(name) &&
    a.absentSpeakers?.get(name) === b.absentSpeakers?.get(name) &&
    a.silentNodes?.get(name) === b.silentNodes?.get(name) &&
    a.deletedNodes?.get(name) === b.deletedNodes?.get(name) &&
    isSame(a.interfaces?.get(name), b.interfaces?.get(name), names => names) &&
    isSame(a.reports?.get(name), b.reports?.get(name), withoutPorts) &&
    isSame(a.nodes.get(name), b.nodes.get(name), node => withLabelsInUse(node, b.config))
  )
}

function isSame<T>(a: T | undefined, b: T | undefined, partOf: (value: T) => unknown): boolean {
  if (a === b) return true
  return a !== undefined && b !== undefined && canonicalText(partOf(a)) === canonicalText(partOf(b))
}

function withoutPorts(report: NodeReport): NodeReport {
  return { ...report, failingPorts: [] }
}

/** The selectors of advertisements are already resolved to names. Those of peers are not. */
function withLabelsInUse(node: Node, { bgp }: Config): Node {
  const peers = [...(bgp?.peers ?? []), ...(bgp?.otherPeers ?? [])]
  const keys = [EXCLUDE_LABEL, DRAIN_LABEL, ...peers.flatMap(({ nodeSelectors }) => selectedKeys(nodeSelectors))]
  return { ...node, labels: Object.fromEntries(Object.entries(node.labels).filter(([key]) => keys.includes(key))) }
}

function isSameSelection(name: string, successors: readonly [Advertisement, Advertisement][]): boolean {
  return successors.every(
    ([a, b]) => a.nodes.has(name) === b.nodes.has(name) && a.preferredNodes?.get(name) === b.preferredNodes?.get(name),
  )
}

function newFailingPorts(before: ClusterState, after: ClusterState): number[] {
  const ports: number[] = []
  for (const [name, { failingPorts }] of after.reports ?? [])
    for (const port of failingPorts) if (!before.reports?.get(name)?.failingPorts.includes(port)) ports.push(port)
  return ports
}

function newSubnets(before: ClusterState, after: ClusterState): Prefix[] {
  const known = subnetsIn(before).all
  return [...subnetsIn(after).all].filter(text => !known.has(text)).flatMap(text => parsePrefix(text) ?? [])
}

/** `successors`: the old and the new version of each advertisement of the unchanged pools. */
function comparePools(before: Config, after: Config): { pools: Pool[]; successors: [Advertisement, Advertisement][] } {
  if (before === after) return { pools: [], successors: [] }
  const [old, now] = [poolsByText(before), poolsByText(after)]
  const pools = [...old, ...now].flatMap(([text, { pool }]) => (old.has(text) && now.has(text) ? [] : pool))
  const successors: [Advertisement, Advertisement][] = []
  for (const [text, { ads }] of now)
    for (const [index, ad] of old.get(text)?.ads.entries() ?? [])
      if (!successors.some(([a, b]) => a === ad && b === ads[index])) successors.push([ad, ads[index]!])
  return { pools, successors }
}

/** The text has a pool and its advertisements, but neither their nodes nor who may get its addresses. */
const poolsByText = memoized((config: Config): Map<string, { pool: Pool; ads: Advertisement[] }> => {
  const all = [...config.l2Advertisements, ...(config.bgp?.advertisements ?? [])]
  return new Map(
    config.pools.map(pool => {
      const ads = all.filter(({ pools }) => pools.has(pool.name))
      const text = [canonicalText({ ...pool, allocation: undefined }), ...ads.map(advertisementText)].join()
      return [text, { pool, ads }]
    }),
  )
})

const advertisementText = memoized((ad: Advertisement): string =>
  canonicalText({ ...ad, pools: undefined, nodes: undefined, preferredNodes: undefined }),
)
