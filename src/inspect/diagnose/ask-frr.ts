/**
 * Asks FRR itself, in the modes that have it. frr-k8s reports no reasons, and in neither mode does a speaker know
 * which routes FRR really advertises.
 */
import { frrConfigurations, type PodResource, pods } from '../../api/index.ts'
import {
  type FrrNeighbor,
  type FrrSessions,
  readAdvertised,
  readSessions,
  sessionState,
  troubleOf,
} from '../../control/speaker/frr/index.ts'
import { configurationName } from '../../control/speaker/frr-k8s/index.ts'
import { type Family, formatPrefix, type Prefix, parsePrefix } from '../../core/ip/index.ts'
import { selectorMatches } from '../../core/labels.ts'
import { objectKey } from '../../core/object.ts'
import { whyIdle } from '../explain/index.ts'
import { bgpModeOf, type Cluster, frrK8sPods, type LiveCluster, podsOf, tried } from '../source/index.ts'
import { logsOf } from './clues.ts'
import { warningsIn } from './events.ts'
import type { Clues, FrrAddition, FrrReport, FrrSession, Withheld } from './known.ts'
import { cluesAboutWorkload } from './workloads.ts'

/** frr-k8s often has a namespace of its own. */
export async function withFrrK8sPods(cluster: Cluster, { kube }: Pick<LiveCluster, 'kube'>): Promise<Cluster> {
  if (bgpModeOf(cluster.pods) !== 'frr-k8s' || frrK8sPods(cluster.pods).length > 0) return cluster
  const found = await tried(kube.list(pods, { labelSelector: 'app.kubernetes.io/component=frr-k8s' }))
  return { ...cluster, pods: [...cluster.pods!, ...frrK8sPods(found)] }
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

/** Undefined if the commands fail or hang, or print something else than `read` expects. */
type Vtysh = <T>(commands: readonly string[], read: (output: string) => T) => Promise<T | undefined>

function vtyshIn({ metadata }: PodResource, live: LiveCluster): Vtysh {
  return async (commands, read) => {
    const result = await live.runInPod(metadata, 'frr', ['vtysh', ...commands.flatMap(command => ['-c', command])])
    try {
      return result?.isSuccess ? read(result.output) : undefined
    } catch {
      return undefined
    }
  }
}

async function reportOf({ node, prefixes = [] }: FrrQuestion, vtysh: Vtysh): Promise<FrrReport> {
  const all = await vtysh(['show bgp vrf all neighbors json', 'show bfd peers json'], readSessions)
  if (all === undefined) return { node }
  const routes = prefixes.flatMap(text => parsePrefix(text) ?? [])
  const sessions = [...all.neighbors].flatMap(([vrf, neighbors]) =>
    [...neighbors].map(async ([address, neighbor]): Promise<FrrSession> => {
      const state = sessionState(neighbor)
      if (state !== 'established')
        return { address, vrf, state, why: neighbor.lastResetDueTo, ...troubleOf(neighbor, undefined) }
      const withheld = await Promise.all(routes.map(prefix => whyWithheld(prefix, { address, vrf, neighbor }, vtysh)))
      return {
        address,
        vrf,
        state,
        localAddress: neighbor.hostLocal,
        bfd: bfdOf(address, all),
        withheld: withheld.flat(),
      }
    }),
  )
  return { node, sessions: await Promise.all(sessions) }
}

function bfdOf(address: string, { bfdPeers }: FrrSessions): string | undefined {
  return bfdPeers.find(one => one.peer === address || one.interface === address)?.status
}

interface Neighbor {
  readonly address: string
  readonly vrf: string
  readonly neighbor: FrrNeighbor
}

async function whyWithheld(route: Prefix, { address, vrf, neighbor }: Neighbor, vtysh: Vtysh): Promise<Withheld[]> {
  const prefix = formatPrefix(route)
  if (isRefused(route.family, neighbor)) return [{ prefix, reason: 'familyRefused' }]
  const table = `show bgp vrf ${vrf} ${route.family} unicast`
  const advertised = await vtysh([`${table} neighbors ${address} advertised-routes json`], readAdvertised)
  if (advertised === undefined || advertised.includes(prefix)) return []
  const isInTable = await vtysh([`${table} ${prefix} json`], output => 'paths' in JSON.parse(output))
  return isInTable === undefined ? [] : [{ prefix, reason: isInTable ? 'filtered' : 'notConfigured' }]
}

/** FRR has offered the family, and the router has not (RFC 4760 section 8). */
function isRefused(family: Family, { neighborCapabilities }: FrrNeighbor): boolean {
  return neighborCapabilities?.multiprotocolExtensions?.[`${family}Unicast`]?.advertised === true
}
