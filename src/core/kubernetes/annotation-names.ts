/** Finds annotations and labels that are meant for MetalLB, but that it does not read. */
import type { Finding } from '../config/index.ts'
import { excerpt } from '../text/excerpt.ts'
import { nearest } from '../text/nearest.ts'
import type { Labels } from './labels.ts'
import { DRAIN_LABEL, LAST_IPS_ANNOTATION, REMOVE_ENDPOINTS_ANNOTATION } from './service.ts'

type Hinted = Required<Pick<Finding, 'path' | 'message' | 'hint'>>

const PREFIX = 'metallb.io/'
const OLD_PREFIX = 'metallb.universe.tf/'

/** With the value `true`, the webhook refuses a change of the pool that would take an address from a Service. */
export const PROTECTED_LABEL = 'metallb.io/protected'

/** The annotations that users may set, without the prefix, by kind. `src/api/annotations.ts` describes them. */
export const ANNOTATION_NAMES: Readonly<Record<string, readonly string[]>> = {
  Service: [
    'address-pool',
    'loadBalancerIPs',
    'allow-shared-ip',
    'addresses-per-family',
    'preferred-node',
    'remove-endpoints',
  ],
  IPAddressPool: [
    'quarantine',
    'reservations',
    'quotas',
    'exclusive',
    'share-within-namespace',
    'share-local-services',
    'prefix-from-interface',
    'prefix-within',
    'keep-old-prefix',
    'dhcp-interface',
    'dhcp-mac',
    'dhcp-cluster-name',
  ],
  BGPPeer: [
    'passive',
    'ttl-security',
    'tcp-ao-secret',
    'bgp-role',
    'add-path',
    'long-lived-graceful-restart',
    'node-overrides',
    'peer-from',
  ],
  BGPAdvertisement: ['as-path-prepend', 'med', 'link-bandwidth'],
  L2Advertisement: [],
  BFDProfile: [],
  Community: [],
  Node: ['return-path-gateways'],
}

/** The controller writes it on Services. */
const WRITTEN = 'ip-allocated-from-pool'
const ALSO_WITH_OLD_PREFIX = ['address-pool', 'loadBalancerIPs', 'allow-shared-ip', WRITTEN]

/** Our prefixes and their usual misspellings, such as `metalb.io` and `metallb.universe.io`. */
const MEANT_FOR_US = /^metal+[-.]?l?b/i

/** Words that show which annotation of a Service an invented name stands for. */
const MEANINGS: readonly (readonly [RegExp, string])[] = [
  [/pool/i, 'address-pool'],
  [/shar/i, 'allow-shared-ip'],
  [/ips?$|address(es)?$/i, 'loadBalancerIPs'],
]

/** Pods that a Service selects, and their owners. Nothing copies their annotations to it. */
const WORKLOADS = ['Pod', 'Deployment', 'StatefulSet', 'DaemonSet']

/** Real annotations of Services that have no effect where they are. `type` is that of a Service. */
export function misplacedAnnotations(kind: string, annotations: Labels, type = 'ClusterIP'): Hinted[] {
  const isService = kind === 'Service'
  if (isService ? type === 'LoadBalancer' : !WORKLOADS.includes(kind)) return []
  return Object.keys(annotations)
    .filter(key => isRead('Service', key) && !key.endsWith(WRITTEN))
    .filter(key => !isService || key !== REMOVE_ENDPOINTS_ANNOTATION)
    .map(key => ({
      path: `metadata.annotations[${key}]`,
      message: `${key} has no effect on a ${isService ? `Service of type ${type}` : kind}`,
      hint: isService ? 'write type: LoadBalancer' : 'it belongs on the Service',
    }))
}

/** For a Service that the controller has not seen: people take the controller's annotation for a request. */
export function copiedAnnotations(annotations: Labels): Hinted[] {
  if (Object.hasOwn(annotations, LAST_IPS_ANNOTATION)) return [] // a backup, not written by hand
  const keys = Object.keys(annotations).filter(key => isRead('Service', key))
  if (keys.some(key => /address-pool|loadBalancerIPs/.test(key))) return []
  return keys
    .filter(key => key.endsWith(WRITTEN))
    .map(key => ({
      path: `metadata.annotations[${key}]`,
      message: `${key} does not choose a pool: the controller writes it`,
      hint: `did you mean ${PREFIX}address-pool?`,
    }))
}

/** Whether the key is that of a Service's annotation with the deprecated prefix. */
export function isDeprecatedAnnotation(key: string): boolean {
  return key.startsWith(OLD_PREFIX) && ALSO_WITH_OLD_PREFIX.includes(key.slice(OLD_PREFIX.length))
}

