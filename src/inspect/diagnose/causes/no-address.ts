/** Why the pools give a Service no address, and the remedy. */
import { type IPAddressPoolResource, parseService } from '../../../api/index.ts'
import { formatSelector } from '../../../core/kubernetes/labels.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import { annotationOf } from '../../../core/kubernetes/service.ts'
import { formatReason, type Reason, type ReasonCode, type Wording, wordingOf } from '../../../core/reasons/reason.ts'
import { excerpt } from '../../../core/text/excerpt.ts'
import { shortList } from '../../../core/text/words.ts'
import { type ServiceSubject, serviceNamed } from '../facts.ts'
import { type Finding, fail } from '../finding.ts'
import { isAlike, wantedAndFound } from './selectors.ts'

type PoolSpec = IPAddressPoolResource['spec']

export function refused(subject: ServiceSubject): Finding | undefined {
  const allocation = withoutAddress(subject)
  if (allocation === undefined || allocation.notHandled !== undefined || allocation.next.length > 0) return undefined
  const { summary } = allocation
  // What keeps a pool that is meant for the Service says more than why the others are not.
  const rank = (reason: Reason) => {
    const isManual = reason.code === 'autoAssignOff'
    if (lacksFamily(reason, subject)) return OTHER_POOL.length + Number(isManual)
    if (isNearMiss(reason, subject)) return -0.5
    return isManual && specOfPool(reason, subject)?.serviceAllocation ? -1 : OTHER_POOL.indexOf(reason.code)
  }
  const reasons = allocation.reasons.toSorted((a, b) => rank(a) - rank(b))
  const considered = reasons.map(formatReason).filter(text => text !== summary)
  const { statement = 'the Service has no address', cause } = refusalOf(summary, reasons, subject)
  return fail(statement, {
    cause,
    evidence: [summary, ...considered],
    reason: reasons[0]?.code,
    fix: adviceFor(reasons, subject),
  })
}

/** A namespace whose labels nearly fit the pool's selector was most likely meant for that pool. */
function isNearMiss(reason: Reason, subject: ServiceSubject): boolean {
  const { labels = {} } = namespacesOf(subject)[0]?.metadata ?? {}
  const { namespaceSelectors = [] } = specOfPool(reason, subject)?.serviceAllocation ?? {}
  return (
    reason.code === 'namespaceNotAdmitted' &&
    namespaceSelectors.some(({ matchLabels = {} }) => isAlike(matchLabels, labels))
  )
}

/** That of the Service, if it could be read. */
function namespacesOf({ cluster, service }: ServiceSubject) {
  return cluster.snapshot.namespaces?.filter(({ metadata }) => metadata.name === service.metadata.namespace) ?? []
}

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
function refusalOf(summary: string, reasons: readonly Reason[], subject: ServiceSubject): Partial<Wording> {
  const reason = reasons.find(({ code }) => code !== 'inPool')
  const { annotations, loadBalancerIP } = parseService(subject.service)
  const requested = annotationOf({ annotations }, 'loadBalancerIPs') || loadBalancerIP
  const request = requested ? `it requests ${excerpt(requested)}, and ` : ''
  if (reason === undefined && reasons.length > 0)
    return { cause: `it requests from two pools, as ${reasons.map(clauseOf).join(', ')}` }
  const pool = annotationOf({ annotations }, 'address-pool')
  if (reason?.object?.kind === 'IPAddressPool' && requested && pool && pool !== reason.object.name)
    return {
      cause:
        `it requests ${excerpt(requested)} from pool ${excerpt(pool)}, ` +
        `but pool ${reason.object.name} has that address`,
    }
  if (reason?.code === 'requestedFamily') return { cause: request + wordingOf(reason).statement }
  if (needsBothInOnePool(reasons, subject)) return { cause: `it requires IPv4 and IPv6, and ${whyNotBoth(subject)}` }
  if (reason?.object?.kind === 'IPAddressPool')
    return {
      statement: `IPAddressPool ${reason.object.name} gives the Service no address`,
      cause: whyNotFrom(reason, subject),
    }
  if (reason?.code === 'portInUse') return { cause: `${request}${clauseOf(reason)} there too` }
  if (reason?.code === 'backendsDiffer' && request)
    return { cause: `${request}cannot share it, as ${clauseOf(reason)}` }
  if (reason?.object !== undefined) return { cause: request + clauseOf(reason) }
  if (reason?.code === 'notInAnyPool') return { cause: clauseOf(reason) }
  return { cause: [...new Set([summary, reason?.message ?? summary])].join('; ') }
}

