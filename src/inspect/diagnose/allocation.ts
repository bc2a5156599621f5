/** Problems of a Service that has no address. */
import { parseService } from '../../api/index.ts'
import { misplacedAnnotations } from '../../core/annotation-names.ts'
import { excerpt } from '../../core/excerpt.ts'
import { objectKey } from '../../core/object.ts'
import { formatReason, type Reason, type ReasonCode } from '../../core/reason.ts'
import { annotationOf } from '../../core/service.ts'
import { shortList } from '../../core/words.ts'
import { podsOf } from '../source/index.ts'
import { adviceAgainst } from './advice.ts'
import { type Finding, fail, pass, unknown, warn } from './check.ts'
import { addressesOf, type ServiceSubject } from './facts.ts'
import { nodeWith } from './probers.ts'
import { GUIDE, type Rows } from './row.ts'
import { wantedAndFound } from './selectors.ts'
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
    code: 'oldConfigMap',
    check: 'old-config',
    seen: 'the Service lacks a pool, an advertisement or a peer, and there is a ConfigMap from before version 0.13',
    anchor: GUIDE.address,
    explains: ['noAddress', 'notAdvertised', 'noPeer'],
    service(subject) {
      const { oldConfigMap } = subject.clues ?? {}
      const { l2Advertisements = [], bgpAdvertisements = [], peers = [] } = subject.cluster.snapshot
      const lacksOthers = l2Advertisements.length === 0 && (bgpAdvertisements.length === 0 || peers.length === 0)
      if (oldConfigMap === undefined || !(lacksPool(subject) ?? lacksOthers)) return undefined
      return warn(
        `ConfigMap ${oldConfigMap} is not read: since version 0.13 objects such as IPAddressPool configure MetalLB`,
        {
          fix: 'convert it with metallbctl convert configmap, and apply the result',
        },
      )
    },
  },
  {
    code: 'annotationIgnored',
    check: 'annotations',
    seen: 'an annotation is unknown to MetalLB or for another load balancer, or is among the labels or on a Pod',
    anchor: GUIDE.address,
    explains: ['noAddress'],
    service: subject => [...warnings(subject, 'unknownAnnotation', 'otherLoadBalancer'), ...annotationsOfPod(subject)],
  },
  {
    code: 'addressUsedByCluster',
    check: 'address-in-use',
    seen: "the address is also a node's, a Pod's, a cluster IP, or in `externalIPs` of another Service",
    anchor: GUIDE.address,
    explains: ['addressConflict', 'addressOffLink'],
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
      const fix =
        notHandled === 'otherLoadBalancerClass'
          ? 'let spec.loadBalancerClass of the Service equal --lb-class of controller and speakers, or set neither'
          : adviceAgainst(notHandled)
      return fail(`the Service has no address: ${summary}`, { reason: notHandled, fix })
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
      const shown = addressesOf(subject)
      if (shown.length > 0 && shown.every(ip => nodeWith(ip, cluster.snapshot.nodes) !== undefined))
        return fail(`another load balancer writes the addresses of nodes into the status: ${shortList(shown)}`, {
          fix: 'turn it off (k3s: --disable=servicelb), or give MetalLB and the Service a loadBalancerClass',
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
    code: 'poolNotCreated',
    check: 'address',
    seen: 'the Service needs a pool that does not exist, and the webhook fails, so that none can be created',
    anchor: GUIDE.address,
    service: subject => (lacksCreatedPool(subject) ? refused(subject) : undefined),
  },
  {
    code: 'noAddress',
    check: 'address',
    seen: 'every pool refuses the Service, or what it requests cannot be had',
    anchor: GUIDE.address,
    service: subject => (lacksCreatedPool(subject) ? undefined : refused(subject)),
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

function refused(subject: ServiceSubject): Finding | undefined {
  const allocation = withoutAddress(subject)
  if (allocation === undefined || allocation.notHandled !== undefined || allocation.next.length > 0) return undefined
  const { summary } = allocation
  // What keeps a pool that is meant for the Service says more than why the others are not.
  const rank = (reason: Reason) =>
    lacksFamily(reason, subject)
      ? OTHER_POOL.length + Number(reason.code === 'autoAssignOff')
      : OTHER_POOL.indexOf(reason.code)
  const reasons = allocation.reasons.toSorted((a, b) => rank(a) - rank(b))
  const considered = reasons.map(formatReason).filter(text => text !== summary)
  return fail(refusalOf(summary, reasons, subject), {
    evidence: [summary, ...considered],
    reason: reasons[0]?.code,
    fix: adviceFor(reasons, subject),
  })
}

/** Whether the pool that the Service needs does not exist. Undefined if it has an address. */
function lacksPool(subject: ServiceSubject): boolean | undefined {
  const isLacking = ({ code }: Reason) => code === 'unknownPool' || code === 'notInAnyPool'
  const { notHandled, reasons } = withoutAddress(subject) ?? {}
  return reasons && !notHandled && (subject.cluster.snapshot.pools?.length === 0 || reasons.some(isLacking))
}

function lacksCreatedPool(subject: ServiceSubject): boolean {
  const { webhookTrouble, misplaced } = subject.cluster
  return webhookTrouble !== undefined && !misplaced && !subject.clues?.oldConfigMap && lacksPool(subject) === true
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
function refusalOf(summary: string, reasons: readonly Reason[], subject: ServiceSubject): string {
  const reason = reasons.find(({ code }) => code !== 'inPool')
  const { annotations, loadBalancerIP } = parseService(subject.service)
  const requested = annotationOf({ annotations }, 'loadBalancerIPs') || loadBalancerIP
  const request = requested ? `it requests ${excerpt(requested)}, and ` : ''
  if (reason === undefined && reasons.length > 0)
    return `the Service has no address: it requests from two pools, as ${reasons.map(clauseOf).join(', ')}`
  const pool = annotationOf({ annotations }, 'address-pool')
  if (reason?.object?.kind === 'IPAddressPool' && requested && pool && pool !== reason.object.name)
    return (
      `the Service has no address: it requests ${excerpt(requested)} from pool ${excerpt(pool)}, ` +
      `but pool ${reason.object.name} has that address`
    )
  // The cluster IPs and the remedy, after the colon, have no room here.
  if (reason?.code === 'requestedFamily')
    return `the Service has no address: ${request}${reason.message.replace(/ \(.*?\)|: .*/g, '')}`
  if (needsBothInOnePool(reasons, subject))
    return 'the Service has no address: it requires IPv4 and IPv6, and no single pool has both'
  if (reason?.object?.kind === 'IPAddressPool') {
    return `IPAddressPool ${reason.object.name} gives the Service no address: ${whyNotFrom(reason, subject)}`
  }
  // What follows a colon is the rule, which the remedy has.
  if (reason?.object !== undefined)
    return `the Service has no address: ${request}${clauseOf({ ...reason, message: reason.message.split(': ')[0]! })}`
  if (reason?.code === 'notInAnyPool') return `the Service has no address: ${reason.message}`
  return `the Service has no address: ${quoted([...new Set([summary, reason?.message ?? summary])].join('; '))}`
}

/** These messages are written to follow the name of the pool. */
const SUBJECTS: Partial<Record<ReasonCode, string>> = {
  familyMissing: 'it ',
  namespaceNotAdmitted: 'it ',
  poolFull: 'it is ',
}

function whyNotFrom({ code, message, object }: Reason, { cluster: { snapshot }, service }: ServiceSubject): string {
  if (code === 'autoAssignOff') return 'its spec.autoAssign is false'
  const { spec } = snapshot.pools?.find(({ metadata }) => metadata.name === object?.name) ?? {}
  if (code === 'familyMissing' && spec?.avoidBuggyIPs && spec.addresses?.every(range => /\.(0|255)\/32$/.test(range)))
    return `its spec.avoidBuggyIPs leaves nothing of ${shortList(spec.addresses)}`
  const { namespaceSelectors = [] } = spec?.serviceAllocation ?? {}
  const own = snapshot.namespaces?.filter(({ metadata }) => metadata.name === service.metadata.namespace) ?? []
  if (code !== 'namespaceNotAdmitted' || namespaceSelectors.length === 0 || own.length === 0)
    return `${SUBJECTS[code] ?? ''}${quoted(message)}`
  const difference = wantedAndFound(namespaceSelectors, own).replace('; ', '; namespace ')
  return `its serviceAllocation.namespaceSelectors ${difference}`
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

/** Some charts give the Service and its Pods the same annotations. */
function annotationsOfPod({ cluster, service }: ServiceSubject): Finding[] {
  const { name, annotations = {} } = cluster.backends?.[0]?.metadata ?? {}
  const own = Object.entries(annotations).filter(([key]) => !Object.hasOwn(service.metadata.annotations ?? {}, key))
  return misplacedAnnotations('Pod', Object.fromEntries(own)).map(({ message, hint }) =>
    warn(`${message}, and Pod ${name} has it`, { fix: `move the annotation: ${hint}` }),
  )
}

/** Whether the pool could not serve the Service even without its reason. */
function lacksFamily({ object }: Reason, { cluster, service }: ServiceSubject): boolean {
  const pool = cluster.snapshot.pools?.find(({ metadata }) => metadata.name === object?.name)
  const isIpv6 = (text: string) => text.includes(':')
  const wanted = (service.spec?.clusterIPs ?? []).map(isIpv6)
  const has = wanted.map(family => pool?.spec?.addresses?.some(range => isIpv6(range) === family) ?? true)
  return service.spec?.ipFamilyPolicy === 'RequireDualStack' ? has.includes(false) : !has.includes(true)
}

function needsBothInOnePool(reasons: readonly Reason[], subject: ServiceSubject): boolean {
  const isDualStack = subject.service.spec?.ipFamilyPolicy === 'RequireDualStack'
  const allowed = reasons.filter(({ code }) => code !== 'otherPoolRequested')
  const lackAll = allowed.length > 1 && allowed.every(one => lacksFamily(one, subject))
  return isDualStack && reasons[0]?.code === 'familyMissing' && lackAll
}

/** The API server gives every Service a status, however empty. */
function isManifest({ isLive, isBundle, service }: ServiceSubject): boolean {
  return !isLive && !isBundle && service.status === undefined && service.metadata.uid === undefined
}

function withoutAddress({ explained }: ServiceSubject) {
  return explained?.allocation.addresses.length === 0 ? explained.allocation : undefined
}

function adviceFor([reason]: readonly Reason[], { cluster }: ServiceSubject): string {
  const { code, object, field, message = '' } = reason ?? {}
  if (code === 'requestedFamily') return message.slice(message.indexOf(': ') + 2)
  const name = [object?.kind, object?.name].join(' ')
  if (code === 'unknownPool')
    return 'correct the annotation metallb.io/address-pool of the Service, or create that pool'
  if (cluster.snapshot.pools?.length === 0) return 'create an IPAddressPool in the namespace of MetalLB'
  if (code === 'familyMissing')
    return `add addresses of the Service's family to spec.addresses of ${name}, or change its ipFamilies`
  if (code === 'autoAssignOff')
    return `give the Service the annotation metallb.io/address-pool: ${object?.name}, or change spec.autoAssign`
  if (code === 'notInAnyPool') return 'add the address to an IPAddressPool, or let the Service request another one'
  if (code === 'waitingForLease' || code === 'noLease') return 'kubectl get dhcpleases shows the state of the lease'
  if (code === 'poolFull') return `add addresses to spec.addresses of ${name}, or delete a Service that has one`
  if (object === undefined || code === 'inPool' || code === 'otherPoolRequested')
    return 'correct what the Service requests, in its annotations and spec.loadBalancerIP'
  const [, ...rule] = message.split(': ')
  const holder = cluster.services.find(({ metadata }) => objectKey(metadata) === objectKey(object))?.metadata
  if (object.kind === 'Service' && holder?.deletionTimestamp !== undefined)
    return `Service ${objectKey(holder)} is being deleted: wait, or remove what metadata.finalizers of it lists`
  if (object.kind === 'Service')
    return [`change ${field} of this Service or of ${object.name}, or request another address`, ...rule].join(': ')
  return `change ${field ?? 'the spec'} of ${name}; kubectl describe service shows what the controller says`
}
