/** What an answer of kube-proxy's /healthz says about the node. */
import type { Family } from '../../core/ip/index.ts'
import type { HttpResult } from './http-get.ts'

interface Health {
  /** The time of the last sync. Before the first one it is Go's zero time, and the status is 200 all the same. */
  readonly lastUpdated?: unknown
  readonly nodeEligible?: unknown
  /** Since Kubernetes 1.33: an entry for each address family that has been synced. */
  readonly status?: unknown
}

const FAMILY_NAMES: Readonly<Record<Family, string>> = { ipv4: 'IPv4', ipv6: 'IPv6' }

/**
 * Why the answer does not confirm that the node forwards; undefined if it does. Replacements of kube-proxy may answer with any body.
 * `isUsed` says whether any Service has an address of the family.
 */
export function problemIn(result: HttpResult, isUsed: (family: Family) => boolean): string | undefined {
  if ('error' in result) return `kube-proxy's health port does not answer: ${result.error}`
  const { lastUpdated, nodeEligible, status } = healthIn(result.body)
  if (nodeEligible === false) return 'kube-proxy says that the node is being deleted'
  if (result.status !== 200) return `kube-proxy's health port answers with status ${result.status}`
  if (typeof lastUpdated === 'string' && lastUpdated.startsWith('0001-'))
    return 'kube-proxy has not written its rules yet'
  if (typeof status !== 'object' || status === null) return undefined
  // A family without Services is synced at once, long before the other.
  const missing = (['ipv4', 'ipv6'] as const).find(family => !(FAMILY_NAMES[family] in status) && isUsed(family))
  return missing && `kube-proxy has not written its ${FAMILY_NAMES[missing]} rules yet`
}

function healthIn(body: string): Health {
  try {
    return JSON.parse(body) ?? {}
  } catch {
    return {}
  }
}
