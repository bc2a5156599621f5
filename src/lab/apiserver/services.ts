/** Service writes in the API server: defaults, validation, cluster IPs and node ports (core/v1 strategy). */

import { isDeepStrictEqual } from 'node:util'
import {
  type Cause,
  CONDITIONAL_FIELDS,
  hasHealthCheck,
  hasNodePorts,
  invalidValue,
  isLoadBalancer,
  serviceSpecCauses,
} from '../../api/kubernetes/validation/index.ts'
import { type Fields, isFields } from '../../core/collections/fields.ts'
import { objectKey } from '../../core/kubernetes/object.ts'
import type { IpFamily, ServiceAllocations } from './allocations.ts'
import { fieldsAt, type KubeJson, listAt } from './object.ts'

export function admitService(
  service: KubeJson,
  before: KubeJson | undefined,
  allocations: ServiceAllocations,
): Cause[] {
  const spec = { ...fieldsAt(service, 'spec') }
  const old = before === undefined ? undefined : fieldsAt(before, 'spec')
  service.spec = spec
  applyServiceDefaults(spec)
  if (old !== undefined) carryOver(spec, old)
  const causes = [...serviceSpecCauses(spec), ...(old === undefined ? [] : checkUnchanged(spec, old))]
  if (causes.length > 0) return causes
  const key = objectKey(service.metadata)
  causes.push(...assignClusterIps(spec, key, allocations), ...assignNodePorts(spec, key, allocations))
  defaultIngress(service, spec)
  return causes
}

const nonEmpty = (value: unknown): value is unknown[] => Array.isArray(value) && value.length > 0

function applyServiceDefaults(spec: Fields): void {
  spec.type ??= 'ClusterIP'
  spec.sessionAffinity ??= 'None'
  if (Array.isArray(spec.ports))
    spec.ports = spec.ports.filter(isFields).map(port => ({ protocol: 'TCP', targetPort: port.port, ...port }))
  if (spec.type !== 'ExternalName') spec.internalTrafficPolicy ??= 'Cluster'
  if (hasNodePorts(spec)) spec.externalTrafficPolicy ??= 'Cluster'
  if (isLoadBalancer(spec)) spec.allocateLoadBalancerNodePorts ??= true
}

/**
 * Completes an update from the stored Service. Allocated addresses, families and ports are kept if the request leaves
 * them out. Unchanged fields that the new type does not have are removed, and so is the second address of a Service
 * that becomes single-stack.
 */
function carryOver(spec: Fields, old: Fields): void {
  for (const [field, applies] of CONDITIONAL_FIELDS)
    if (!applies(spec) && spec[field] === old[field]) delete spec[field]
  if (spec.type === 'ExternalName' || old.type === 'ExternalName') return
  for (const field of ['clusterIP', 'ipFamilyPolicy']) spec[field] ||= old[field]
  if (spec.clusterIP !== old.clusterIP && isDeepStrictEqual(spec.clusterIPs, old.clusterIPs))
    spec.clusterIPs = [spec.clusterIP] // the client changed only clusterIP, the older of the two fields
  for (const field of ['clusterIPs', 'ipFamilies']) {
    if (!nonEmpty(spec[field]) && spec.clusterIP === old.clusterIP) spec[field] = old[field]
    const untouched = isDeepStrictEqual(spec[field], old[field])
    const narrowed = spec.ipFamilyPolicy === 'SingleStack' && old.ipFamilyPolicy !== 'SingleStack'
    if (narrowed && untouched && nonEmpty(spec[field])) spec[field] = spec[field].slice(0, 1)
  }
  if (hasHealthCheck(spec)) spec.healthCheckNodePort ||= old.healthCheckNodePort
  if (hasNodePorts(spec)) keepNodePorts(listAt({ spec }, 'spec.ports'), listAt({ old }, 'old.ports'))
}

function keepNodePorts(ports: Fields[], old: Fields[]): void {
  for (const port of ports) {
    const same = old.find(other => other.port === port.port && (other.protocol ?? 'TCP') === port.protocol)
    if (!port.nodePort && same?.nodePort) port.nodePort = same.nodePort
  }
}

function checkUnchanged(spec: Fields, old: Fields): Cause[] {
  const causes: Cause[] = []
  if (spec.type === 'LoadBalancer' && old.type === 'LoadBalancer' && spec.loadBalancerClass !== old.loadBalancerClass)
    causes.push(
      invalidValue(
        'spec.loadBalancerClass',
        spec.loadBalancerClass,
        'may not change once set while type is LoadBalancer',
      ),
    )
  const first = (fields: Fields) => (nonEmpty(fields.clusterIPs) ? fields.clusterIPs[0] : fields.clusterIP)
  const both = spec.type !== 'ExternalName' && old.type !== 'ExternalName'
  if (both && first(old) && first(spec) !== first(old))
    causes.push(invalidValue('spec.clusterIPs[0]', first(spec), 'may not change once set'))
  if (both && nonEmpty(old.ipFamilies) && nonEmpty(spec.ipFamilies) && spec.ipFamilies[0] !== old.ipFamilies[0])
    causes.push(invalidValue('spec.ipFamilies[0]', spec.ipFamilies[0], 'may not change once set'))
  return causes
}

