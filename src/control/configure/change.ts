/** The objects of the values beside those of the cluster. */
import {
  bfdProfiles,
  bgpAdvertisements,
  bgpPeers,
  communities,
  ipAddressPools,
  l2Advertisements,
  type ParseOptions,
} from '../../api/index.ts'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import type { Service } from '../../core/kubernetes/service.ts'

/** Each kind refers only to kinds before it. */
export const KINDS: readonly ResourceType[] = [
  communities,
  bfdProfiles,
  ipAddressPools,
  bgpPeers,
  l2Advertisements,
  bgpAdvertisements,
]

/** Its value is the object's own name, so that a copy under another name does not count as made by the chart. */
export const ENTRY_LABEL = 'metallb.io/helm-entry'
export const FIELD_MANAGER = 'metallb-configure'
export const SECRET = 'metallb-helm-configuration'

export interface Change {
  readonly wanted: readonly KubeObject[]
  /** The whole configuration, whoever made it. */
  readonly stored: readonly KubeObject[]
  readonly nodes: readonly KubeObject[]
  readonly namespaces?: readonly KubeObject[]
  readonly services: readonly Service[]
  readonly parse: ParseOptions
}

export function isFromValues({ metadata }: KubeObject): boolean {
  return metadata.labels?.[ENTRY_LABEL] === metadata.name
}

export function isSameObject(one: KubeObject, other: KubeObject): boolean {
  return one.kind === other.kind && one.metadata.name === other.metadata.name
}

export function nameOf({ kind, metadata }: KubeObject): string {
  return `${kind} ${metadata.name}`
}

export function withEntryLabel(object: KubeObject): KubeObject {
  const labels = { ...object.metadata.labels, [ENTRY_LABEL]: object.metadata.name }
  return { ...object, metadata: { ...object.metadata, labels } }
}

export function withoutEntryLabel(object: KubeObject): KubeObject {
  const { [ENTRY_LABEL]: _, ...labels } = object.metadata.labels ?? {}
  return { ...object, metadata: { ...object.metadata, labels } }
}
