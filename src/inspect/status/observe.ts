/** Reads from a running cluster what the status is made from. */
import { cluesAboutPods } from '../diagnose/index.ts'
import { type Cluster, type KindName, type LiveCluster, readHealth } from '../source/index.ts'
import type { Observed } from './observed.ts'
import { type RouterSessions, sessionRows } from './routers.ts'

/** Large lists that `rowsOf` does not look at. */
export const NOT_FOR_ROWS: readonly KindName[] = ['endpointSlices', 'configurationStates', 'dhcpLeases']
/** Large lists that neither the rows of pools nor `lookUpAddress` look at. */
export const NOT_FOR_POOLS: readonly KindName[] = [...NOT_FOR_ROWS, 'l2Statuses', 'bgpStatuses', 'sessionStates']

/** How much later than the first speaker the others may answer. */
const GRACE_MS = 1000

/** Adds to the lists what they do not show. @throws KubeError, CredentialsError */
export async function observe(live: LiveCluster, listing: Promise<Cluster>): Promise<Observed> {
  const [cluster, health] = await Promise.all([listing, readHealth(live, 'always')])
  const [sessions, clues] = await Promise.all([askAboutSessions(live, cluster), cluesAboutPods(live, cluster)])
  return { cluster: { ...cluster, ...health }, sessions, clues }
}

/**
 * Asks the speakers that have a session of which no BGPSessionState says that it is up: only they know why. The others
 * are left alone, because an answer lists every route. @throws KubeError, CredentialsError
 */
export async function askAboutSessions({ speakers, clock }: LiveCluster, cluster: Cluster): Promise<RouterSessions[]> {
  const nodes = new Set(sessionRows(cluster, []).flatMap(({ node, state }) => (state === 'up' ? [] : node)))
  const pods = (cluster.pods ?? []).filter(({ spec }) => nodes.has(spec?.nodeName ?? ''))
  return (await speakers.withGrace(GRACE_MS).sessions(pods)).map(({ node, state }) => ({
    node,
    at: clock.now(),
    neighbors: state instanceof Error ? state : state.bgp.neighbors,
  }))
}