/** These messages are written to follow the name of the pool. */
const SUBJECTS: Partial<Record<ReasonCode, string>> = {
  familyMissing: 'it ',
  namespaceNotAdmitted: 'it ',
  poolFull: 'it is ',
  portOfNode: 'it ',
}

function whyNotFrom(reason: Reason, subject: ServiceSubject): string {
  const { code, message, statement = message } = reason
  if (code === 'autoAssignOff') return 'its spec.autoAssign is false'
  const spec = specOfPool(reason, subject)
  if (code === 'familyMissing' && hasOnlyBuggyIPs(spec))
    return `its spec.avoidBuggyIPs leaves nothing of ${shortList(spec!.addresses!)}`
  const { namespaceSelectors = [] } = spec?.serviceAllocation ?? {}
  const own = namespacesOf(subject)
  if (code !== 'namespaceNotAdmitted' || namespaceSelectors.length === 0 || own.length === 0)
    return `${SUBJECTS[code] ?? ''}${statement}`
  const difference = wantedAndFound(namespaceSelectors, own, 'namespace')
  return `its serviceAllocation.namespaceSelectors ${difference}`
}

function specOfPool({ object }: Reason, { cluster }: ServiceSubject): PoolSpec | undefined {
  return cluster.snapshot.pools?.find(({ metadata }) => metadata.name === object?.name)?.spec
}

function isUnused({ object }: Reason, { cluster }: ServiceSubject): boolean {
  const { status } = cluster.snapshot.pools?.find(({ metadata }) => metadata.name === object?.name) ?? {}
  return status?.assignedIPv4 === 0 && status.assignedIPv6 === 0
}

function hasOnlyBuggyIPs(spec: PoolSpec | undefined): boolean {
  return Boolean(spec?.avoidBuggyIPs && spec.addresses?.every(range => /\.(0|255)\/32$/.test(range)))
}

/** Whether the pool could not serve the Service even without its reason. */
function lacksFamily(reason: Reason, subject: ServiceSubject): boolean {
  const { service } = subject
  const { addresses } = specOfPool(reason, subject) ?? {}
  const isIpv6 = (text: string) => text.includes(':')
  const wanted = (service.spec?.clusterIPs ?? []).map(isIpv6)
  const has = wanted.map(family => addresses?.some(range => isIpv6(range) === family) ?? true)
  return service.spec?.ipFamilyPolicy === 'RequireDualStack' ? has.includes(false) : !has.includes(true)
}

function needsBothInOnePool(reasons: readonly Reason[], subject: ServiceSubject): boolean {
  const isDualStack = subject.service.spec?.ipFamilyPolicy === 'RequireDualStack'
  const allowed = reasons.filter(({ code }) => code !== 'otherPoolRequested')
  const lackAll = allowed.length > 1 && allowed.every(one => lacksFamily(one, subject))
  return isDualStack && reasons[0]?.code === 'familyMissing' && lackAll
}

function whyNotBoth({ cluster }: ServiceSubject): string {
  const ranges = cluster.snapshot.pools?.flatMap(({ spec }) => spec?.addresses ?? []) ?? []
  const ipv6 = ranges.filter(range => range.includes(':'))
  if (ipv6.length === 0) return 'no pool has IPv6 addresses'
  return ipv6.length === ranges.length ? 'no pool has IPv4 addresses' : 'no single pool has both'
}

export function withoutAddress({ explained }: ServiceSubject) {
  return explained?.allocation.addresses.length === 0 ? explained.allocation : undefined
}

const CORRECT_REQUEST = 'correct what the Service requests, in its annotations and spec.loadBalancerIP'
const SHOW_LEASE = 'kubectl get dhcpleases shows the state of the lease'

