/**
 * The fields of Services and Pods that the forecast understands, because it models them or because they steer neither
 * traffic nor scheduling. Any other field may change an outage, also one that a later Kubernetes adds.
 */
import type { PodResource, ServiceResource } from '../../../api/index.ts'

type PodSpec = NonNullable<PodResource['spec']>

function namesIn(text: string): ReadonlySet<string> {
  return new Set(text.trim().split(/\s+/))
}

const SERVICE_FIELDS = namesIn(`
  allocateLoadBalancerNodePorts clusterIP clusterIPs externalIPs externalTrafficPolicy healthCheckNodePort
  internalTrafficPolicy ipFamilies ipFamilyPolicy loadBalancerClass loadBalancerIP loadBalancerSourceRanges ports
  publishNotReadyAddresses selector sessionAffinity sessionAffinityConfig type`)

/** Labels and annotations that tell the data plane how to forward, such as `service.kubernetes.io/topology-mode`. */
const DATA_PLANE_KEY = /^service\.(kubernetes|cilium)\.io\//

/** `containers`, `affinity` and others are understood only in part, which `unknownPodFields` checks. */
const POD_FIELDS = namesIn(`
  activeDeadlineSeconds affinity automountServiceAccountToken containers dnsConfig dnsPolicy enableServiceLinks
  ephemeralContainers hostAliases hostIPC hostPID hostUsers hostname imagePullSecrets initContainers nodeName
  nodeSelector os preemptionPolicy priority priorityClassName restartPolicy runtimeClassName schedulerName
  securityContext serviceAccount serviceAccountName setHostnameAsFQDN shareProcessNamespace subdomain
  terminationGracePeriodSeconds tolerations topologySpreadConstraints volumes`)

/** Every node can mount these. */
const VOLUME_FIELDS = namesIn('name configMap downwardAPI emptyDir image projected secret')

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution'

export function unknownServiceFields({ metadata, spec = {} }: ServiceResource): string[] {
  const keys = [...Object.keys(metadata.labels ?? {}), ...Object.keys(metadata.annotations ?? {})]
  return [...fieldsBeyond(SERVICE_FIELDS, spec), ...keys.filter(key => DATA_PLANE_KEY.test(key))]
}

/** Those that may keep the scheduler from placing a Pod like this one. A preference never does. */
export function unknownPodFields(spec: PodSpec): string[] {
  const { initContainers = [], containers = [], volumes = [], topologySpreadConstraints = [] } = spec
  const fields = new Set([...fieldsBeyond(POD_FIELDS, spec), ...unknownAffinities(spec)])
  for (const { ports, resources } of [...initContainers, ...containers]) {
    if (ports?.some(({ hostPort }) => hostPort)) fields.add('hostPort')
    if (Object.keys(resources?.requests ?? {}).length > 0) fields.add('resources.requests')
  }
  for (const volume of volumes) for (const kind of fieldsBeyond(VOLUME_FIELDS, volume)) fields.add(`${kind} volume`)
  if (topologySpreadConstraints.some(({ whenUnsatisfiable }) => whenUnsatisfiable !== 'ScheduleAnyway'))
    fields.add('topologySpreadConstraints')
  if ((spec.schedulerName ?? 'default-scheduler') !== 'default-scheduler') fields.add('schedulerName')
  return [...fields]
}

/** Of all required affinities, only a node affinity that compares labels as text is evaluated. */
function unknownAffinities({ affinity = {} }: PodSpec): string[] {
  const terms = affinity.nodeAffinity?.[REQUIRED]?.nodeSelectorTerms ?? []
  const isEvaluated = terms.every(
    ({ matchFields, matchExpressions = [] }) =>
      matchFields === undefined && !matchExpressions.some(({ operator }) => operator === 'Gt' || operator === 'Lt'),
  )
  return Object.entries(affinity)
    .filter(([kind, rules]) => (kind === 'nodeAffinity' ? !isEvaluated : REQUIRED in rules))
    .map(([kind]) => kind)
}

function fieldsBeyond(understood: ReadonlySet<string>, object: object): string[] {
  return Object.keys(object).filter(field => !understood.has(field))
}
