/**
 * Finds the BGP sessions that are down before a switch. `metallbctl` cannot query upstream's speakers, so this asks
 * FRR, or reads the log.
 */
import { type PodResource, pods } from '../../api/index.ts'
import { parseAddress, sameAddress } from '../../core/ip/index.ts'
import { bgpModeOf, frrK8sPods, podsOf } from '../../inspect/source/index.ts'
import type { RouterRow } from '../../inspect/status/index.ts'
import type { Clock } from '../../ports/index.ts'
import type { Cluster } from '../cluster.ts'
import { watched } from './watch.ts'

type Target = Pick<Cluster, 'kubectl' | 'list' | 'namespace'>

/** Upstream's native mode logs each failed attempt, and pauses for at most two minutes between two. */
const LOG_WINDOW = '3m'
const FRR_TIMEOUT_MS = 15_000

/** A session whose state cannot be read is left out, so it must be up after the switch. */
export async function downSessionsOfUpstream(
  clock: Clock,
  cluster: Target,
  routers: readonly Pick<RouterRow, 'id' | 'address'>[],
) {
  const sessions: { router: string; node: string }[] = []
  if (routers.length === 0) return sessions
  const all = await cluster.list(pods)
  const own = all.filter(({ metadata }) => metadata.namespace === cluster.namespace)
  const mode = bgpModeOf(own)
  for (const pod of mode === 'frr-k8s' ? frrK8sPods(all) : podsOf('speaker', own)) {
    const reading = mode === 'native' ? downInLog(cluster, pod) : downInFrr(clock, cluster, pod)
    const down = await reading.catch((): string[] => [])
    for (const { id, address } of routers)
      if (down.some(peer => isSamePeer(peer, address))) sessions.push({ router: id, node: pod.spec?.nodeName ?? '' })
  }
  return sessions
}

async function downInFrr(clock: Clock, cluster: Target, { metadata }: PodResource): Promise<string[]> {
  const vtysh = ['vtysh', '-d', 'bgpd', '-c', 'show bgp vrf all neighbors json']
  const args = ['exec', metadata.name, `--namespace=${metadata.namespace}`, '--container=frr', '--', ...vtysh]
  const timeOut = async () => new Error('FRR does not answer')
  const output = await watched(clock, FRR_TIMEOUT_MS, timeOut, stop => cluster.kubectl(args, { stop }))
  const byVrf: Record<string, Record<string, { bgpState?: string }>> = JSON.parse(output)
  return Object.values(byVrf)
    .flatMap(neighbors => Object.entries(neighbors))
    .flatMap(([peer, { bgpState }]) => (bgpState !== undefined && bgpState !== 'Established' ? peer : []))
}

async function downInLog(cluster: Target, { metadata }: PodResource): Promise<string[]> {
  const args = ['logs', metadata.name, '--container=speaker', `--since=${LOG_WINDOW}`, '--request-timeout=15s']
  const down = new Set<string>()
  for (const line of (await cluster.kubectl(args)).split('\n')) {
    // Newer releases name the peer without its port.
    const [, peer] = /"peer":"([^"]+)"/.exec(line) ?? []
    if (peer === undefined) continue
    const address = parseAddress(peer) ? peer : peer.replace(/^\[?(.*?)\]?:\d+$/, '$1')
    if (line.includes('failed to connect to peer')) down.add(address)
    if (line.includes('"sessionUp"')) down.delete(address)
  }
  return [...down]
}

/** An unnumbered peer has the name of an interface. */
function isSamePeer(one: string, other: string): boolean {
  const [first, second] = [parseAddress(one), parseAddress(other)]
  return first && second ? sameAddress(first, second) : one === other
}