function adviceFor(reasons: readonly Reason[], subject: ServiceSubject): string {
  const [reason] = reasons
  const pools = subject.cluster.snapshot.pools?.map(({ metadata }) => metadata.name)
  if (pools?.length === 0) return 'create an IPAddressPool in the namespace of MetalLB'
  if (reason === undefined) return CORRECT_REQUEST
  if (reason.object?.kind === 'Service') return adviceOnSharing(reason, reasons, subject)
  const { code, object, field = 'the spec', fix } = reason
  const name = `${object?.kind} ${object?.name}`
  const spec = specOfPool(reason, subject)
  const remedies: Partial<Record<ReasonCode, string>> = {
    autoAssignOff: `annotate the Service with metallb.io/address-pool: ${object?.name}, or change spec.autoAssign`,
    familyMissing: hasOnlyBuggyIPs(spec)
      ? `give ${name} an address that ends in neither .0 nor .255, or remove its spec.avoidBuggyIPs`
      : adviceOnFamily(name, spec, subject),
    inPool: CORRECT_REQUEST,
    labelsNotAdmitted: `label the Service to fit spec.serviceAllocation.serviceSelectors of ${name}, or change that`,
    namespaceNotAdmitted: adviceOnNamespace(name, spec, subject),
    noLease: SHOW_LEASE,
    notInAnyPool: 'add the address to an IPAddressPool, or let the Service request another one',
    otherPoolRequested: CORRECT_REQUEST,
    poolFull: isUnused(reason, subject)
      ? `give ${name} addresses that the cluster does not use itself, and that are not reserved`
      : `add addresses to spec.addresses of ${name}, or delete a Service that has one: ` +
        'metallbctl get addresses lists them' +
        (spec?.avoidBuggyIPs ? '; spec.avoidBuggyIPs leaves out any that end in .0 or .255' : ''),
    unknownPool: `create that pool, or name one of ${shortList(pools ?? [])} in the address-pool annotation`,
    waitingForLease: SHOW_LEASE,
  }
  const general = `change ${field} of ${name}; kubectl describe service shows what the controller says`
  return fix ?? remedies[code] ?? (object ? general : CORRECT_REQUEST)
}

function adviceOnFamily(pool: string, spec: PoolSpec | undefined, { service }: ServiceSubject): string {
  const family = spec?.addresses?.some(range => range.includes(':')) ? 'IPv4' : 'IPv6'
  const field = service.spec?.ipFamilyPolicy === 'RequireDualStack' ? 'ipFamilyPolicy' : 'ipFamilies'
  return `add ${family} addresses to spec.addresses of ${pool}, or change spec.${field} of the Service`
}

function adviceOnSharing(
  { code, object, field, fix }: Reason,
  all: readonly Reason[],
  { cluster }: ServiceSubject,
): string {
  const key = objectKey(object!)
  if (serviceNamed(key, cluster)?.metadata.deletionTimestamp !== undefined)
    return `Service ${key} is being deleted: wait, or remove what metadata.finalizers of it lists`
  if (code === 'noSharingKey')
    return (
      `request another address, or free this one; to share it with Service ${key}, ` +
      'both need different ports and the same annotation metallb.io/allow-shared-ip'
    )
  const change =
    code === 'backendsDiffer'
      ? `set ${field} to Cluster in both this Service and ${object!.name}`
      : `change ${field} of this Service or of ${object!.name}`
  const full = all.find(one => one.code === 'poolFull')?.object
  const instead = full ? `add addresses to IPAddressPool ${full.name}` : 'request another address'
  return `${change}, or ${instead}${fix ? `: ${fix}` : ''}`
}

function adviceOnNamespace(pool: string, spec: PoolSpec | undefined, { service }: ServiceSubject): string {
  const { namespace } = service.metadata
  const add = `add ${namespace} to spec.serviceAllocation.namespaces of ${pool}`
  const [selector] = spec?.serviceAllocation?.namespaceSelectors ?? []
  if (selector === undefined) return `${add}, or use another pool`
  return `let the labels of namespace ${namespace} fit ${formatSelector(selector)}, or ${add}`
}

/** The message of a reason that has an object says what that object is or does. */
function clauseOf({ object, message, statement = message }: Reason): string {
  if (object === undefined) return statement
  const name = object.kind === 'Service' ? `${object.namespace}/${object.name}` : object.name
  return `${object.kind} ${name} ${statement}`
}
