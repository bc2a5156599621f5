/** Says why a Service stays without an address, unless that depends on something that the files do not show. */
import type { ServiceResource } from '../../api/index.ts'
import type { Finding } from '../../core/config/index.ts'
import { objectKey } from '../../core/kubernetes/object.ts'
import { formatReason, type Reason, type ReasonCode } from '../../core/reasons/reason.ts'
import { shortList } from '../../core/text/words.ts'
import { clusterFamilies, namespaceAssumptions } from '../explain/index.ts'
import type { Cluster } from '../source/index.ts'

/** What is decided only when the files are applied. */
export interface Unknowns {
  /** A kustomization may change namespaces and sharing keys, or put the Services into different clusters. */
  readonly needsKustomize?: boolean
  /** The advertisements or the peers of the cluster could not be read. */
  readonly lacksKinds?: boolean
  /** The keys of Services whose files name no namespace. Helm or Argo CD may give them any. */
  readonly withoutNamespace?: ReadonlySet<string>
}

/** Reasons that lie in what the Service requests, whichever addresses are free. */
const BAD_REQUESTS: readonly ReasonCode[] = ['invalidRequest', 'conflictingRequest', 'unknownPool', 'notInAnyPool']
/** These keep no Service from its address, and have warnings of their own. */
const REMARKS: readonly ReasonCode[] = [
  'unknownAnnotation',
  'otherLoadBalancer',
  'externalIPNotAnnounced',
  'lastAddressLost',
  'sharingSplit',
]
/** A DHCP server or a router has yet to answer. */
const DEPEND_ON_NETWORK: readonly ReasonCode[] = ['noLease', 'waitingForLease', 'prefixUnknown']
const DEPEND_ON_NAMESPACE: readonly ReasonCode[] = ['namespaceNotAdmitted', 'namespacesDiffer', 'quotaReached']

/** `all`: the reasons that the controller would give for leaving the Service without an address. */
export function pendingFindings(
  service: ServiceResource,
  all: readonly Reason[],
  cluster: Cluster,
  unknowns: Unknowns,
): Finding[] {
  const reasons = all.filter(({ code }) => !REMARKS.includes(code))
  const bad = reasons.filter(({ code }) => BAD_REQUESTS.includes(code))
  if (bad.length > 0) return bad.map(reason => badRequest(service, reason))
  if (reasons.length === 0 || !cluster.snapshot.pools?.length) return []
  if (mayHaveOtherFamily(service, reasons, cluster)) return []
  if (reasons.some(reason => isUncertain(reason, service, cluster, unknowns))) return []
  return [{ path: 'metadata.name', message: `gets no address: ${shortList(reasons.map(formatReason))}` }]
}

function badRequest({ spec }: ServiceResource, { code, message }: Reason): Finding {
  if (code === 'unknownPool')
    return { path: 'metadata.annotations', message: 'gets no address: it requests an unknown pool', hint: message }
  const path = spec?.loadBalancerIP ? 'spec.loadBalancerIP' : 'metadata.annotations'
  return { path, message: `gets no address: ${message}` }
}

/** Where no family is written, IPv4 is only assumed. A full pool shows that other Services use that family too. */
function mayHaveOtherFamily({ spec = {} }: ServiceResource, reasons: readonly Reason[], cluster: Cluster): boolean {
  const isWritten = spec.ipFamilies || spec.clusterIP || spec.ipFamilyPolicy === 'RequireDualStack'
  if (isWritten || clusterFamilies(cluster.serviceCidrs)) return false
  const codes = reasons.map(({ code }) => code)
  return codes.includes('familyMissing') && !codes.includes('poolFull')
}

function isUncertain(
  { code, object }: Reason,
  service: ServiceResource,
  cluster: Cluster,
  { needsKustomize = false, withoutNamespace }: Unknowns,
): boolean {
  if (code === 'poolFull' || object?.kind === 'Service') return needsKustomize
  if (!DEPEND_ON_NAMESPACE.includes(code)) return DEPEND_ON_NETWORK.includes(code)
  if (needsKustomize || withoutNamespace?.has(objectKey(service.metadata))) return true
  return code === 'namespaceNotAdmitted' && namespaceAssumptions({ ...cluster, services: [service] }).length > 0
}
