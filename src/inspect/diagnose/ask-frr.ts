/**
 * Asks FRR itself, in the modes that have it. frr-k8s reports no reasons, and in neither mode does a speaker know
 * which routes FRR really advertises.
 */
import { frrConfigurations, type PodResource, pods } from '../../api/index.ts'
import {
  type FrrNeighbor,
  readAdvertised,
  readNeighbors,
  sessionState,
  troubleOf,
} from '../../control/speaker/frr/index.ts'
import { configurationName } from '../../control/speaker/frr-k8s/index.ts'
import { type Family, formatPrefix, type Prefix, parsePrefix } from '../../core/ip/index.ts'
import { selectorMatches } from '../../core/labels.ts'
import { objectKey } from '../../core/object.ts'
import { groupBy } from '../../core/sets.ts'
import { whyIdle } from '../explain/index.ts'
import { bgpModeOf, type Cluster, frrK8sPods, type LiveCluster, podsOf, tried } from '../source/index.ts'
import { logsOf } from './clues.ts'
import { warningsIn } from './events.ts'
import type { Clues, FrrAddition, FrrReport, FrrSession, Withheld } from './known.ts'
import { cluesAboutWorkload } from './workloads.ts'

/** frr-k8s often has a namespace of its own. Any tenant could give a Pod its label, but not the node's network. */
export async function withFrrK8sPods(cluster: Cluster, { kube }: Pick<LiveCluster, 'kube'>): Promise<Cluster> {
  if (bgpModeOf(cluster.pods) !== 'frr-k8s' || frrK8sPods(cluster.pods).length > 0) return cluster
  const found = await tried(kube.list(pods, { labelSelector: 'app.kubernetes.io/component=frr-k8s' }))
  return { ...cluster, pods: [...cluster.pods!, ...frrK8sPods(found).filter(({ spec }) => spec?.hostNetwork)] }
}

/** What else configures FRR, and why Pods of frr-k8s are missing or not ready. */
export async function cluesAboutFrrK8s(live: LiveCluster, cluster: Cluster): Promise<Clues> {
  if (bgpModeOf(cluster.pods) !== 'frr-k8s') return {}
  const daemons = frrK8sPods(cluster.pods)
  const idle = daemons.filter(pod => whyIdle(pod) !== undefined)
  const isLacking = daemons.length < podsOf('speaker', cluster.pods).length
  const namespace = daemons[0]?.metadata.namespace ?? live.namespace
  const [frrAdditions, logs, warnings, workload] = await Promise.all([
    additionsIn(live, cluster),
    logsOf(idle, live, cluster),
    idle.length > 0 || isLacking ? warningsIn(namespace, live) : undefined,
    isLacking ? cluesAboutWorkload('frr', { ...live, namespace }) : {},
  ])
  return { frrAdditions, logs, warnings, ...workload }
}

async function additionsIn({ kube }: LiveCluster, { snapshot }: Cluster): Promise<FrrAddition[] | undefined> {
  const { nodes = [] } = snapshot
  const own = new Set(nodes.map(({ metadata }) => configurationName(metadata.name)))
  return (await tried(kube.list(frrConfigurations)))
    ?.filter(({ metadata }) => !own.has(metadata.name))
    .map(({ metadata, spec = {} }) => ({
      key: objectKey(metadata),
      isRaw: Boolean(spec.raw?.rawConfig),
      nodes: nodes
        .filter(node => selectorMatches(spec.nodeSelector ?? {}, node.metadata.labels ?? {}))
        .map(node => node.metadata.name),
    }))
}

/** A node, and the routes that it should advertise. */
export interface FrrQuestion {
  readonly node: string
  readonly prefixes?: readonly string[]
}

/** Nodes that fail together mostly fail alike. */
const MOST_ASKED = 4

