/** Problems of a Service that has no address. */
import { formatReason, type Reason, type ReasonCode } from '../../core/reason.ts'
import { podsOf } from '../source/index.ts'
import { adviceAgainst } from './advice.ts'
import { type Finding, fail, pass, unknown, warn } from './check.ts'
import { addressesOf, type ServiceSubject } from './facts.ts'
import { GUIDE, type Rows } from './row.ts'
import { clauseOf, endsOf, quoted } from './sentence.ts'

export const ALLOCATION: Rows = [
  {
    code: 'objectsInOtherNamespace',
    check: 'namespace',
    seen: "pools, advertisements or peers are in another namespace than MetalLB's",
    anchor: GUIDE.address,
    explains: ['noAddress', 'notAdvertised', 'noPeer'],
    service: subject => warnings(subject, 'otherNamespace'),
  },
  {
    code: 'annotationIgnored',
    check: 'annotations',
    seen: 'the Service has an annotation that MetalLB does not know, or one of another load balancer',
    anchor: GUIDE.address,
    service: subject => warnings(subject, 'unknownAnnotation', 'otherLoadBalancer'),
  },
  {
    code: 'addressUsedByCluster',
    check: 'address-in-use',
    seen: "the address is also a node's, a Pod's, a cluster IP, or in `externalIPs` of another Service",
    anchor: GUIDE.address,
    explains: ['addressConflict'],
    service: subject => warnings(subject, 'usedByCluster', 'externalIPConflict'),
  },
  {
    code: 'notOurService',
    check: 'address',
    seen: 'the Service is of another type, or of another `loadBalancerClass`',
    anchor: GUIDE.address,
    service(subject) {
      const { notHandled, summary } = withoutAddress(subject) ?? {}
      if (notHandled === undefined) return undefined
      return fail(`the Service has no address: ${summary}`, { reason: notHandled, fix: adviceAgainst(notHandled) })
    },
  },
  {
    code: 'addressNotAssigned',
    check: 'address',
    seen: 'a pool has an address for the Service, and the controller has not assigned it',
    unless: 'the Service comes from a manifest, and was never in a cluster',
    anchor: GUIDE.address,
    service(subject) {
      const allocation = withoutAddress(subject)
      if (!allocation?.next.length || isManifest(subject)) return undefined
      const { cluster, clues } = subject
      const said = podsOf('controller', cluster.pods).flatMap(
        ({ metadata }) => clues?.complaints?.[metadata.name] ?? [],
      )
      if (said.length > 0)
        return fail(`the controller assigns no address, and logs "${endsOf(said.at(-1)!)}"`, {
          evidence: [allocation.summary, ...said.map(line => `log: ${line}`)],
          fix: `correct what the controller's log ends with: ${said.at(-1)}`,
        })
      return fail(`the Service has no address: ${quoted(allocation.summary)}`, {
        reason: allocation.reasons[0]?.code,
        fix:
          "if this lasts, read the controller's log and kubectl describe service: " +
          'it may not reach the API server, or lack a right',
      })
    },
  },
  {
    code: 'noAddress',
    check: 'address',
    seen: 'every pool refuses the Service, or what it requests cannot be had',
    anchor: GUIDE.address,
    service(subject) {
      const allocation = withoutAddress(subject)
      if (allocation === undefined || allocation.notHandled !== undefined || allocation.next.length > 0)
        return undefined
      const { summary } = allocation
      // What keeps a pool that is meant for the Service says more than why the others are not.
      const rank = (reason: Reason) =>
        isOfOtherFamily(reason, subject) ? OTHER_POOL.length : OTHER_POOL.indexOf(reason.code)
      const reasons = allocation.reasons.toSorted((a, b) => rank(a) - rank(b))
      const considered = reasons.map(formatReason).filter(text => text !== summary)
      return fail(refusalOf(summary, reasons[0]), {
        evidence: [summary, ...considered],
        reason: reasons[0]?.code,
        fix: adviceFor(reasons, subject),
      })
    },
  },
  {
    check: 'address',
    service(subject) {
      const { allocation } = subject.explained ?? {}
      if (allocation?.addresses.length || allocation?.next.length) return pass(allocation.summary)
      const addresses = addressesOf(subject)
      if (addresses.length > 0) return pass(`its status shows ${addresses.join(', ')}`)
      return unknown('the Service has no address, and no valid configuration says whether it could have one')
    },
  },
]

