import { setTimeout as pause } from 'node:timers/promises'
import { type LeaseResource, leases } from '../../api/index.ts'
import type { Cluster } from '../../inspect/explain/index.ts'
import { type KubeApi, KubeError } from '../../ports/index.ts'

/** The controller renews its Lease every 2 to 2.4 seconds. */
const RENEWAL_MS = 5000
/** On a busy machine, or with a slow API server, a living controller may be this much later than its Lease allows. */
const LATE_MS = 45_000

/**
 * The controller's Lease if it has expired and is not renewed: `abandonedLease`, or `lateLease` while the controller gives other signs of
 * life and has renewed it not long ago. This machine's clock may be wrong, so an expired Lease is read a second time. Empty too if the
 * user may not read the Lease. @throws KubeError
 */
export async function leaseTroubleIn(
  kube: Pick<KubeApi, 'get'>,
  namespace: string,
  isAlive: () => Promise<boolean>,
  renewalMs = RENEWAL_MS,
): Promise<Pick<Cluster, 'abandonedLease' | 'lateLease'>> {
  const before = await read(kube, namespace)
  if (before === undefined || expiredFor(before) < 0) return {}
  const [answers] = await Promise.all([isAlive(), pause(renewalMs)])
  const after = await read(kube, namespace)
  if (after === undefined || after.spec?.renewTime !== before.spec?.renewTime) return {}
  const isHeld = (after.spec?.holderIdentity ?? '') !== ''
  return answers && isHeld && expiredFor(after) < LATE_MS ? { lateLease: after } : { abandonedLease: after }
}

/** In milliseconds; negative while it is valid. */
function expiredFor({ spec: { renewTime = '', leaseDurationSeconds = 15 } = {} }: LeaseResource): number {
  const age = Date.now() - Date.parse(renewTime)
  return Number.isNaN(age) ? Infinity : age - leaseDurationSeconds * 1000
}

async function read(kube: Pick<KubeApi, 'get'>, namespace: string): Promise<LeaseResource | undefined> {
  try {
    return await kube.get(leases, { namespace, name: 'metallb-controller' })
  } catch (error) {
    if (error instanceof KubeError && (error.code === 'FORBIDDEN' || error.code === 'NOT_FOUND')) return undefined
    throw error
  }
}
