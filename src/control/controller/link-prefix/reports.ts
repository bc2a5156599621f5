/** Collects what the speakers that run say about a link. */
import { type ConfigurationStateResource, isPodReady, linkReportOf, type PodResource } from '../../../api/index.ts'
import type { LinkReport } from '../../../core/link-prefix/index.ts'
import { isSpeakerState, nodeOfState } from '../../shared/config/index.ts'

/** By node. The report of a dead node stays until its Pod is deleted, so only ready Pods count, if Pods are known. */
export function reportsOn(
  interfaceName: string,
  states: readonly ConfigurationStateResource[],
  pods: readonly PodResource[] | undefined,
): Map<string, LinkReport> {
  const ready = new Set(pods?.filter(isPodReady).map(({ metadata }) => metadata.uid))
  const runs = ({ metadata: { ownerReferences = [] } }: ConfigurationStateResource) =>
    pods === undefined || ownerReferences.length === 0 || ownerReferences.some(({ uid }) => ready.has(uid))
  const reports = new Map<string, LinkReport>()
  for (const state of states.filter(one => isSpeakerState(one) && runs(one))) {
    const report = linkReportOf(state, interfaceName)
    if (report !== undefined) reports.set(nodeOfState(state), report)
  }
  return reports
}

/** What a cache has to keep of a Pod. */
export function onlyReadiness({
  metadata: { name, namespace, uid, resourceVersion },
  status,
}: PodResource): PodResource {
  const conditions = status?.conditions?.filter(({ type }) => type === 'Ready')
  return { metadata: { name, namespace, uid, resourceVersion }, status: { conditions } }
}