/** Nodes are left out whose FRR does not run, or in whose Pod the user may not run a command. */
export async function cluesAboutFrr(
  live: LiveCluster,
  cluster: Cluster,
  asked: readonly FrrQuestion[],
): Promise<Clues> {
  const mode = bgpModeOf(cluster.pods) ?? 'native'
  if (mode === 'native') return {}
  const candidates = mode === 'frr' ? podsOf('speaker', cluster.pods) : frrK8sPods(cluster.pods)
  const reports = await Promise.all(
    asked.slice(0, MOST_ASKED).map(async question => {
      const pod = candidates.find(one => one.spec?.nodeName === question.node && runsFrr(one))
      return (pod && (await tried(reportOf(question, vtyshIn(pod, live))))) ?? []
    }),
  )
  return { frr: reports.flat() }
}

function runsFrr({ status }: PodResource): boolean {
  return status?.containerStatuses?.some(({ name, state }) => name === 'frr' && state?.running) ?? false
}

/** Undefined if the command fails or hangs, or prints something else than `read` expects. */
type Vtysh = <T>(command: string, read: (output: string) => T) => Promise<T | undefined>

function vtyshIn({ metadata }: PodResource, live: LiveCluster): Vtysh {
  return async (command, read) => {
    const result = await live.runInPod(metadata, 'frr', ['vtysh', '-c', command])
    try {
      return result?.isSuccess ? read(result.output) : undefined
    } catch {
      return undefined
    }
  }
}

async function reportOf({ node, prefixes = [] }: FrrQuestion, vtysh: Vtysh): Promise<FrrReport> {
  const vrfs = await vtysh('show bgp vrf all neighbors json', readNeighbors)
  if (vrfs === undefined) return { node }
  const routes = prefixes.flatMap(text => parsePrefix(text) ?? [])
  const sessions = [...vrfs].flatMap(([vrf, neighbors]) =>
    [...neighbors].map(([address, neighbor]) => sessionOf({ address, vrf, neighbor }, routes, vtysh)),
  )
  return { node, sessions: await Promise.all(sessions) }
}

async function sessionOf(one: Neighbor, routes: readonly Prefix[], vtysh: Vtysh): Promise<FrrSession> {
  const { address, vrf, neighbor } = one
  const state = sessionState(neighbor)
  if (state !== 'established')
    return { address, vrf, state, why: neighbor.lastResetDueTo, ...troubleOf(neighbor, undefined) }
  const families = [...groupBy(routes, ({ family }) => family).values()]
  const withheld = await Promise.all(families.map(routes => withheldAmong(routes, one, vtysh)))
  return { address, vrf, state, localAddress: neighbor.hostLocal, withheld: withheld.flat() }
}

interface Neighbor {
  readonly address: string
  readonly vrf: string
  readonly neighbor: FrrNeighbor
}

/** The routes are of one family. If the router gets one, the others may be meant for other peers, as aggregates are. */
async function withheldAmong(routes: readonly Prefix[], one: Neighbor, vtysh: Vtysh): Promise<Withheld[]> {
  const { family } = routes[0]!
  const prefixes = routes.map(formatPrefix)
  const allFor = (reason: Withheld['reason']) => prefixes.map(prefix => ({ prefix, reason }))
  if (isRefused(family, one.neighbor)) return allFor('familyRefused')
  const table = `show bgp vrf ${one.vrf} ${family} unicast`
  const advertised = await vtysh(`${table} neighbors ${one.address} advertised-routes json`, readAdvertised)
  if (advertised === undefined || prefixes.some(prefix => advertised.includes(prefix))) return []
  const isInTable = await vtysh(`${table} ${prefixes[0]} json`, output => 'paths' in JSON.parse(output))
  return isInTable === undefined ? [] : allFor(isInTable ? 'filtered' : 'notConfigured')
}

/** FRR has offered the family, and the router has not (RFC 4760 section 8). */
function isRefused(family: Family, { neighborCapabilities }: FrrNeighbor): boolean {
  return neighborCapabilities?.multiprotocolExtensions?.[`${family}Unicast`]?.advertised === true
}