function assignClusterIps(spec: Fields, key: string, allocations: ServiceAllocations): Cause[] {
  if (spec.type === 'ExternalName') {
    for (const field of ['clusterIP', 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy']) delete spec[field]
    return []
  }
  const given = nonEmpty(spec.clusterIPs) ? spec.clusterIPs.map(String) : spec.clusterIP ? [String(spec.clusterIP)] : []
  const headless = given[0] === 'None'
  const families = chooseFamilies(spec, headless ? [] : given, allocations.families)
  if (!Array.isArray(families)) return [families]
  spec.ipFamilies = families
  const ips = headless ? ['None'] : families.map((family, index) => given[index] ?? allocations.freeIp(family))
  spec.clusterIPs = ips
  spec.clusterIP = ips[0]
  if (headless) return []
  return ips.flatMap((ip, index) => {
    const field = `spec.clusterIPs[${index}]`
    if (ip === undefined) return [invalidValue(field, '', 'failed to allocate IP: range is full')]
    const why = allocations.ipProblem(ip, key)
    return why === undefined ? [] : [invalidValue(field, [ip], `failed to allocate IP ${ip}: ${why}`)]
  })
}

/**
 * Chooses the IP families from ipFamilyPolicy, the requested families and those of the cluster. Sets a missing policy.
 */
function chooseFamilies(spec: Fields, given: string[], has: readonly IpFamily[]): IpFamily[] | Cause {
  const requested = nonEmpty(spec.ipFamilies) ? (spec.ipFamilies as IpFamily[]) : []
  const missing = requested.find(family => !has.includes(family))
  if (missing) return invalidValue('spec.ipFamilies[0]', missing, 'not configured on this cluster')
  const fromIps = given.map(ip => (ip.includes(':') ? 'IPv6' : 'IPv4') as IpFamily)
  const chosen = [...new Set<IpFamily>([...requested, ...fromIps])]
  spec.ipFamilyPolicy ??= chosen.length > 1 ? 'RequireDualStack' : 'SingleStack'
  if (spec.ipFamilyPolicy === 'RequireDualStack' && has.length < 2)
    return invalidValue(
      'spec.ipFamilyPolicy',
      'RequireDualStack',
      'this cluster is not configured for dual-stack services',
    )
  const families = [...new Set<IpFamily>([...chosen, ...has])]
  if (spec.ipFamilyPolicy !== 'SingleStack') return families.slice(0, 2)
  if (requested.length > 1 || given.length > 1)
    return invalidValue('spec.ipFamilyPolicy', 'SingleStack', 'may only be "SingleStack" with one family')
  return families.slice(0, 1)
}

function assignNodePorts(spec: Fields, key: string, allocations: ServiceAllocations): Cause[] {
  const ports = listAt({ spec }, 'spec.ports')
  const allocates = spec.type === 'NodePort' || (spec.type === 'LoadBalancer' && spec.allocateLoadBalancerNodePorts)
  const taken = new Set(ports.map(port => Number(port.nodePort ?? 0)))
  const causes: Cause[] = []
  for (const [index, port] of ports.entries()) {
    if (!hasNodePorts(spec)) {
      delete port.nodePort
      continue
    }
    if (!port.nodePort && allocates) port.nodePort = allocations.freeNodePort(taken)
    if (!port.nodePort) continue
    taken.add(Number(port.nodePort))
    const why = allocations.nodePortProblem(Number(port.nodePort), String(port.protocol), key)
    if (why !== undefined) causes.push(invalidValue(`spec.ports[${index}].nodePort`, port.nodePort, why))
  }
  if (hasHealthCheck(spec)) spec.healthCheckNodePort ||= allocations.freeNodePort(taken)
  return causes
}

/** Sets ipMode to VIP where it is missing, and removes the ingress of Services that are not load balancers. */
function defaultIngress(service: KubeJson, spec: Fields): void {
  const status = { ...fieldsAt(service, 'status') }
  const loadBalancer = { ...fieldsAt(status, 'loadBalancer') }
  if (spec.type !== 'LoadBalancer') delete loadBalancer.ingress
  if (Array.isArray(loadBalancer.ingress))
    loadBalancer.ingress = loadBalancer.ingress
      .filter(isFields)
      .map(item => (item.ip && !item.ipMode ? { ...item, ipMode: 'VIP' } : item))
  service.status = { ...status, loadBalancer }
}
