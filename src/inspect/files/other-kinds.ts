/** Checks the fields that commands read in Services, Nodes and other kinds that MetalLB does not define. */
import { checkFields, METADATA, type Schema, type SchemaFinding } from '../../api/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'

const TEXT: Schema = { type: 'string' }
const FLAG: Schema = { type: 'boolean' }
const NUMBER: Schema = { type: 'integer' }
const ANY_MAP: Schema = { type: 'object' }
const list = (items: Schema): Schema => ({ type: 'array', items })
const map = (properties: Record<string, Schema>, ...required: string[]): Schema => ({
  type: 'object',
  properties,
  required,
})
const CONDITIONS = list(map({ type: TEXT, status: TEXT, reason: TEXT, message: TEXT, lastTransitionTime: TEXT }))

const SERVICE_PORT = map(
  { name: TEXT, protocol: TEXT, appProtocol: TEXT, port: NUMBER, targetPort: TEXT, nodePort: NUMBER },
  'port',
)

const SERVICE_SPEC = map({
  type: TEXT,
  ports: list(SERVICE_PORT),
  selector: { type: 'object', additionalProperties: TEXT },
  clusterIP: TEXT,
  clusterIPs: list(TEXT),
  ipFamilies: list({ type: 'string', enum: ['IPv4', 'IPv6'] }),
  ipFamilyPolicy: TEXT,
  externalIPs: list(TEXT),
  externalName: TEXT,
  externalTrafficPolicy: TEXT,
  internalTrafficPolicy: TEXT,
  trafficDistribution: TEXT,
  loadBalancerClass: TEXT,
  loadBalancerIP: TEXT,
  loadBalancerSourceRanges: list(TEXT),
  allocateLoadBalancerNodePorts: FLAG,
  healthCheckNodePort: NUMBER,
  publishNotReadyAddresses: FLAG,
  sessionAffinity: TEXT,
  sessionAffinityConfig: ANY_MAP,
})

const ENDPOINT = map({
  addresses: list(TEXT),
  nodeName: TEXT,
  conditions: map({ ready: FLAG, serving: FLAG, terminating: FLAG }),
})

const CONTAINER = map({ command: list(TEXT), args: list(TEXT), env: list(map({ name: TEXT, value: TEXT })) })

const SELECTOR = map({ matchLabels: ANY_MAP, matchExpressions: list(map({ values: list(TEXT) })) })
const FRR_ROUTER = map({
  neighbors: list(map({ address: TEXT, sourceaddress: TEXT, holdTime: TEXT, keepaliveTime: TEXT })),
})

/** `parseConfig` checks the metadata of Nodes. */
const SCHEMAS: Readonly<Record<string, Schema>> = {
  Service: map({
    apiVersion: TEXT,
    kind: TEXT,
    metadata: METADATA,
    spec: SERVICE_SPEC,
    status: map({ loadBalancer: map({ ingress: list(map({ ip: TEXT })) }), conditions: CONDITIONS }),
  }),
  Node: map({
    spec: map({ unschedulable: FLAG, podCIDRs: list(TEXT), taints: list(map({ key: TEXT })) }),
    status: map({ conditions: CONDITIONS, addresses: list(map({ address: TEXT }, 'address')) }),
  }),
  EndpointSlice: map({ metadata: METADATA, endpoints: list(ENDPOINT) }),
  Pod: map({
    spec: map({ containers: list(CONTAINER) }),
    status: map({ conditions: CONDITIONS, containerStatuses: list(ANY_MAP) }),
  }),
  FRRConfiguration: map({ spec: map({ nodeSelector: SELECTOR, bgp: map({ routers: list(FRR_ROUTER) }) }) }),
  ServiceCIDR: map({ spec: map({ cidrs: list(TEXT) }) }),
}

/** The object as the API server would store it, without empty fields, and what is wrong with it. */
export function checkOtherKind(given: KubeObject): { object: KubeObject; findings: SchemaFinding[] } {
  const { kind = '' } = given
  if (!Object.hasOwn(SCHEMAS, kind)) return { object: given, findings: [] }
  const object = withoutNulls(given)
  return { object, findings: checkFields(SCHEMAS[kind]!, object).filter(finding => isMistake(kind, finding)) }
}

/**
 * Newer releases of Kubernetes have further fields in `spec`, so an unknown one counts only if it is a known one that
 * is misspelt or misplaced, or is meant to name a pool. A target port is a name or a number.
 */
function isMistake(kind: string, { unknown, path, hint }: SchemaFinding): boolean {
  if (!unknown) return !path.endsWith('.targetPort')
  if (kind !== 'Service' || path.startsWith('status.')) return false
  return hint !== undefined || !path.startsWith('spec.') || /pool/i.test(path)
}

/** The API server drops fields without a value. */
export function withoutNulls<T>(value: T): T {
  if (Array.isArray(value)) return value.map(withoutNulls) as T
  if (typeof value !== 'object' || value === null) return value
  const fields = Object.entries(value).filter(([, field]) => field !== null)
  return Object.fromEntries(fields.map(([name, field]) => [name, withoutNulls(field)])) as T
}
