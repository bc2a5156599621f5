/** Why a Service has no endpoint: from its selector to the workload, the Pods and the EndpointSlices. */
import { type PodResource, SERVICE_NAME_LABEL } from '../../../api/index.ts'
import { excerpt } from '../../../core/text/excerpt.ts'
import { whyIdle } from '../../explain/index.ts'
import { endpointsOf, type ServiceSubject, slicesOf } from '../facts.ts'
import { type Fault, type Finding, fail } from '../finding.ts'
import { hasRestarted, podTroubleOf, staying } from './pod-trouble.ts'
import { isAlike, labelsUnder } from './selectors.ts'
import { whyNoPod, workloadOf } from './workloads.ts'

interface Described {
  readonly seen: string
  readonly describe: (subject: ServiceSubject) => Finding
}

function nobody(find: (subject: ServiceSubject) => Fault): Described['describe'] {
  return subject => fail('no node announces the Service', find(subject))
}

/** By the code of the problem. */
export const LACKS = {
  noPodSelected: {
    seen: 'the Service has no endpoint, and no Pod has the labels of its selector',
    describe: nobody(subject => whyNotCreated(subject) ?? whyNotSelected(subject)),
  },
  podsNotReady: {
    seen: 'the Service has no endpoint, and none of the Pods that it selects is ready',
    describe: whyNotReady,
  },
  podsRestart: {
    seen: 'the speakers know no endpoint, and a Pod that was ready a moment earlier or later has been restarted',
    describe: whyRestarting,
  },
  podsNotListed: {
    seen: 'a Pod that the Service selects is ready, and is no endpoint',
    describe: nobody(whyNotListed),
  },
  noSelector: {
    seen: 'the Service has neither an endpoint nor a selector',
    describe: nobody(whyNotWritten),
  },
  endpointsWithoutNode: {
    seen: 'with `externalTrafficPolicy: Local`, no endpoint names its node',
    describe: nobody(subject => ({
      cause:
        `externalTrafficPolicy is Local, ` +
        `and the endpoints of EndpointSlice ${firstSlice(subject)} have no nodeName`,
      fix: 'set externalTrafficPolicy to Cluster, or give each endpoint the nodeName of its node',
    })),
  },
} satisfies Record<string, Described>

export type Lack = keyof typeof LACKS

/** Undefined if the Pods are not known, or the cluster has an endpoint that the speakers do not know yet. */
export function lackOfEndpoints(subject: ServiceSubject): Lack | undefined {
  const { service, cluster } = subject
  const ready = cluster.backends?.filter(isServing) ?? []
  if (ready.length > 0 && ready.every(hasRestarted)) return 'podsRestart'
  if (endpointsOf(subject).some(({ conditions }) => conditions?.ready)) return undefined
  if (Object.keys(service.spec?.selector ?? {}).length === 0) return 'noSelector'
  if (cluster.backends === undefined) return undefined
  if (cluster.backends.length === 0) return 'noPodSelected'
  return cluster.backends.some(isServing) ? 'podsNotListed' : 'podsNotReady'
}

function isServing(pod: PodResource): boolean {
  return whyIdle(pod) === undefined && pod.metadata.deletionTimestamp === undefined
}

/** The selector is right if the template of a workload has its labels. */
function whyNotCreated(subject: ServiceSubject): Fault | undefined {
  const { namespace = '' } = subject.service.metadata
  const workload = workloadOf('service', subject.clues)
  if (typeof workload !== 'object') return undefined
  const { cause, fix } = whyNoPod('service', namespace, subject) ?? {
    cause: `${workload.kind} ${workload.name} has created none`,
    fix: `kubectl -n ${namespace} describe ${workload.kind} ${workload.name}; see that kube-controller-manager runs`,
  }
  return { cause: `it has no Pod, as ${cause}`, fix }
}