/** Nothing for kinds that MetalLB does not read: other programs copy annotations from them to Services. */
export function unknownAnnotations(
  kind: string,
  metadata: { readonly annotations?: Labels; readonly labels?: Labels },
): Hinted[] {
  if (!Object.hasOwn(ANNOTATION_NAMES, kind)) return []
  const [annotations, labels] = [metadata.annotations ?? {}, metadata.labels ?? {}] // in a file they may be null
  const unknown = Object.keys(annotations).filter(key => !isRead(kind, key) && isMeantForUs(kind, key))
  const misplaced = Object.keys(labels).filter(key => isRead(kind, key) && !Object.hasOwn(annotations, key))
  return [
    ...unknown.map(key => ({
      path: `metadata.annotations[${excerpt(key)}]`,
      message: `unknown annotation ${excerpt(key)}, which has no effect`,
      hint: hintFor(kind, key),
    })),
    ...misplaced.map(key => ({
      path: `metadata.labels[${key}]`,
      message: `${key} has no effect as a label`,
      hint: 'move it to metadata.annotations',
    })),
    ...(kind === 'Service' ? overridden(annotations) : []),
    ...(kind === 'IPAddressPool' ? mistakenProtection(labels) : []),
  ]
}

/** A pool that only seems to be protected would show its mistake when it is too late. */
function mistakenProtection(labels: Labels): Hinted[] {
  const isMeant = (key: string) => key === PROTECTED_LABEL || (MEANT_FOR_US.test(key) && key.includes('/prot'))
  return Object.entries(labels)
    .filter(([key, value]) => isMeant(key) && (key !== PROTECTED_LABEL || !['true', 'false'].includes(value)))
    .map(([key, value]) => ({
      path: `metadata.labels[${excerpt(key)}]`,
      message: `the label ${excerpt(key)}=${excerpt(String(value))} does not protect the pool`,
      hint: `write ${PROTECTED_LABEL}: "true"`,
    }))
}

/** Of an annotation with both prefixes, only the one with the new prefix is read. */
function overridden(annotations: Labels): Hinted[] {
  return Object.keys(annotations).flatMap(key => {
    const current = key.replace(OLD_PREFIX, PREFIX)
    const differs = Object.hasOwn(annotations, current) && annotations[current] !== annotations[key]
    if (!differs || !isDeprecatedAnnotation(key) || current === PREFIX + WRITTEN) return []
    const [ignored, read] = [key, current].map(one => `${one}=${excerpt(String(annotations[one]))}`)
    return {
      path: `metadata.annotations[${key}]`,
      message: `${ignored} has no effect beside ${read}`,
      hint: `remove it, and give ${current} the value that you want`,
    }
  })
}

/** Also a real name without its prefix, or with a mistyped one. Other load balancers have the same names. */
function isMeantForUs(kind: string, key: string): boolean {
  if (MEANT_FOR_US.test(key)) return true
  const prefix = key.slice(0, key.lastIndexOf('/') + 1)
  if (!ANNOTATION_NAMES[kind]!.includes(key.slice(prefix.length))) return false
  return OLD_PREFIX.endsWith(prefix) || nearest(prefix, [PREFIX, OLD_PREFIX]) !== undefined
}

function isRead(kind: string, key: string): boolean {
  if (kind === 'Service' && (key === PREFIX + WRITTEN || isDeprecatedAnnotation(key))) return true
  return key.startsWith(PREFIX) && ANNOTATION_NAMES[kind]!.includes(key.slice(PREFIX.length))
}

function hintFor(kind: string, key: string): string {
  if (key === DRAIN_LABEL) return 'it is a label of Nodes'
  if (key === PROTECTED_LABEL) return 'it is a label of IPAddressPools'
  const names = ANNOTATION_NAMES[kind]!
  const name = key.slice(Math.max(key.lastIndexOf('/'), key.lastIndexOf('.')) + 1)
  const home = Object.keys(ANNOTATION_NAMES).find(other => ANNOTATION_NAMES[other]!.includes(name))
  if (home !== undefined && home !== kind) return `it belongs on the ${home}`
  const keys = names.map(known => PREFIX + known)
  const meant = kind === 'Service' ? MEANINGS.find(([words]) => words.test(name))?.[1] : undefined
  const known = keys.length === 0 ? 'no annotations' : keys.join(', ')
  const otherwise = meant === undefined ? `${kind} has ${known}` : `did you mean ${PREFIX}${meant}?`
  return nearest(PREFIX + name, keys) ?? otherwise
}
