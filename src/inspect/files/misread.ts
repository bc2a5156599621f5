/** Corrects and reports fields that people often write wrongly, so that the other fields can still be checked. */

import { crds, isOurs, type ServiceResource } from '../../api/index.ts'
import type { Finding } from '../../core/config/index.ts'
import { copiedAnnotations, misplacedAnnotations } from '../../core/kubernetes/annotation-names.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { withPlainAsNumbers } from './as-numbers.ts'
import { encryptedIn, isEncrypted } from './encrypted.ts'
import { checkOtherKind } from './other-kinds.ts'

/** The kinds that commands read, with their API groups. */
const KINDS: Readonly<Record<string, string>> = {
  ...Object.fromEntries(crds.map(({ spec: { names, group } }) => [names.kind, group])),
  Service: '',
  Node: '',
  Namespace: '',
  Secret: '',
  ConfigMap: '',
  Pod: '',
  EndpointSlice: 'discovery.k8s.io',
}

const CHOICES: Readonly<Record<string, readonly string[]>> = {
  type: ['LoadBalancer', 'ClusterIP', 'NodePort', 'ExternalName'],
  externalTrafficPolicy: ['Cluster', 'Local'],
  ipFamilyPolicy: ['SingleStack', 'PreferDualStack', 'RequireDualStack'],
}

/** Other projects have kinds with the same names: Longhorn a Node, Knative a Service, Calico a BGPPeer. */
export function isOfAnotherProject(object: Partial<KubeObject>): boolean {
  const { apiVersion = '', kind = '' } = object
  const [group, version] = String(apiVersion).split('/')
  if (version === undefined || !Object.hasOwn(KINDS, kind)) return false
  return group !== KINDS[kind] && !isOurs(object as KubeObject)
}

export interface Corrected {
  /** With corrected fields. */
  readonly object: KubeObject
  /** Fields that the API server would refuse. */
  readonly misread: readonly Finding[]
  /** What has no effect, in objects of Kubernetes itself. */
  readonly ignored: readonly Finding[]
  /** The paths of values that are encrypted. Absent if there is none, or if commands do not read the kind. */
  readonly encrypted?: readonly string[]
}

/** `written` is the text of a field in the file. */
export function corrected(given: KubeObject, written: (path: string) => string): Corrected {
  const misread: Finding[] = []
  const kind = correctedKind(given, misread)
  const metadata = { ...given.metadata }
  for (const field of ['name', 'namespace'] as const) {
    const value: unknown = metadata[field]
    if (typeof value === 'string' || value === undefined || value === null) continue
    metadata[field] = written(`metadata.${field}`)
    if (!isRead({ ...given, kind })) continue
    const message = `YAML reads ${metadata[field]} as a ${typeof value}, but it must be a string`
    misread.push({ path: `metadata.${field}`, message, hint: `write ${field}: "${metadata[field]}"` })
  }
  const { object, findings } = checkOtherKind({ ...given, kind, metadata })
  for (const { severity, ...finding } of findings) if (severity === 'error') misread.push(finding)
  let meant = object
  if (kind === 'Service') meant = correctedService(object, misread)
  if (kind === 'BGPPeer') meant = withPlainAsNumbers(object, written, misread)
  const ignored = [...findings.filter(({ unknown }) => unknown), ...annotationsWithoutEffect(meant)]
  const mayBeRead = isRead(meant) || isEncrypted(kind)
  return { object: meant, misread, ignored, ...(mayBeRead && encryptedIn(given)) }
}

/** Only in objects that people wrote. Charts give the headless Service of an application the same annotations. */
function annotationsWithoutEffect({ kind = '', metadata, spec, status }: ServiceResource): Finding[] {
  const annotations = metadata.annotations ?? {}
  if (metadata.uid !== undefined || status?.loadBalancer?.ingress !== undefined || spec?.clusterIP === 'None') return []
  const copied = kind === 'Service' ? copiedAnnotations(annotations) : []
  return [...misplacedAnnotations(kind, annotations, spec?.type), ...copied]
}

/** Whether commands read objects of this kind. */
export function isRead(object: Partial<KubeObject>): boolean {
  return Object.hasOwn(KINDS, object.kind ?? '') || String(object.apiVersion).includes('metallb')
}

function correctedKind(object: KubeObject, misread: Finding[]): string {
  const [apiVersion, kind] = [String(object.apiVersion ?? ''), object.kind!]
  const meant = Object.keys(KINDS).find(known => known.toLowerCase() === kind.toLowerCase())
  if (meant === undefined || meant === kind) return kind
  const group = apiVersion.includes('/') ? apiVersion.split('/')[0] : ''
  if (apiVersion !== '' && group !== KINDS[meant]) return kind
  misread.push({ path: 'kind', message: `there is no kind "${kind}"`, hint: `write kind: ${meant}` })
  return meant
}

function correctedService(object: KubeObject, misread: Finding[]): KubeObject {
  const { spec } = object as { spec?: Record<string, unknown> }
  if (typeof spec !== 'object' || spec === null) return object
  const meant = { ...spec }
  for (const [field, choices] of Object.entries(CHOICES)) {
    const value = spec[field]
    if (typeof value !== 'string' || choices.includes(value)) continue
    if (field === 'externalTrafficPolicy' && value === '') continue // the API server uses the default
    const choice = choices.find(known => known.toLowerCase() === value.toLowerCase())
    if (choice !== undefined) meant[field] = choice
    const hint = choice === undefined ? `there are ${choices.join(', ')}` : `write ${field}: ${choice}`
    misread.push({ path: `spec.${field}`, message: `there is no ${field} "${value}"`, hint })
  }
  return { ...object, spec: meant } as KubeObject
}
