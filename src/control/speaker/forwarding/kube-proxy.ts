/**
 * Queries kube-proxy whether it has written its rules and keeps them up to date. A problem is a text, or undefined.
 *
 * The check sends no traffic through the node. It misses a wrong firewall rule, and rules that someone deletes while
 * kube-proxy runs.
 */
import type { NodeResource } from '../../../api/kubernetes/index.ts'
import { type Address, type Family, parseAddress } from '../../../core/ip/index.ts'
import type { StreamTarget } from '../../../ports/index.ts'
import { type HttpGet, isRefused, KUBE_PROXY_METRICS_PORT } from '../../shared/data-plane/index.ts'

/** k3s serves the metrics of all its components on that port: megabytes, which take it seconds to collect. */
const METRICS = { linePrefix: 'kubeproxy_', timeoutMs: 10_000 }
/**
 * It has a series for each address family, from the first sync on. Older releases have one without labels, which is 0
 * until then.
 */
const LAST_SYNC = /^kubeproxy_sync_proxy_rules_last_timestamp_seconds(?:\{ip_family="(\w+)"\})? [1-9]/gm
export const NOT_SYNCED = 'kube-proxy has not written its rules yet'

/** Replacements of kube-proxy may answer with any body. */
export async function healthProblem(get: HttpGet, target: StreamTarget): Promise<string | undefined> {
  const result = await get(target, '/healthz')
  if ('error' in result) return `kube-proxy's health port does not answer: ${result.error}`
  if (/"nodeEligible": ?false/.test(result.body))
    return 'kube-proxy says that its Node is being deleted, or does not find it'
  if (result.status !== 200) return `kube-proxy's health port answers with status ${result.status}`
  // Go's zero time: kube-proxy is starting, and its metrics port may not be open yet.
  return /"lastUpdated": ?"0001-/.test(result.body) ? NOT_SYNCED : undefined
}

/**
 * The health port answers 200, with a time of the last update, before the first sync. Only the metrics show the
 * difference. If they are not served at the same address, the health port has to be believed.
 */
export async function firstSyncProblem(
  get: HttpGet,
  { address }: StreamTarget,
  families: readonly Family[],
): Promise<string | undefined> {
  const result = await get({ address, port: KUBE_PROXY_METRICS_PORT }, '/metrics', METRICS)
  if ('error' in result)
    return isRefused(result) ? undefined : `kube-proxy's metrics port does not answer: ${result.error}`
  if (!result.body.includes(METRICS.linePrefix)) return undefined
  const synced = [...result.body.matchAll(LAST_SYNC)].map(([, family = 'any']) => family.toLowerCase())
  // A family without Services is synced at once, long before the other.
  const isComplete = synced.includes('any') || (synced.length > 0 && families.every(family => synced.includes(family)))
  return isComplete ? undefined : NOT_SYNCED
}

/**
 * Where kube-proxy serves a `healthCheckNodePort`. In nftables mode that is only the node's primary address of each
 * family. An ExternalIP is primary only without an InternalIP, and often belongs to a NAT gateway.
 */
export function primaryAddress({ status }: NodeResource, family: Family | undefined): Address | undefined {
  return ['InternalIP', 'ExternalIP']
    .flatMap(wanted => (status?.addresses ?? []).filter(({ type }) => type === wanted))
    .map(({ address }) => parseAddress(address))
    .find(address => address?.family === family)
}
