/** metallb.io/v1beta1 ServiceBGPStatus: the peers to which a node announces a Service. */
import type { Family } from '../core/ip/index.ts'
import type { KubeObject, ResourceType } from '../core/kubernetes/object.ts'
import { fieldsOf, jsonIn, textOf } from './json-annotation.ts'
import { crdVersion, defineCrd, IMMUTABLE, record, text, texts } from './schema.ts'

export interface ServiceBGPStatusResource extends KubeObject {
  spec?: Record<string, never>
  status?: {
    node?: string
    serviceName?: string
    serviceNamespace?: string
    /** Names of BGPPeers, ascending. */
    peers?: string[]
  }
}

/** An annotation, because the API server would drop a new field of the status while upstream's CRD is installed. */
export const NOT_SENT_ANNOTATION = 'metallb.io/not-sent'

/** The session with the BGPPeer is established and configured for the family, and cannot carry the Service's routes. */
export interface NotSent {
  readonly peer: string
  readonly family: Family
  readonly reason: string
}

/** Entries that cannot be read are left out. */
export function notSentOf(status: ServiceBGPStatusResource): NotSent[] {
  const entries = jsonIn(status, NOT_SENT_ANNOTATION)
  if (!Array.isArray(entries)) return []
  return entries
    .map(fieldsOf)
    .flatMap(({ peer, family, reason }) =>
      family === 'ipv4' || family === 'ipv6' ? { peer: textOf(peer), family, reason: textOf(reason) } : [],
    )
}

export const serviceBGPStatuses: ResourceType<ServiceBGPStatusResource> = {
  group: 'metallb.io',
  version: 'v1beta1',
  kind: 'ServiceBGPStatus',
  plural: 'servicebgpstatuses',
  namespaced: true,
}

const status = record(
  {
    node: text('The announcing node.', IMMUTABLE),
    peers: texts('Names of the BGPPeers the service is meant to be announced to from the node.'),
    serviceName: text('Name of the service.', IMMUTABLE),
    serviceNamespace: text('Namespace of the service.', IMMUTABLE),
  },
  'Who announces the service to whom; written by the speaker.',
)

export const serviceBGPStatusCrd = defineCrd(serviceBGPStatuses, [
  crdVersion('v1beta1', true, {
    description: 'Lists the peers to which a node announces a service.',
    properties: { spec: { type: 'object', description: 'Not used.' }, status },
    columns: [
      { name: 'Node', type: 'string', jsonPath: '.status.node' },
      { name: 'Service Name', type: 'string', jsonPath: '.status.serviceName' },
      { name: 'Service Namespace', type: 'string', jsonPath: '.status.serviceNamespace' },
    ],
  }),
])
