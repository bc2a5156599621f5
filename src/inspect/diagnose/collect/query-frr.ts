/**
 * Queries FRR itself, in the modes that have it. frr-k8s reports no reasons, and in neither mode does a speaker know
 * which routes FRR really advertises.
 */
import type { PodResource } from '../../../api/index.ts'
import {
  type FrrNeighbor,
  isFamilyRefused,
  readAdvertised,
  readNeighbors,
  sessionState,
  troubleOf,
} from '../../../control/speaker/frr/index.ts'
import { groupBy } from '../../../core/collections/group-by.ts'
import { formatPrefix, type Prefix, parsePrefix } from '../../../core/ip/index.ts'
import { bgpModeOf, type Cluster, frrK8sPods, type LiveCluster, podsOf, tried } from '../../source/index.ts'
import type { Evidence, FrrReport, FrrSession, Withheld } from '../evidence.ts'

/** A node, and the routes that it should advertise. */
export interface FrrQuery {
  readonly node: string
  readonly prefixes?: readonly string[]
}

/** Nodes that fail together mostly fail alike. */
const MAX_QUERIED_NODES = 4

/** Nodes are left out whose FRR does not run, or in whose Pod the user may not run a command. */
export async function evidenceAboutFrr(
  live: LiveCluster,
  cluster: Cluster,
  asked: readonly FrrQuery[],
): Promise<Evidence> {
  const mode = bgpModeOf(cluster.pods) ?? 'native'
  if (mode === 'native') return {}
  const candidates = mode === 'frr' ? podsOf('speaker', cluster.pods) : frrK8sPods(cluster.pods)
  const reports = await Promise.all(
    asked.slice(0, MAX_QUERIED_NODES).map(async request => {
      const pod = candidates.find(one => one.spec?.nodeName === request.node && runsFrr(one))
      return (pod && (await tried(reportOf(request, vtyshIn(pod, live))))) ?? []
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
    // Without -d vtysh also connects to mgmtd, which disturbs a change that FRR 10 is making.
    const result = await live.runInPod(metadata, 'frr', ['vtysh', '-d', 'bgpd', '-c', command])
    try {
      return result?.isSuccess ? read(result.output) : undefined
    } catch {
      return undefined
    }
  }
}

async function reportOf({ node, prefixes = [] }: FrrQuery, vtysh: Vtysh): Promise<FrrReport> {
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
  if (isFamilyRefused(family, one.neighbor)) return allFor('familyRefused')
  const table = `show bgp vrf ${one.vrf} ${family} unicast`
  const advertised = await vtysh(`${table} neighbors ${one.address} advertised-routes json`, readAdvertised)
  if (advertised === undefined || prefixes.some(prefix => advertised.includes(prefix))) return []
  const isInTable = await vtysh(`${table} ${prefixes[0]} json`, output => 'paths' in JSON.parse(output))
  return isInTable === undefined ? [] : allFor(isInTable ? 'filtered' : 'notConfigured')
}