/** Reasons that pools have in a healthy cluster too, the least telling last. */
const OTHER_POOL: readonly ReasonCode[] = [
  'labelsNotAdmitted',
  'namespaceNotAdmitted',
  'autoAssignOff',
  'familyMissing',
  'otherPoolRequested',
  'notNeeded',
]

/** `summary` is what upstream's controller would say. It names the cause only if no pool or Service is at fault. */
function refusalOf(summary: string, reason: Reason | undefined): string {
  if (reason?.object?.kind === 'IPAddressPool') {
    const why = reason.code === 'autoAssignOff' ? 'its spec.autoAssign is false' : quoted(reason.message)
    return `IPAddressPool ${reason.object.name} gives the Service no address: ${why}`
  }
  if (reason?.object !== undefined) return `the Service has no address: ${clauseOf(reason)}`
  if (reason?.code === 'notInAnyPool') return `the Service has no address: ${reason.message}`
  return `the Service has no address: ${quoted([...new Set([summary, reason?.message ?? summary])].join('; '))}`
}

/** Their messages end with the remedy, after the last colon. */
function warnings({ explained }: ServiceSubject, ...codes: ReasonCode[]): Finding[] {
  return (explained?.allocation.warnings ?? [])
    .filter(({ code }) => codes.includes(code))
    .map(({ code, message }) => {
      const [, summary = message, fix] = /^(.*): (.*)$/.exec(message) ?? []
      return warn(summary, { reason: code, fix })
    })
}

function isOfOtherFamily({ object }: Reason, { cluster, service }: ServiceSubject): boolean {
  const pool = cluster.snapshot.pools?.find(({ metadata }) => metadata.name === object?.name)
  const isIpv6 = (text: string) => text.includes(':')
  const wanted = (service.spec?.clusterIPs ?? []).map(isIpv6)
  return pool?.spec?.addresses?.some(range => wanted.includes(isIpv6(range))) === false
}

/** The API server gives every Service a status, however empty. */
function isManifest({ isLive, isBundle, service }: ServiceSubject): boolean {
  return !isLive && !isBundle && service.status === undefined && service.metadata.uid === undefined
}

function withoutAddress({ explained }: ServiceSubject) {
  return explained?.allocation.addresses.length === 0 ? explained.allocation : undefined
}

function adviceFor([reason]: readonly Reason[], { cluster }: ServiceSubject): string {
  const { code, object, field } = reason ?? {}
  const name = [object?.kind, object?.name].join(' ')
  if (cluster.snapshot.pools?.length === 0) return 'create an IPAddressPool in the namespace of MetalLB'
  if (code === 'familyMissing')
    return `add that family to spec.addresses of ${name}, or change the Service's ipFamilies`
  if (code === 'autoAssignOff')
    return `give the Service the annotation metallb.io/address-pool: ${object?.name}, or change spec.autoAssign`
  if (code === 'notInAnyPool') return 'add the address to an IPAddressPool, or let the Service request another one'
  if (code === 'waitingForLease' || code === 'noLease') return 'kubectl get dhcpleases shows the state of the lease'
  if (code === 'poolFull') return `add addresses to spec.addresses of ${name}, or delete a Service that has one`
  if (object === undefined) return 'correct what the Service requests, in its annotations and spec.loadBalancerIP'
  if (object.kind === 'Service')
    return `change ${field} of this Service or of ${object.name}, or request another address`
  return `change ${field ?? 'the spec'} of ${name}; kubectl describe service shows what the controller says`
}
