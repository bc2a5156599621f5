/**
 * What is known to hold no secret, among the fields in which users and tools can write anything. All else in them is
 * masked.
 */
import { REDACTED } from '../../control/speaker/frr/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'

/** Without `allow-shared-ip`: whoever knows the key can join the address. */
const OUR_ANNOTATIONS = [
  'address-pool|loadBalancerIPs|addresses-per-family|ip-allocated-from-pool|preferred-node|remove-endpoints',
  'quarantine|reservations|quotas|exclusive|share-within-namespace|share-local-services',
  'prefix-from-interface|prefix-within|keep-old-prefix|link-prefixes',
  'ttl-security|passive|long-lived-graceful-restart|bgp-role|add-path|node-overrides|peer-from|tcp-ao-secret',
  'as-path-prepend|med|link-bandwidth|return-path-gateways|certificate-sha256',
  'fast-endpoint-removal|endpoint-removal-delay-ms|report-request|unreachable-nodes',
  'speaker-state|host-addresses|address-conflicts|node-agent-problems',
  'kube-proxy-replacement',
].join('|')

const ANNOTATIONS = [
  new RegExp(`^metallb\\.(io|universe\\.tf)/(${OUR_ANNOTATIONS})$`),
  /^certificate-sha256\.metallb\.io\//,
  /^controller\.metallb\.io\/(last-ips|former-ips|layer2-owner)$/,
  /^prometheus\.io\/(scrape|port|scheme)$/,
  /^meta\.helm\.sh\/release-(name|namespace)$/,
  /^deployment\.kubernetes\.io\/revision$/,
  /^kubectl\.kubernetes\.io\/restartedAt$/,
  /^endpoints\.kubernetes\.io\/last-change-trigger-time$/,
]

export function isHarmlessAnnotation(name: string): boolean {
  return ANNOTATIONS.some(pattern => pattern.test(name))
}

const VARIABLE = new RegExp(
  '^(METALLB_(BGP_TYPE|DEPLOYMENT|HOST|NAMESPACE|NODE_NAME|POD_NAME|ML_(BIND_ADDR|BIND_PORT|LABELS))' +
    '|FRR_(CONFIG_FILE|RELOADER_PID_FILE|LOGGING_LEVEL)|\\w+_IMAGE)$',
)

export function isHarmlessVariable(name: string): boolean {
  return VARIABLE.test(name)
}

const COMPONENTS = ['controller', 'speaker', 'operator', 'return-path']

/**
 * Whether the container of a Pod or workload runs one of our programs. Their arguments and log lines have no secrets of
 * their own.
 */
export function isOwnContainer({ metadata: { labels = {} } }: KubeObject, container: string): boolean {
  const component = labels.component ?? labels['app.kubernetes.io/component'] ?? ''
  return COMPONENTS.includes(component) && (container === component || container === 'frr-metrics')
}

/** Of the arguments of other programs, the names of long flags stay, and the paths of programs. */
export function maskArgument(argument: string): string {
  if (/^(--[a-z-]*|(\/[a-z_.-]+)+)$/.test(argument)) return argument
  return `${/^--[a-z-]+=/.exec(argument)?.[0] ?? ''}${REDACTED}`
}