function whyNotSelected({ service, clues: { nearestPod, podElsewhere } = {}, cluster }: ServiceSubject): Fault {
  const selector = service.spec!.selector!
  const wanted = excerpt(labelsUnder(Object.keys(selector), selector))
  const none = `no Pod matches its selector ${wanted} in namespace ${service.metadata.namespace}`
  const isNear = nearestPod !== undefined && isAlike(selector, nearestPod.labels)
  if (podElsewhere !== undefined && !isNear)
    return {
      cause: `${none}, but Pod ${podElsewhere.name} in namespace ${podElsewhere.namespace} does`,
      fix: 'put the Service and its Pods into one namespace: a Service selects only Pods of its own',
    }
  const isTaken = cluster.endpointSlices.some(({ endpoints }) =>
    endpoints?.some(({ targetRef }) => targetRef?.name === nearestPod?.name),
  )
  // The Pod of another Service with an unlike label is no near miss.
  if (nearestPod === undefined || (isTaken && !isNear))
    return {
      cause: none,
      fix:
        'correct spec.selector of the Service or the labels of the Pods, ' +
        'and see that the Pods exist in its namespace',
    }
  const { name, labels } = nearestPod
  const wrong = Object.keys(selector).filter(key => labels[key] !== selector[key])
  const moved = Object.keys(labels).filter(key => wrong.some(one => selector[one] === labels[key]))
  // The labels that fit would fill the headline.
  const fitsPartly = wrong.length < Object.keys(selector).length
  const miss = fitsPartly ? `no Pod matches ${excerpt(labelsUnder(wrong, selector))} of its selector` : none
  return {
    cause: `${miss}, and Pod ${name} has ${labelsUnder([...new Set([...wrong, ...moved])], labels)}`,
    fix: `correct spec.selector of the Service, or the labels of Pod ${name} and its workload`,
  }
}

function whyNotReady(subject: ServiceSubject): Finding {
  const pods = subject.cluster.backends!
  const first = pods.find(({ metadata }) => subject.clues?.logs?.[metadata.name]?.length) ?? staying(pods)
  const look = 'kubectl describe pod shows the events and the readiness probe, kubectl logs what the container says'
  const { cause, evidence = [], fix = look } = podTroubleOf(first, subject)
  const statement =
    pods.length === 1
      ? 'the only Pod that the Service selects is not ready'
      : `none of the ${pods.length} Pods that the Service selects is ready`
  const others = pods.filter(pod => pod !== first).map(pod => podTroubleOf(pod, subject).cause)
  return fail(statement, { cause, evidence: [...evidence, ...others], fix })
}

/** The Pod was read between two restarts, so it is described as it is after each. */
function whyRestarting(subject: ServiceSubject): Finding {
  const pod = subject.cluster.backends!.find(isServing)!
  const containerStatuses = pod.status!.containerStatuses!.map(one => ({ ...one, ready: one.restartCount === 0 }))
  return fail(
    'the Service has an endpoint only for moments',
    podTroubleOf({ ...pod, status: { ...pod.status, containerStatuses } }, subject),
  )
}

function whyNotListed({ service, cluster }: ServiceSubject): Fault {
  const { metadata, status } = cluster.backends!.find(isServing)!
  const addresses = (status?.podIPs ?? []).map(({ ip }) => ip)
  const { ipFamilies = [] } = service.spec ?? {}
  const isOfService = (ip: string) => ipFamilies.includes(ip.includes(':') ? 'IPv6' : 'IPv4')
  if (addresses.length > 0 && ipFamilies.length > 0 && !addresses.some(isOfService))
    return {
      cause: `its spec.ipFamilies is ${ipFamilies[0]}, and Pod ${metadata.name} has only ${addresses.join(', ')}`,
      fix: `give the Pods an ${ipFamilies[0]} address, or the Service their family`,
    }
  return {
    cause: `Pod ${metadata.name} is ready, and kube-controller-manager has not made it an endpoint`,
    fix: 'if this lasts, see that kube-controller-manager runs, and may write EndpointSlices',
  }
}

function whyNotWritten(subject: ServiceSubject): Fault {
  const { name, namespace } = subject.service.metadata
  const { services, endpointSlices } = subject.cluster
  if (endpointsOf(subject).length > 0)
    return {
      cause: `the Service has no selector, and the endpoints of EndpointSlice ${firstSlice(subject)} are not ready`,
      fix: 'set conditions.ready of its endpoints to true',
    }
  const names = new Set(services.filter(one => one.metadata.namespace === namespace).map(one => one.metadata.name))
  const orphan = endpointSlices
    .map(({ metadata }) => metadata)
    .find(one => one.namespace === namespace && !names.has(one.labels?.[SERVICE_NAME_LABEL] ?? ''))
  if (orphan === undefined)
    return {
      cause: 'the Service has no selector, and no EndpointSlice written for it has an endpoint that is ready',
      fix: `give the Service a selector, or write EndpointSlices with the label ${SERVICE_NAME_LABEL}`,
    }
  const label = labelsUnder([SERVICE_NAME_LABEL], orphan.labels ?? {})
  return {
    cause: `the Service has no selector, and EndpointSlice ${orphan.name} has ${label}`,
    fix: `give EndpointSlice ${orphan.name} the label ${SERVICE_NAME_LABEL}=${name}`,
  }
}

function firstSlice(subject: ServiceSubject): string | undefined {
  return slicesOf(subject).find(({ endpoints }) => endpoints?.length)?.metadata.name
}
